import {
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import {
  at,
  freight,
  goodDocument,
  TestChanges,
  pipeline,
  promotion,
  step,
  storeWithPipeline,
  when,
  writeChanges,
} from '@promotions/testkit/fixtures';
import { LeaseLostError, Store, WakeRef } from '../Store';

async function setUp(databases: TestDatabases) {
  const { database, id, revision } = await storeWithPipeline(databases);
  const due: string[] = [];
  const format = ({ kind, id: ref }: WakeRef) =>
    `${kind} ${ref === id ? 'itself' : ref}`;
  const store = await Store.create({
    ...database,
    enqueue: async (tx, work) => {
      expect(tx.isCompleted()).toBe(false);
      due.push(...work.map(format));
    },
  });
  return {
    store,
    id,
    due,
    /** Applies the changes and returns what they queued. */
    by: async (changes: TestChanges) => {
      due.length = 0;
      await writeChanges(store, id, await revision(), changes, when(10));
      return [...due];
    },
  };
}

describeEachDatabase('due work', databases => {
  it('includes a pipeline whose wake-up time has passed', async () => {
    const { by } = await setUp(databases);
    expect(await by({ wakeAt: at(10) })).toEqual(['pipeline itself']);
    expect(await by({ wakeAt: at(11) })).toEqual([]);
    expect(await by({ wakeAt: null })).toEqual([]);
  });

  it('includes a promotion that starts or has an abort request', async () => {
    const { by, id, store } = await setUp(databases);
    const created = freight(1);
    await by({ freightCreated: [created] });
    expect(
      await by({ promotionsCreated: [promotion(id, 'P1', 'dev', created)] }),
    ).toEqual([]);
    expect(
      await by({ promotionsUpdated: [{ id: 'P1', phase: 'Running' }] }),
    ).toEqual(['promotion P1']);
    expect(await by({ promotionsUpdated: [{ id: 'P1' }] })).toEqual([]);
    expect(
      await by({ promotionsUpdated: [{ id: 'P1', abortRequestedBy: 'ada' }] }),
    ).toEqual(['promotion P1']);
    expect(
      await by({ promotionsUpdated: [{ id: 'P1', phase: 'Aborted' }] }),
    ).toEqual([]);
    expect((await store.getPromotion('P1'))?.promotion.phase).toBe('Aborted');
  });

  it('includes work that was woken during its lease, and wakes its steps', async () => {
    const { by, id, store, due } = await setUp(databases);
    const created = freight(1);
    const waiting = step(0, {
      uses: 'wait-for-deployment',
      state: 'Running',
      wakeAt: at(3600),
    });
    await by({
      freightCreated: [created],
      promotionsCreated: [promotion(id, 'P1', 'dev', created)],
    });
    await by({ promotionsUpdated: [{ id: 'P1', phase: 'Running' }] });
    const work = { kind: 'promotion', id: 'P1' } as const;
    const release = async (meanwhile: () => Promise<unknown>) => {
      const { fence } = (await store.claimWork(work, 'w', when(11), 60_000))!;
      await store.saveSteps(work, fence, [{ ...waiting, state: 'Running' }]);
      await meanwhile();
      // The worker saves a state from before the wake-up.
      await store.saveSteps(work, fence, [waiting]);
      due.length = 0;
      await store.releaseWork(work, fence, at(3600));
      return [...due];
    };
    expect(await release(async () => {})).toEqual([]);
    expect(
      await release(() => by({ stepsWoken: ['wait-for-deployment'] })),
    ).toEqual(['promotion P1']);
    const [after] = (await store.getPromotion('P1'))!.steps;
    expect(after.wakeAt).toBeUndefined();
  });

  it('includes pipelines that are changed or woken', async () => {
    const { store, due, id } = await setUp(databases);
    await store.savePipelineDocument(goodDocument(), when(20));
    expect(due).toEqual([]);
    await store.savePipelineDocument(
      goodDocument({ pipeline: pipeline({ title: 'Another' }) }),
      when(20),
    );
    expect(due).toEqual(['pipeline itself']);
    due.length = 0;
    await store.wakePipelines(when(30), [id, 'unknown']);
    expect(due).toEqual(['pipeline itself']);
  });

  it('is empty if the write fails', async () => {
    const { by, due, id } = await setUp(databases);
    const created = freight(1);
    await by({
      freightCreated: [created],
      promotionsCreated: [promotion(id, 'P1', 'dev', created)],
    });
    await by({ promotionsUpdated: [{ id: 'P1', phase: 'Running' }] });
    await expect(
      by({
        wakeAt: at(0),
        promotionsUpdated: [{ id: 'P1', phase: 'Failed', fence: 7 }],
      }),
    ).rejects.toThrow(LeaseLostError);
    expect(due).toEqual([]);
  });

  it('rolls back the write if queueing fails', async () => {
    const { database, id, revision } = await storeWithPipeline(databases);
    const store = await Store.create({
      ...database,
      enqueue: async () => {
        throw new Error('The queue is full.');
      },
    });
    await expect(
      writeChanges(store, id, await revision(), { wakeAt: at(5) }, when(10)),
    ).rejects.toThrow('The queue is full.');
    expect((await store.readSnapshot(id))?.wakeAt).toBe(at(0));
  });
});
