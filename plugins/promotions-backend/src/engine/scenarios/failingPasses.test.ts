import { describeEachDatabase } from '@promotions/testkit/databases';
import { createTestEngine } from '@promotions/testkit/engine';
import {
  brokenDocument,
  insertEvents,
  pendingEvent,
} from '@promotions/testkit/fixtures';
import { readHealth } from '../queries/health';

const FAILING = { status: 'behind', failingPipelines: 1 };

describeEachDatabase('a pass that keeps failing', databases => {
  async function setUp() {
    const database = await databases.create();
    const setup = await createTestEngine(database);
    const { store, engine, clock, id } = setup;
    const { document } = await database.knex('pipelines').first('document');
    const setDocument = (text: string) =>
      database
        .knex('pipelines')
        .update({ document: text })
        .increment('declared');
    await setDocument('{');
    await store.wakePipelines(clock.now);

    /** Scans for due work once per second, and returns the seconds in which a pass ran. */
    const scan = async (seconds: number) => {
      const ranAt: number[] = [];
      for (let second = 0; second < seconds; second++) {
        if ((await store.duePipelines(clock.now, 10)).includes(id)) {
          ranAt.push(second);
          await engine.reconcile(id).catch(() => undefined);
        }
        clock.now = new Date(clock.now.getTime() + 1000);
      }
      return ranAt;
    };
    const health = () => readHealth(store, clock.now);
    return {
      ...setup,
      knex: database.knex,
      scan,
      health,
      repair: () => setDocument(document),
    };
  }

  it('is retried less and less often, but every five minutes, also while an event waits', async () => {
    const { store, clock, id, scan } = await setUp();
    await insertEvents(store, [pendingEvent(id, 1)], clock.now);
    expect(await scan(1200)).toEqual([
      0, 1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 812, 1112,
    ]);
  });

  it('shows in health until a pass succeeds', async () => {
    const { scan, health, repair } = await setUp();
    await scan(62);
    expect(await health()).toMatchObject(FAILING);

    await repair();
    expect(await scan(10)).toHaveLength(1);
    expect((await health()).failingPipelines).toBeUndefined();
  });

  it('shows in health if the pipeline is archived', async () => {
    const { knex, clock, scan, health } = await setUp();
    const archived = { state: 'Archived', archived_at: clock.now.getTime() };
    await knex('pipelines').update(archived);
    await scan(62);
    expect(await health()).toMatchObject(FAILING);
  });
});

describeEachDatabase('a document that was never valid', databases => {
  it('is not due, although an earlier version made it due when it was archived', async () => {
    const database = await databases.create();
    const { store, clock } = await createTestEngine(database);
    const entityRef = 'component:default/other';
    const { id } = await store.savePipelineDocument(
      brokenDocument({ entityRef }),
      clock.now,
    );
    await store.archivePipelines(entityRef, [], clock.now);
    await database.knex('pipelines').where({ id }).update({ wake_at: 0 });

    expect(await store.duePipelines(clock.now, 10)).not.toContain(id);
    expect((await readHealth(store, clock.now)).status).toBe('ok');
  });
});
