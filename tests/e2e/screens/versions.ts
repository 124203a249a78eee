import { Board } from '@promotions/backstage-plugin-promotions-common';
import { Demo, until } from '../Demo';
import { callOrThrow } from '../TestPipeline';
import { everyday } from './scenes';
import { DIALOG, press, Screen, tabOf } from './Screen';

/** Returns the versions of podinfo, which has at least two. */
async function podinfoVersions(demo: Demo) {
  await everyday('')(demo);
  const { freight }: Board = await demo.board('podinfo');
  return freight;
}

/** The commit search, the comparison of versions, and the demo's tour. */
export const versionScreens: Screen[] = [
  {
    name: 'find a commit',
    async path(demo) {
      const [{ artifacts }] = await podinfoVersions(demo);
      const [{ commit }] = artifacts.filter(it => it.kind === 'commit');
      const query = `?search=${commit.slice(0, 8)}`;
      await until(
        'the commit is indexed',
        async () => {
          const { items } = await callOrThrow<{ items: unknown[] }>(
            demo,
            'rita',
            `/fleet/commits${query}`,
          );
          return items.length > 0;
        },
        120_000,
      );
      return `/promotions/versions${query}`;
    },
    ready: 'table:has(th:has-text("First version")) tbody tr',
  },
  {
    name: 'dialog compare versions',
    async path(demo) {
      const [{ id }] = await podinfoVersions(demo);
      return `${tabOf('podinfo')}?freight=${id}`;
    },
    async act(page) {
      await press(/^Compare .+ with another version/)(page);
      await page.getByText('Markdown', { exact: true }).click();
    },
    ready: `${DIALOG} >> text=## Changes from`,
  },
  { name: 'tour', path: '/tour', ready: 'text=Handle an outside change' },
];
