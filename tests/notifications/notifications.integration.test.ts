import { until } from '@promotions/testkit/engine';
import { readPage } from '../docs/lib/pages';
import { CASES } from './cases';
import { componentOf, Portal, Received } from './lib/Portal';
import { Shop } from './lib/Shop';

const DELIVERY_TIMEOUT_MS = 30_000;

const portal = new Portal();
beforeAll(() => portal.start(CASES));
afterAll(() => portal.stop());

const sorted = <T extends Pick<Received, 'user' | 'kind' | 'title'>>(
  all: T[],
) => {
  const keyOf = ({ user, kind, title }: T) => `${user} ${kind} ${title}`;
  return [...all].sort((a, b) => keyOf(a).localeCompare(keyOf(b)));
};

it('has a case for each kind in the manual', () => {
  const { text } = readPage('docs/integrations/notifications.md');
  const [section] = text.split('## Backstage notifications')[1].split('\n## ');
  const documented = [...section.matchAll(/^\| `([\w-]+)` /gm)].map(
    ([, kind]) => kind,
  );
  const tested = CASES.flatMap(({ sends }) => sends.map(({ kind }) => kind));

  expect(new Set(tested)).toEqual(new Set(documented));
});

describe("the users' inboxes", () => {
  it.each(CASES)('when $name', async each => {
    const name = componentOf(CASES.indexOf(each));
    const { items } = await portal.backend.serviceClient.listPipelines({
      entityRef: `component:default/${name}`,
    });
    expect(items[0].document.errors).toEqual([]);
    const shop = new Shop(portal, name, items[0].id);
    await each.given?.(shop);
    await portal.untilIdle();
    await portal.takeNew(name);

    await each.when(shop);

    const received: Received[] = [];
    const count = each.sends.flatMap(({ to }) => to).length;
    const collect = async () => {
      await portal.untilIdle();
      return received.push(...(await portal.takeNew(name))) >= count;
    };
    // After a timeout, the comparison below shows what is missing.
    await until(collect, DELIVERY_TIMEOUT_MS).catch(() => {});
    const expected = [];
    for (const { kind, to, title, link, says = '', isResolved } of each.sends) {
      const notification = {
        kind,
        title: `${isResolved ? '[Resolved] ' : ''}${name}: ${title}`,
        description: expect.stringContaining(says),
        link: await shop.linkTo(link),
      };
      expected.push(...to.map(user => ({ user, ...notification })));
    }
    // The title of an end is the present state, and its text names the alarm.
    for (const item of received) {
      const [, alarm] = item.description?.split('The alarm was: ') ?? [];
      item.title = alarm ? item.title.replace(/(?<=: ).*/, alarm) : item.title;
    }
    expect(sorted(received)).toEqual(sorted(expected));
  });
});
