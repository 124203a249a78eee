import { Board } from '@promotions/backstage-plugin-promotions-common';
import { until } from '../Demo';
import { withClone } from '../git';
import { REPOSITORY, stageAfter, TestPipeline } from '../TestPipeline';
import { scene } from './scenes';
import { DIALOG, press, Screen, tabOf } from './Screen';

const TAB = tabOf('giftcodes');

/** Staging runs 7.1.0, whose tag is then deleted. Another tag is left out. */
const withdrawn = scene(async demo => {
  const git = {
    url: `${demo.gitUrl}/git/${REPOSITORY}.git`,
    tags: { constraint: '^7.0.0' },
  };
  const pipeline = await TestPipeline.create(
    demo,
    'giftcodes',
    [stageAfter([], 'staging'), stageAfter(['staging'], 'prod')],
    [{ name: 'app', subscriptions: [{ git }] }],
  );
  const push = (...refs: string[]) =>
    withClone(demo, REPOSITORY, async clone => {
      await clone.git('commit', '--allow-empty', '-qm', 'Add gift codes');
      await clone.git('push', '-q', 'origin', 'HEAD', ...refs);
    });
  const newest = (test: (freight: Board['freight'][number]) => unknown) =>
    until('a change of the tags of giftcodes', async () => {
      const { freight }: Board = await demo.board('giftcodes');
      return freight.find(test)?.id;
    });

  await push('HEAD:refs/tags/v7.0.0', 'HEAD:refs/tags/v8.0.0');
  const good = await newest(() => true);
  await pipeline.ship(good, 'staging');
  await pipeline.ship(good, 'prod');
  await push('HEAD:refs/tags/v7.1.0');
  await pipeline.ship(await newest(({ id }) => id !== good), 'staging');
  await push(':refs/tags/v7.1.0');
  return newest(freight => freight.withdrawn);
});

/** Staging runs 31.2.0, a typo, and 3.1.3 has arrived since. */
const mistyped = scene(async demo => {
  const pipeline = await TestPipeline.create(demo, 'bookmarks', [
    stageAfter([], 'staging'),
    stageAfter(['staging'], 'prod'),
  ]);
  await pipeline.ship(await pipeline.addVersion('3.1.1'), 'staging');
  await pipeline.ship(await pipeline.addVersion('31.2.0'), 'staging');
  return pipeline.addVersion('3.1.3');
});

/** Versions that are withdrawn or mistyped, and tags that are no versions. */
export const withdrawalScreens: Screen[] = [
  {
    name: 'withdrawn tab',
    path: withdrawn(TAB),
    act: page => page.getByText('Left out by subscriptions').click(),
    ready: 'text=v8.0.0',
  },
  {
    name: 'withdrawn warning',
    path: withdrawn(id => `${TAB}?freight=${id}`),
    act: press(/^Promote v?7\.1\.0 to prod/),
    ready: `${DIALOG} >> text=was removed at its source`,
  },
  {
    name: 'mistyped tab',
    path: mistyped(tabOf('bookmarks')),
    ready: 'text=3.1.3 was built later',
  },
  {
    name: 'mistyped retraction',
    path: mistyped(tabOf('bookmarks')),
    act: press(/^Retract 31\.2\.0/),
    ready: 'text=To get it back',
  },
];
