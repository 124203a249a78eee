import { insertEvents } from '@promotions/testkit/fixtures';
import {
  describeEachDatabase,
  TestDatabase,
} from '@promotions/testkit/databases';
import { ADA, createTestEngine } from '@promotions/testkit/engine';
import { queriesOf } from '../../database/__testUtils__/queries';

/**
 * Enough for freight that is new, enters a stage, and is verified there. Up to
 * three of them record the deployment for the delivery metrics.
 */
const MAX_QUERIES = { 'better-sqlite3': 21, pg: 16 };

/** Further queries that add a finished promotion to the change log. */
const MAX_FOR_CHANGE_LOG = 8;

/** Limit for creating a promotion, on both databases. */
const MAX_FOR_PROMOTION = 12;

describeEachDatabase('query counts', databases => {
  const maxQueries = MAX_QUERIES[databases.client];

  async function counting() {
    const opened: TestDatabase[] = [];
    const setup = await createTestEngine({
      ...databases,
      create: async () => {
        opened.push(await databases.create());
        return opened[0];
      },
    });
    const count = async (work: () => Promise<unknown>) =>
      (await queriesOf(opened[0].knex, work)).length;
    let events = 0;
    const take = async (revision: string, eventCount: number) => {
      setup.advanceSeconds(1);
      const at = setup.clock.now.toISOString();
      await insertEvents(
        setup.store,
        Array.from({ length: eventCount }, () => ({
          pipelineId: setup.id,
          id: `event-${++events}`,
          sender: 'cluster',
          at,
          receivedAt: at,
          stage: 'dev',
          target: 'dev',
          revision,
          phase: 'Succeeded' as const,
        })),
        setup.clock.now,
      );
      return count(() => setup.engine.reconcile(setup.id));
    };
    return { ...setup, count, take };
  }

  it('a pass uses no more queries for many events than for one', async () => {
    const { take, store, id } = await counting();
    await take('1.0.0', 1);
    const item = await take('1.1.0', 1);
    const many = await take('1.2.0', 60);
    expect(many).toBeLessThanOrEqual(item);
    expect(item).toBeLessThanOrEqual(maxQueries);
    const { events = [], current = [] } = (await store.readSnapshot(id)) ?? {};
    expect(events).toEqual([]);
    expect(current).toHaveLength(1);
  });

  it('creating and finishing a promotion stay within their limits', async () => {
    const { engine, freight, count, id, promotions, finish } = await counting();
    const version = await freight('1.0.0');
    const created = await count(() =>
      engine.createPromotion(id, { stage: 'dev', freight: version }, ADA),
    );
    const finished = await count(() => finish('dev'));
    expect((await promotions('dev'))[0]).toMatchObject({ phase: 'Succeeded' });
    expect(created).toBeLessThanOrEqual(MAX_FOR_PROMOTION);
    expect(finished).toBeLessThanOrEqual(maxQueries + MAX_FOR_CHANGE_LOG);
  });
});
