import { describePostgres } from '@promotions/testkit/databases';
import {
  insertEvents,
  freight,
  goodDocument,
  pendingEvent,
  pipeline,
  promotion,
  storeWithPipeline,
  when,
  writeChanges,
} from '@promotions/testkit/fixtures';
import { RevisionConflictError, Store } from '../Store';

const REPLICAS = 4;
const CONCURRENCY = 20;

/*
 * Several replicas share one PostgreSQL database, each with its own
 * connections. SQLite has a single connection, so it has no concurrency to
 * test.
 */
describePostgres('concurrent replicas', databases => {
  async function replicas() {
    const all = await storeWithPipeline(databases);
    const stores = await Promise.all(
      Array.from({ length: REPLICAS }, async () =>
        Store.create(await all.database.replica()),
      ),
    );
    const each = <T>(work: (store: Store, n: number) => Promise<T>) =>
      Promise.allSettled(
        Array.from({ length: CONCURRENCY }, (_, n) =>
          work(stores[n % REPLICAS], n),
        ),
      );
    return { ...all, each };
  }

  function outcome(results: Array<PromiseSettledResult<unknown>>) {
    const errors = results.flatMap(result =>
      result.status === 'rejected' ? [result.reason] : [],
    );
    return { won: results.length - errors.length, errors };
  }

  it('allow only one write per revision', async () => {
    const { store, id, each, revision } = await replicas();
    const { won, errors } = outcome(
      await each((replica, n) =>
        writeChanges(replica, id, 1, { freightCreated: [freight(n)] }, when(n)),
      ),
    );
    expect(won).toBe(1);
    expect(errors).toHaveLength(CONCURRENCY - 1);
    for (const error of errors) {
      expect(error).toBeInstanceOf(RevisionConflictError);
    }
    expect(await revision()).toBe(2);
    expect(await store.countFreight(id)).toBe(1);
  });

  it('lose no change when they retry', async () => {
    const { store, id, each } = await replicas();
    await each(async (replica, n) => {
      for (;;) {
        const { revision } = (await replica.getPipeline(id))!;
        try {
          return await writeChanges(
            replica,
            id,
            revision,
            { freightCreated: [freight(n)] },
            when(n),
          );
        } catch (error) {
          if (!(error instanceof RevisionConflictError)) {
            throw error;
          }
        }
      }
    });
    expect(await store.countFreight(id)).toBe(CONCURRENCY);
  });

  it('create only one promotion for a stage and freight', async () => {
    const { store, id, each, change } = await replicas();
    await change({ freightCreated: [freight(1)] });
    const { won, errors } = outcome(
      await each(async (replica, n) =>
        writeChanges(
          replica,
          id,
          (await replica.getPipeline(id))!.revision,
          { promotionsCreated: [promotion(id, `P${n}`, 'dev', freight(1))] },
          when(n),
        ),
      ),
    );
    expect(won).toBe(1);
    for (const error of errors) {
      expect(error).toBeInstanceOf(RevisionConflictError);
    }
    const { items } = await store.listPromotions({ pipelineId: id, limit: 99 });
    expect(items).toHaveLength(1);
  });

  it('lease a promotion to only one worker', async () => {
    const { id, each, change } = await replicas();
    await change({
      freightCreated: [freight(1)],
      promotionsCreated: [promotion(id, 'P1', 'dev', freight(1))],
      promotionsUpdated: [{ id: 'P1', phase: 'Running' }],
    });
    const results = await each((replica, n) =>
      replica.claimWork(
        { kind: 'promotion', id: 'P1' },
        `worker-${n}`,
        when(0),
        30_000,
      ),
    );
    const leases = results.map(result =>
      result.status === 'fulfilled' ? result.value : result.reason,
    );
    const won = leases.filter(lease => lease !== undefined);
    expect(won).toHaveLength(1);
    expect(won[0].fence).toBe(1);
  });

  it("store an event once, without changing the pipeline's revision", async () => {
    const { store, id, each } = await replicas();
    const { revision } = (await store.getPipeline(id))!;
    const results = await each((replica, n) =>
      insertEvents(
        replica,
        // Use both orders.
        (n % 2 ? [1, 2, 3] : [3, 2, 1]).map(number => pendingEvent(id, number)),
        when(1),
      ),
    );
    expect(outcome(results).errors).toEqual([]);
    const taken = results.flatMap(result =>
      result.status === 'fulfilled' ? result.value : [],
    );
    expect(taken.filter(Boolean)).toHaveLength(3);
    expect((await store.readSnapshot(id))?.events).toHaveLength(3);
    expect((await store.getPipeline(id))?.revision).toBe(revision);
  });

  it('create only one pipeline from the same document', async () => {
    const { store, each } = await replicas();
    const results = await each((replica, n) =>
      replica.savePipelineDocument(
        goodDocument({
          entityRef: 'component:default/new',
          pipeline: pipeline({ name: 'new' }),
        }),
        when(n),
      ),
    );
    expect(outcome(results).errors).toEqual([]);
    const ids = new Set(
      results.map(r => (r.status === 'fulfilled' ? r.value.id : '')),
    );
    expect(ids.size).toBe(1);
    const { items } = await store.listPipelines({
      limit: 9,
      entityRef: 'component:default/new',
    });
    expect(items).toHaveLength(1);
    const { items: entries } = await store.listTimeline(items[0].id, {
      limit: 99,
    });
    expect(entries.map(entry => entry.kind)).toEqual(['document.changed']);
  });

  it('do not deadlock when archiving, changing and reading the same pipeline', async () => {
    const { store, id, each } = await replicas();
    const { errors } = outcome(
      await each(async (replica, n) => {
        switch (n % 4) {
          case 0:
            return replica.archivePipelines(
              'component:default/podinfo',
              [],
              when(n),
            );
          case 1:
            return replica.savePipelineDocument(goodDocument(), when(n));
          case 2:
            return replica.readSnapshot(id);
          default:
            return writeChanges(
              replica,
              id,
              (await replica.getPipeline(id))!.revision,
              {},
              when(n),
            );
        }
      }),
    );
    for (const error of errors) {
      expect(error).toBeInstanceOf(RevisionConflictError);
    }
    expect(await store.getPipeline(id)).toBeDefined();
  });
});
