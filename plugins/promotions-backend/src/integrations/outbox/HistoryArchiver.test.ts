import { mockServices } from '@backstage/backend-test-utils';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  at,
  goodDocument,
  storeWithPipeline,
  when,
  writeChanges,
} from '@promotions/testkit/fixtures';
import { Store } from '../../database/Store';
import { HistoryArchiver, HistoryLimits } from './HistoryArchiver';

const SECOND = 1_000;

describeSqlite('HistoryArchiver', databases => {
  function createArchiver(
    store: Store,
    seconds: number,
    limits: Partial<HistoryLimits> = {},
  ) {
    const counted = { archived: 0, deleted: 0 };
    return {
      counted,
      run: (signal?: AbortSignal) =>
        new HistoryArchiver({
          store,
          limits: { keep: 1, for: 100 * SECOND, batch: 2, ...limits },
          now: () => when(seconds),
          logger: mockServices.logger.mock(),
          done: (outcome, count) => {
            counted[outcome] += count;
          },
        }).run(signal),
    };
  }

  /** Creates three pipelines with five timeline entries each. */
  async function createPipelines() {
    const { store, id } = await storeWithPipeline(databases);
    const ids = [id];
    for (const name of ['b', 'c']) {
      const { id: other } = await store.savePipelineDocument(
        goodDocument({ entityRef: `component:default/${name}` }),
        when(0),
      );
      ids.push(other);
    }
    for (const item of ids) {
      const { revision } = (await store.getPipeline(item))!;
      const timeline = [1, 2, 3, 4].map(seconds => ({
        at: at(seconds),
        kind: `k${seconds}`,
        actor: 'promotions',
        message: 'Told.',
      }));
      await writeChanges(store, item, revision, { timeline }, when(5));
    }
    return { store, ids };
  }

  it('archives old records of all pipelines in batches', async () => {
    const { store, ids } = await createPipelines();
    const { run, counted } = createArchiver(store, 1_000);

    await run();

    expect(counted).toEqual({ archived: 3 * 4, deleted: 0 });
    for (const id of ids) {
      const { items } = await store.listTimeline(id, { limit: 10 });
      expect(items.map(({ kind }) => kind)).toEqual(['k4']);
    }
  });

  it('keeps recent records', async () => {
    const { store } = await createPipelines();
    const { run, counted } = createArchiver(store, 50);

    await run();

    expect(counted.archived).toBe(0);
  });

  it('deletes from the archive only if archiveFor is set', async () => {
    const { store } = await createPipelines();
    await createArchiver(store, 1_000).run();

    const { run, counted } = createArchiver(store, 1_000, {
      archiveFor: 998 * SECOND,
    });
    await run();

    // Records before second 2: the document entry and k1 of each pipeline.
    expect(counted).toEqual({ archived: 0, deleted: 3 * 2 });
  });

  it('stops when aborted', async () => {
    const { store } = await createPipelines();
    const { run, counted } = createArchiver(store, 1_000);

    await run(AbortSignal.abort());

    expect(counted).toEqual({ archived: 2, deleted: 0 });
  });
});
