import { mockServices } from '@backstage/backend-test-utils';
import { CommitHit } from '@promotions/backstage-plugin-promotions-common';
import {
  CommitHistory,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { ADA, ALLOW, BEN, component, DENY } from '@promotions/testkit/api';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { outboundTo } from '@promotions/testkit/engine';
import { insertEvents, pendingEvent } from '@promotions/testkit/fixtures';
import { Comparer } from '../../../integrations/comparison/Comparer';
import { indexCommits } from '../../../integrations/comparison/indexCommits';
import { bulkWorld } from '../__testUtils__/bulkWorld';

const DAY = 86_400_000;
const hashOf = (n: number) => String(n).padStart(7, '0').padEnd(40, 'a');

describeEachDatabase('commit search', databases => {
  async function setUp() {
    const world = await bulkWorld(await databases.create());
    const { api, post, get } = world;
    const add = async (n: number, id = api.id): Promise<string> => {
      api.pass(1000);
      const artifact = {
        kind: 'commit',
        repository: 'https://git.example.com/shop.git',
        commit: hashOf(n),
        tag: `v${n}`,
        subject: `Change ${n}`,
      };
      const created = await post('freight', { artifacts: [artifact] }, id);
      return created.body.id;
    };
    /** Without `compare`, it acts like a backend without the git module. */
    const index = (compare?: CommitHistory['compare']) =>
      indexCommits(
        {
          access: api.access,
          comparer: new Comparer({
            histories: () => [{ held: async () => [], compare }],
            outboundFor: () => outboundTo(),
            timeoutMs: 10_000,
            logger: mockServices.logger.mock(),
          }),
        },
        new AbortController().signal,
      );
    const find = async (search: string, user = ADA): Promise<CommitHit[]> =>
      (await get('commits', { search }, user)).items;
    return { ...world, add, index, find };
  }
  const states = ([{ stages }]: CommitHit[]) =>
    stages.map(it => `${it.stage} ${it.state} ${it.versions}`.trim());

  it('lists only the pipelines and stages that the caller may read', async () => {
    const { api, add, index, find, get } = await setUp();
    await add(1);
    for (const name of ['a', 'b']) {
      await add(1, (await api.declare(name, component(name))).id);
    }
    await index();
    api.state.hidden.set(BEN, 'component:default/a');

    const query = { search: 'change', limit: 1 };
    const first = await get('commits', query, BEN);
    const rest = await get(
      'commits',
      { ...query, cursor: first.nextCursor },
      BEN,
    );
    expect([...first.items, ...rest.items].map(it => it.pipeline.name)).toEqual(
      ['b', 'podinfo'],
    );
    expect(rest.nextCursor).toBeUndefined();

    api.state.policy = ({ name }) =>
      name.endsWith('stage.read') ? DENY : ALLOW;
    expect((await find('change')).flatMap(it => it.stages)).toEqual([]);
  });

  it('follows what targets report, and does not guess without git', async () => {
    const { api, add, ship, index, find } = await setUp();
    await ship(await add(1));
    await ship(await add(2));
    await index();
    const at = api.state.now.toISOString();
    const event = { at, receivedAt: at, stage: 'prod', target: 'prod' };
    await insertEvents(
      api.store,
      [pendingEvent(api.id, 1, { ...event, revision: hashOf(1) })],
      api.state.now,
    );
    await api.settle();

    expect(states(await find(hashOf(1)))).toEqual([
      'dev unknown v2',
      'staging unknown',
      'prod included v1',
    ]);
  });

  it.each([
    ['is unavailable', new Error('Connection refused')],
    ['has no grant', new TerminalError('No grant allows the repository.')],
  ])('retries later if a repository %s', async (_, error) => {
    const { api, add, index, find } = await setUp();
    await add(1);
    await add(3);
    await index(async () => {
      throw error;
    });
    const commit = {
      commit: hashOf(2),
      parents: [],
      subject: 'Inner change',
      message: '',
      author: 'Ada',
      at: api.state.now.toISOString(),
    };
    const compare: CommitHistory['compare'] = async () => ({
      direction: 'forward',
      commits: [commit],
      more: 0,
      lost: 0,
    });
    await index(compare);
    expect(await find('inner')).toEqual([]);

    api.pass(DAY);
    await index(compare);
    expect(await find('inner')).toMatchObject([{ first: { version: 'v3' } }]);

    api.pass(365 * DAY);
    expect(await find('inner')).toEqual([]);
    expect(await find(hashOf(2))).toHaveLength(1);
  });

  it('limits the results of a request', async () => {
    const { api } = await setUp();
    const path = '/fleet/commits?search=fix&limit=11';
    expect((await api.call('get', path)).status).toBe(400);
  });
});
