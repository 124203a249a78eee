import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  aFreeze,
  anApproval,
  aPolicy,
  at,
  condition,
  freight,
  promotion,
  run,
  storeWithPipeline,
  StoreWithPipeline,
  task,
  when,
} from '@promotions/testkit/fixtures';
import { queriesOf } from '../__testUtils__/queries';

/** An idle pipeline needs only the query for its row. */
const MAX_QUERIES = 1;

const approvalStep: StepRecord = {
  index: 0,
  id: 'ask',
  uses: 'wait-for-approval',
  state: 'Running',
  attempts: 1,
  consecutiveErrors: 0,
  startedAt: at(20),
};

/** Each kind of write that changes the input of decisions. */
const WRITES: Record<string, (all: StoreWithPipeline) => Promise<unknown>> = {
  'a worker claims a task': ({ store }) =>
    store.claimWork({ kind: 'task', id: 'T1' }, 'w', when(20), 1_000),
  'a step requests approval': async ({ store }) => {
    const work = { kind: 'promotion', id: 'P1' } as const;
    const lease = await store.claimWork(work, 'w', when(20), 60_000);
    await store.saveSteps(work, lease!.fence, [approvalStep]);
  },
  'a policy is created': ({ store }) => store.createPolicy(aPolicy(), when(20)),
  'a freeze is created': ({ store }) => store.createFreeze(aFreeze(), when(20)),
  'the pipeline changes': ({ change }) =>
    change({ approvals: [anApproval({ freight: freight(2).id })] }),
};

describeEachDatabase('a cached snapshot', databases => {
  async function filled() {
    const all = await storeWithPipeline(databases);
    const { id, change } = all;
    const first = run('R1', { state: 'Progressing' });
    await change({
      freightCreated: [freight(1), freight(2)],
      verified: [{ stage: 'dev', freight: freight(1).id, at: at(1) }],
      runs: [first],
      tasksCreated: [task('T1', first)],
    });
    await change({
      promotionsCreated: [promotion(id, 'P1', 'dev', freight(2))],
      promotionsUpdated: [{ id: 'P1', phase: 'Running' }],
    });
    return all;
  }

  it.each(Object.keys(WRITES))('is up to date after %s', async name => {
    const all = await filled();
    const { store, id } = all;
    const before = await store.readSnapshot(id, { forDisplay: true });
    await WRITES[name](all);
    const now = await store.readSnapshot(id);
    expect(now).not.toEqual(before);
    expect(await store.readSnapshot(id, { forDisplay: true })).toEqual(now);
  });

  it('rereads only what may have changed', async () => {
    const { store, id, database, change } = await storeWithPipeline(databases);
    await change({ freightCreated: [freight(1)] });
    const read = () => store.readSnapshot(id, { forDisplay: true });
    const first = await read();
    const queries = await queriesOf(database.knex, read);
    expect(queries.length).toBeLessThanOrEqual(MAX_QUERIES);
    expect((await read())?.freight).toBe(first?.freight);
  });

  it('reflects the extended expiry of a condition', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const stored = condition({ expiresAt: at(300) });
    await change({ conditions: [stored] });
    await store.readSnapshot(id, { forDisplay: true });
    const again = { ...stored, observedAt: at(30), expiresAt: at(330) };
    await store.extendConditions([
      { pipelineId: id, watchRevision: 1, condition: again },
    ]);
    const snapshot = await store.readSnapshot(id, { forDisplay: true });
    expect(snapshot?.conditions).toEqual([again]);
  });

  it('is immutable', async () => {
    const { store, id } = await filled();
    const snapshot = await store.readSnapshot(id, { forDisplay: true });
    expect(() => snapshot?.freight.reverse()).toThrow(TypeError);
  });
});
