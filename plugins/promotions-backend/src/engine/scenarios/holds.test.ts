import { InputError, NotFoundError } from '@backstage/errors';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  approvalGate,
  boardStages,
  createTestEngine,
  linearPipeline,
  RITA,
  UMA,
} from '@promotions/testkit/engine';

describeAnyDatabase('a hold', databases => {
  it('blocks automatic promotion with its reason until it is lifted', async () => {
    const setup = await createTestEngine(databases, { automatic: ['dev'] });
    const { engine, id } = setup;
    const hold = await engine.setHold(
      id,
      { stage: 'dev', origin: 'app', reason: ' Load test. ' },
      RITA,
    );
    expect(hold).toMatchObject({ by: RITA.ref, reason: 'Load test.' });
    await setup.freight('1.0.0');
    await setup.settle();
    expect(await setup.promotions()).toEqual([]);
    expect((await boardStages(setup))[0].autoPromotion).toMatchObject({
      reason: 'hold',
      message: expect.stringContaining('Load test'),
    });
    await engine.liftHold(id, { stage: 'dev', origin: 'app' }, UMA);
    await setup.settle();
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it('is recorded in the timeline when a manual promotion sets or lifts it', async () => {
    const setup = await createTestEngine(databases, { automatic: ['dev'] });
    const { engine, id } = setup;
    const older = await setup.freight('1.0.0');
    await setup.finish('dev');
    const newer = await setup.freight('2.0.0');
    await setup.finish('dev');
    setup.clock.now = new Date(setup.clock.now.getTime() + 1000);
    await engine.createPromotion(id, { stage: 'dev', freight: older }, RITA);
    await setup.finish('dev');
    const { items } = await setup.store.listTimeline(id, { limit: 100 });
    expect(items.find(({ kind }) => kind === 'hold.set')).toMatchObject({
      actor: RITA.ref,
      stage: 'dev',
      message: expect.stringContaining('Automation was paused for app in dev'),
    });
    await engine.createPromotion(id, { stage: 'dev', freight: newer }, UMA);
    expect(await setup.timelineKinds()).toContain('hold.lifted');
  });

  it("survives another user's rollback and promotion, if it was set directly", async () => {
    const setup = await createTestEngine(databases, { automatic: ['dev'] });
    const { engine, id } = setup;
    const older = await setup.freight('1.0.0');
    await setup.finish('dev');
    await setup.freight('2.0.0');
    await setup.finish('dev');
    const key = { stage: 'dev', origin: 'app' };
    const hold = await engine.setHold(id, { ...key, reason: 'Audit.' }, RITA);
    const holds = async () => (await boardStages(setup))[0].holds;

    await engine.createPromotion(id, { stage: 'dev', freight: older }, UMA);
    await setup.finish('dev');
    expect(await holds()).toEqual([hold]);

    const fix = await setup.freight('2.0.1');
    await engine.createPromotion(id, { stage: 'dev', freight: fix }, UMA);
    await setup.finish('dev');
    expect(await holds()).toEqual([hold]);
  });

  it('is not set by a promotion of the newest version while a new pipeline is compared with others', async () => {
    const setup = await createTestEngine(databases, { automatic: ['dev'] });
    const { engine, store, id } = setup;
    await store.database.write(tx =>
      tx('pipelines')
        .update({ unchecked: JSON.stringify({ isNew: true }) })
        .increment('revision'),
    );
    const freight = await setup.freight('1.0.0');
    await setup.settle();
    expect(await setup.promotions()).toEqual([]);

    await engine.createPromotion(id, { stage: 'dev', freight }, RITA);

    expect((await store.readSnapshot(id))?.holds).toEqual([]);
  });

  it('is not set by a promotion to a manual-only stage', async () => {
    const pipeline = linearPipeline();
    pipeline.stages[0].promotion.manual = true;
    const setup = await createTestEngine(databases, {
      pipeline,
      automatic: ['dev'],
    });
    const freight = await setup.freight('1.0.0');
    await setup.engine.createPromotion(
      setup.id,
      { stage: 'dev', freight },
      RITA,
    );
    expect((await setup.store.readSnapshot(setup.id))?.holds).toEqual([]);
  });

  it.each([
    { stage: 'nowhere', origin: 'app' },
    { stage: 'dev', origin: 'nothing' },
  ])('is refused for an unknown stage or origin: %j', async request => {
    const setup = await createTestEngine(databases);
    await expect(setup.engine.setHold(setup.id, request, RITA)).rejects.toThrow(
      InputError,
    );
  });
});

describeAnyDatabase('clearing and rejecting', databases => {
  it('a withdrawn clearing no longer admits the freight', async () => {
    const setup = await createTestEngine(databases);
    const { engine, id } = setup;
    const freight = await setup.freight('1.0.0');
    const request = { stage: 'prod', freight };
    await engine.clearFreight(id, request, RITA);
    const verdict = async () =>
      (await engine.decisions(id, request, ADA)).items[0].verdict;
    expect(await verdict()).toBe('Eligible');
    await engine.withdrawClearing(id, request, RITA);
    expect(await verdict()).toBe('Blocked');
    await expect(engine.withdrawClearing(id, request, RITA)).rejects.toThrow(
      NotFoundError,
    );
    expect(await setup.timelineKinds()).toContain('freight.clearingWithdrawn');
  });

  it('clearing does not bypass gates', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ prod: [approvalGate('release')] }),
    });
    const { engine, id } = setup;
    const freight = await setup.freight('1.0.0');
    await engine.clearFreight(id, { stage: 'prod', freight }, RITA);
    const { items } = await engine.decisions(
      id,
      { stage: 'prod', freight },
      ADA,
    );
    expect(items[0].verdict).toBe('Waiting');
  });

  it('approving at a gate does not clear the freight', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ prod: [approvalGate('release')] }),
    });
    const { engine, id } = setup;
    const freight = await setup.freight('1.0.0');
    expect(
      await engine.approve(
        id,
        { stage: 'prod', freight, gate: 'release', decision: 'approve' },
        RITA,
      ),
    ).toMatchObject({ verdict: 'Blocked' });
  });

  it('lifting a rejection records the user and time, and restarts wait gates', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({
        dev: [{ kind: 'wait', name: 'slow', duration: 60_000 }],
      }),
    });
    const { engine, id, store } = setup;
    const freight = await setup.freight('1.0.0');
    await engine.rejectFreight(id, { freight, reason: 'CVE.' }, RITA);
    setup.advanceSeconds(120);
    await engine.liftRejection(id, { freight }, UMA);
    const at = setup.clock.now.toISOString();
    expect((await store.getFreight(id, freight))?.status).toMatchObject({
      rejections: [],
      liftedRejections: [{ by: UMA.ref, at }],
    });
    const { items } = await engine.decisions(
      id,
      { stage: 'dev', freight },
      ADA,
    );
    expect(items[0]).toMatchObject({
      verdict: 'Waiting',
      eligibleAt: new Date(Date.parse(at) + 60_000).toISOString(),
    });
  });
});
