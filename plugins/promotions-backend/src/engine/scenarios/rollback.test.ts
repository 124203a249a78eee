import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aPolicy,
  approvalGate,
  boardStages,
  createTestEngine,
  linearPipeline,
  RITA,
  TestEngine,
} from '@promotions/testkit/engine';

const rollback = aPolicy('safe', {
  stages: ['dev'],
  autoRollback: true,
  rollbackGracePeriod: 0,
});

/** Promotes the version to dev, and reports its deployment. */
async function deploy(
  setup: TestEngine,
  version: string,
  phase: 'Succeeded' | 'Failed' = 'Succeeded',
) {
  const freight = await setup.freight(version);
  const [running] = await setup.promotions('dev');
  if (running?.phase !== 'Running') {
    await setup.engine.createPromotion(
      setup.id,
      { stage: 'dev', freight },
      ADA,
    );
  }
  await setup.finish('dev');
  await setup.event(`e-${version}`, 'dev', version, phase);
  await setup.settle();
  return freight;
}

const holdsOf = async ({ store, id }: TestEngine) =>
  (await store.readSnapshot(id))?.holds;

describeAnyDatabase('automatic rollback', databases => {
  it('rolls back failed freight once and sets a hold', async () => {
    const setup = await createTestEngine(databases, {
      policies: [rollback],
      automatic: ['dev'],
    });
    const good = await deploy(setup, '1.0.0');
    const bad = await deploy(setup, '2.0.0', 'Failed');
    expect(await setup.promotions('dev')).toMatchObject([
      {
        freight: [good],
        rollbackOf: bad,
        phase: 'Running',
        requestedBy: 'policy:safe',
        trigger: 'policy',
      },
      { freight: [bad], phase: 'Succeeded' },
      { freight: [good], phase: 'Succeeded' },
    ]);
    expect(await holdsOf(setup)).toMatchObject([
      { stage: 'dev', origin: 'app', by: 'policy:safe' },
    ]);
    await setup.finish('dev');
    await setup.event('back', 'dev', '1.0.0');
    await setup.settle();
    const snapshot = await setup.store.readSnapshot(setup.id);
    expect(snapshot?.current).toMatchObject([{ stage: 'dev', freight: good }]);
    expect(await setup.promotions('dev')).toHaveLength(3);
    expect(snapshot?.conditions).toContainEqual(
      expect.objectContaining({ type: 'RolledBack', status: 'True' }),
    );

    // Newer freight waits until a user lifts the hold.
    const fixed = await setup.freight('3.0.0');
    expect(await setup.promotions('dev')).toHaveLength(3);
    await setup.engine.liftHold(
      setup.id,
      { stage: 'dev', origin: 'app' },
      RITA,
    );
    await setup.settle();
    expect((await setup.promotions('dev'))[0]).toMatchObject({
      freight: [fixed],
      requestedBy: 'policy:ours',
    });
  });

  it('rolls back freight that becomes unhealthy', async () => {
    const pipeline = linearPipeline();
    pipeline.stages[0].healthy = ['Healthy'];
    const setup = await createTestEngine(databases, {
      policies: [rollback],
      pipeline,
    });
    const healthy = async (status: string) => {
      setup.advanceSeconds(1);
      await setup.engine.reportCondition(
        setup.id,
        'dev',
        'Healthy',
        { status },
        ADA,
      );
      await setup.settle();
    };
    const good = await deploy(setup, '1.0.0');
    await healthy('True');
    const bad = await deploy(setup, '2.0.0');
    await healthy('True');
    await healthy('Unknown');
    expect(await setup.promotions('dev')).toHaveLength(2);
    await healthy('False');
    expect((await setup.promotions('dev'))[0]).toMatchObject({
      freight: [good],
      rollbackOf: bad,
      phase: 'Running',
    });

    // It was verified there, but is not suggested again.
    const board = async () =>
      (await boardStages(setup)).find(({ name }) => name === 'dev');
    await setup.finish('dev');
    await setup.event('back', 'dev', '1.0.0');
    await healthy('True');
    expect((await board())?.failures).toMatchObject([
      {
        freight: bad,
        what: 'health',
        message: expect.stringContaining('is unhealthy in dev'),
      },
    ]);
    expect((await board())?.suggestion?.freight).toBe(good);
    const fixed = await setup.freight('3.0.0');
    expect((await board())?.suggestion?.freight).toBe(fixed);
  });

  it("waits for the stage's approvals", async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline(),
    });
    const good = await deploy(setup, '1.0.0');
    await deploy(setup, '2.0.0', 'Failed');
    // The gate and the policy are added after both deployments.
    const { configured } = setup.access;
    setup.access.configured = {
      ...configured,
      policies: [{ ...rollback, gates: [approvalGate('release')] }],
    };
    await setup.engine.reconcile(setup.id);
    expect((await setup.promotions('dev'))[0]).toMatchObject({
      freight: [good],
      phase: 'Pending',
    });
    await setup.engine.approve(
      setup.id,
      {
        stage: 'dev',
        freight: good,
        gate: 'safe/release',
        decision: 'approve',
      },
      RITA,
    );
    await setup.settle();
    expect((await setup.promotions('dev'))[0].phase).toBe('Running');
  });

  it('reports once that there is no version to roll back to', async () => {
    const setup = await createTestEngine(databases, { policies: [rollback] });
    await deploy(setup, '1.0.0', 'Failed');
    await setup.engine.reconcile(setup.id);
    const kinds = await setup.timelineKinds();
    expect(kinds.filter(kind => kind === 'rollback.refused')).toHaveLength(1);
    expect(await holdsOf(setup)).toEqual([]);
  });
});
