import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  approvalGate,
  createTestEngine,
  linearPipeline,
  RITA,
  TestEngine,
  UMA,
} from '@promotions/testkit/engine';
import { Actor } from '../callers';

describeEachDatabase('the inbox', databases => {
  const RELEASE = approvalGate('release', { from: ['user:default/rita'] });
  const SECURITY = approvalGate('security', { from: ['user:default/uma'] });
  const inbox = (setup: TestEngine, actor: Actor, stages = ['dev']) =>
    setup.engine.inboxOf(setup.id, stages, actor);

  it('lists what the user can approve, until they have', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ dev: [RELEASE, SECURITY] }),
    });
    const { engine, id } = setup;
    const freight = await setup.freight('1.0.0');
    expect(await inbox(setup, RITA)).toEqual([]);
    await engine.createPromotion(
      id,
      { stage: 'dev', freight, request: true },
      ADA,
    );
    expect(await inbox(setup, RITA)).toMatchObject([
      {
        pipeline: { id, name: 'podinfo' },
        stage: 'dev',
        freight: { id: freight },
        promotion: { phase: 'Pending', requestedBy: ADA.ref },
        gates: ['release'],
        decision: { verdict: 'Waiting' },
      },
    ]);
    expect(await inbox(setup, UMA)).toMatchObject([{ gates: ['security'] }]);
    expect(await inbox(setup, ADA)).toEqual([]);
    expect(await inbox(setup, RITA, ['prod'])).toEqual([]);
    await engine.approve(
      id,
      { stage: 'dev', freight, gate: 'release', decision: 'approve' },
      RITA,
    );
    expect(await inbox(setup, RITA)).toEqual([]);
    expect(await inbox(setup, UMA)).toMatchObject([{ gates: ['security'] }]);
  });

  it("omits the user's own requests", async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ dev: [approvalGate('anyone')] }),
    });
    const freight = await setup.freight('1.0.0');
    await setup.engine.createPromotion(
      setup.id,
      { stage: 'dev', freight, request: true },
      ADA,
    );
    expect(await inbox(setup, ADA)).toEqual([]);
    expect(await inbox(setup, RITA)).toMatchObject([{ gates: ['anyone'] }]);
  });

  it('lists candidates for automatic promotion', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ dev: [RELEASE] }),
      automatic: ['dev'],
    });
    const old = await setup.freight('1.0.0');
    await setup.engine.approve(
      setup.id,
      { stage: 'dev', freight: old, gate: 'release', decision: 'approve' },
      RITA,
    );
    await setup.finish('dev');
    const freight = await setup.freight('2.0.0');
    await setup.settle();
    const [item, ...others] = await inbox(setup, RITA);
    expect(others).toEqual([]);
    expect(item).toMatchObject({
      freight: { id: freight },
      replaces: { id: old },
      gates: ['release'],
    });
    expect(item.promotion).toBeUndefined();
  });

  it('does not say that a version replaces itself', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({
        dev: [approvalGate('release', { expiresAfter: 60_000 })],
      }),
      automatic: ['dev'],
    });
    const where = { stage: 'dev', freight: await setup.freight('1.0.0') };
    await setup.engine.approve(
      setup.id,
      { ...where, gate: 'release', decision: 'approve' },
      RITA,
    );
    await setup.finish('dev');
    setup.advanceSeconds(120);
    await setup.engine.createPromotion(
      setup.id,
      { ...where, request: true },
      ADA,
    );
    expect(await inbox(setup, RITA)).toMatchObject([
      { replaces: undefined, unchanged: true },
    ]);
  });

  it('lists approvals while other requirements are still waiting', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({
        dev: [{ kind: 'wait', name: 'slow', duration: 60_000 }, RELEASE],
      }),
    });
    const freight = await setup.freight('1.0.0');
    await setup.engine.createPromotion(
      setup.id,
      { stage: 'dev', freight, request: true },
      ADA,
    );
    const [item] = await inbox(setup, RITA);
    expect(item.gates).toEqual(['release']);
    expect(
      item.decision.requirements
        .filter(({ status }) => status === 'Waiting')
        .map(({ id }) => id),
    ).toEqual(['slow', 'release']);

    // The promotion starts automatically once the other gate is met.
    await setup.engine.approve(
      setup.id,
      { stage: 'dev', freight, gate: 'release', decision: 'approve' },
      RITA,
    );
    expect(await inbox(setup, RITA)).toEqual([]);
    setup.advanceSeconds(60);
    await setup.settle();
    const { items } = await setup.store.listPromotions({
      pipelineId: setup.id,
      limit: 1,
    });
    expect(items[0].phase).toBe('Running');
  });
});
