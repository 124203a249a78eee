import { Gate } from '@promotions/backstage-plugin-promotions-common';
import {
  describeEachDatabase,
  describePostgres,
} from '@promotions/testkit/databases';
import { goodDocument } from '@promotions/testkit/fixtures';
import {
  ADA,
  approvalGate,
  CLUSTER,
  createTestEngine,
  createTestResolver,
  linearPipeline,
  RITA,
  TestEngine,
} from '@promotions/testkit/engine';
import { changeOutside } from '../__testUtils__/changeOutside';

const lock: Gate = { kind: 'lock', name: 'database', lock: 'shared-database' };
const dependsOnCheckout: Gate = {
  kind: 'dependency',
  name: 'checkout',
  relation: 'dependsOn',
  stage: 'dev',
};

const CHECKOUT = 'component:default/checkout';

/** Adds a second pipeline, `checkout`. */
async function addCheckoutPipeline(
  setup: TestEngine,
  gates: Record<string, Gate[]>,
) {
  const { id } = await setup.store.savePipelineDocument(
    goodDocument({
      entityRef: CHECKOUT,
      ref: 'url:https://git.example.com/checkout/promotions.yaml',
      pipeline: { ...linearPipeline(gates), name: 'checkout' },
      entity: { kind: 'Component', metadata: { name: 'checkout' } },
    }),
    setup.clock.now,
  );
  await setup.settle();
  return id;
}

/** Requests the promotion of the version to dev. */
async function promote(
  { engine }: TestEngine,
  pipelineId: string,
  version: string,
) {
  const { freight } = await engine.createFreight(
    pipelineId,
    { artifacts: [{ kind: 'generic', name: 'app', version }] },
    ADA,
  );
  const { promotion } = await engine.createPromotion(
    pipelineId,
    { stage: 'dev', freight: freight.id, request: true },
    ADA,
  );
  return promotion!;
}

async function end(
  { engine, store, clock }: TestEngine,
  promotionId: string,
  phase: 'Succeeded' | 'Failed' = 'Succeeded',
  rollout?: { state: 'running' },
) {
  const lease = await store.claimWork(
    { kind: 'promotion', id: promotionId },
    'worker',
    clock.now,
    20_000,
  );
  await engine.finishPromotion(lease!.promotion!, lease!.fence, phase, {
    rollout,
  });
}

const phaseOf = async ({ store }: TestEngine, promotionId: string) =>
  (await store.getPromotion(promotionId))!.promotion.phase;

const due = ({ store, clock }: TestEngine) => store.duePipelines(clock.now, 10);

describeEachDatabase('a waiting promotion', databases => {
  it('stores its wait for approvals, and starts when they are given', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({
        dev: [approvalGate('release', { count: 2 })],
      }),
    });
    const { engine, id, store } = setup;
    const { id: promotionId } = await promote(setup, id, '1.0.0');
    expect(await phaseOf(setup, promotionId)).toBe('Pending');
    const waits = () => store.listWaits({ kind: 'approval', limit: 10 });
    expect((await waits()).items).toMatchObject([
      { pipelineId: id, stage: 'dev', gate: 'release' },
    ]);
    const [{ freight }] = (await waits()).items;
    const approve = (by: typeof ADA) =>
      engine.approve(
        id,
        { stage: 'dev', freight, gate: 'release', decision: 'approve' },
        by,
      );
    await approve(RITA);
    expect(await phaseOf(setup, promotionId)).toBe('Pending');
    await approve({ ...RITA, ref: 'user:default/uma' });
    await setup.settle();
    expect(await phaseOf(setup, promotionId)).toBe('Running');
    expect((await waits()).items).toEqual([]);
    const { items } = await store.listTimeline(id, { limit: 50 });
    expect(
      items.find(entry => entry.kind === 'promotion.started')?.data.decision,
    ).toMatchObject({
      verdict: 'Eligible',
      requirements: expect.arrayContaining([
        expect.objectContaining({ id: 'release', status: 'Met' }),
      ]),
    });
  });

  it('is woken once when another pipeline releases the lock', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ dev: [lock] }),
    });
    const other = await addCheckoutPipeline(setup, { dev: [lock] });
    const first = await promote(setup, setup.id, '1.0.0');
    expect(first.phase).toBe('Running');
    const second = await promote(setup, other, '2.0.0');
    await setup.settle();
    expect(await setup.store.getPromotion(second.id)).toMatchObject({
      promotion: {
        phase: 'Pending',
        message: expect.stringContaining('shared-database'),
      },
    });
    expect(await due(setup)).toEqual([]);

    const writes: unknown[] = [];
    setup.access.written = (id, { wakeAt }) => writes.push([id, wakeAt]);
    setup.advanceSeconds(1);
    await end(setup, first.id);
    expect(writes).toEqual([[setup.id, null]]);
    expect(await due(setup)).toEqual([other]);
    await setup.engine.reconcile(other);
    expect(await phaseOf(setup, second.id)).toBe('Running');
    expect((await setup.store.readSnapshot(other))?.locks).toMatchObject([
      { lock: 'shared-database', promotionId: second.id, pipelineId: other },
    ]);
    await setup.settle();
    expect((await setup.store.readSnapshot(other))?.waits).toEqual([]);
  });

  it('gets the lock however the other promotion ends', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ dev: [lock] }),
    });
    const other = await addCheckoutPipeline(setup, { dev: [lock] });
    const first = await promote(setup, setup.id, '1.0.0');
    const second = await promote(setup, other, '2.0.0');
    await setup.settle();
    await end(setup, first.id, 'Failed');
    await setup.settle();
    expect(await phaseOf(setup, second.id)).toBe('Running');
  });

  it('is evaluated once more after the wait begins, so that no release is missed', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ dev: [lock] }),
    });
    const other = await addCheckoutPipeline(setup, { dev: [lock] });
    await promote(setup, setup.id, '1.0.0');
    await promote(setup, other, '2.0.0');
    expect(await due(setup)).toEqual([other]);
    await setup.engine.reconcile(other);
    expect(await due(setup)).toEqual([]);
  });

  const createDependent = () =>
    createTestEngine(databases, {
      pipeline: linearPipeline({
        dev: [{ ...dependsOnCheckout, constraint: '^2.0.0' }],
      }),
      document: {
        entity: {
          kind: 'Component',
          metadata: { name: 'podinfo' },
          relations: [{ type: 'dependsOn', targetRef: CHECKOUT }],
        },
      },
    });

  it('waits for a dependency whose steps ended during an unhealthy rollout', async () => {
    const setup = await createDependent();
    const other = await addCheckoutPipeline(setup, {});
    const theirs = await promote(setup, other, '2.0.0');
    const ours = await promote(setup, setup.id, '1.0.0');
    await end(setup, theirs.id, 'Succeeded', { state: 'running' });
    await setup.settle();
    expect(await phaseOf(setup, ours.id)).toBe('Pending');

    const at = setup.clock.now.toISOString();
    await createTestResolver(setup.access).accept(
      {
        id: 'ready',
        at,
        pipeline: other,
        stage: 'dev',
        target: 'dev',
        revision: '2.0.0',
        phase: 'Succeeded',
      },
      CLUSTER,
    );
    await setup.settle();
    expect(await phaseOf(setup, ours.id)).toBe('Running');
  });

  it('waits for the stage of an entity that it depends on', async () => {
    const setup = await createDependent();
    const other = await addCheckoutPipeline(setup, {});
    const theirs = await promote(setup, other, '2.0.0');
    const ours = await promote(setup, setup.id, '1.0.0');
    await setup.settle();
    expect(await phaseOf(setup, ours.id)).toBe('Pending');
    setup.advanceSeconds(1);
    await end(setup, theirs.id);
    expect(await due(setup)).toContain(setup.id);
    await setup.settle();
    expect(await phaseOf(setup, ours.id)).toBe('Running');

    await end(setup, ours.id);
    await changeOutside(setup.access, other, { stage: 'dev', value: '1.9.0' });
    await expect(promote(setup, setup.id, '1.1.0')).rejects.toThrow(
      'dev is not ready in related entities',
    );
  });
});

describePostgres('two replicas', databases => {
  it('start only one of two concurrent promotions that need the same lock', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ dev: [lock] }),
    });
    const other = await addCheckoutPipeline(setup, { dev: [lock] });
    const replica = { ...setup, engine: await setup.replica() };
    const [ours, theirs] = await Promise.all([
      promote(setup, setup.id, '1.0.0'),
      promote(replica, other, '2.0.0'),
    ]);
    await setup.settle();
    const phases = [
      await phaseOf(setup, ours.id),
      await phaseOf(setup, theirs.id),
    ];
    expect(phases.sort()).toEqual(['Pending', 'Running']);
  });
});
