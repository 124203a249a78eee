import {
  CreatePromotionResponse,
  PromotionRefusedError,
} from '@promotions/backstage-plugin-promotions-common';
import {
  describeAnyDatabase,
  describeEachDatabase,
  describePostgres,
} from '@promotions/testkit/databases';
import {
  ADA,
  CLUSTER,
  createTestEngine,
  linearPipeline,
  RITA,
  TestEngine,
} from '@promotions/testkit/engine';
import { Actor } from '../callers';

const ALLOWED = {
  promote: true,
  abort: true,
  clear: true,
  hold: true,
  reject: true,
  approve: true,
  override: true,
  reportCondition: true,
};

async function promotionsOf(setup: TestEngine, stage?: string) {
  return setup.promotions(stage);
}

describeEachDatabase('the engine', databases => {
  it('moves freight through the stages: promoted, deployed, verified, available downstream', async () => {
    const setup = await createTestEngine(databases);
    const { engine, id } = setup;
    const freight = await setup.freight('1.0.0');

    await expect(
      engine.createPromotion(id, { stage: 'staging', freight }, ADA),
    ).rejects.toThrow(PromotionRefusedError);

    const first = await engine.createPromotion(
      id,
      { stage: 'dev', freight },
      ADA,
    );
    expect(first.outcome).toBe('created');
    expect(first.promotion).toMatchObject({
      phase: 'Running',
      requestedBy: ADA.ref,
    });
    await setup.finish('dev');
    const refused = await engine
      .createPromotion(id, { stage: 'staging', freight }, ADA)
      .catch(error => error);
    expect(refused.decision).toMatchObject({
      verdict: 'Blocked',
      requirements: expect.arrayContaining([
        expect.objectContaining({ id: 'upstream', status: 'Unmet' }),
      ]),
    });

    expect((await setup.event('e1', 'dev', '1.0.0')).status).toBe(202);
    const second = await engine.createPromotion(
      id,
      { stage: 'staging', freight },
      ADA,
    );
    expect(second.outcome).toBe('created');

    const timeline = await setup.store.listTimeline(id, { limit: 50 });
    expect(timeline.items.map(entry => entry.kind).reverse()).toEqual(
      expect.arrayContaining([
        'freight.created',
        'promotion.created',
        'promotion.started',
        'promotion.succeeded',
        'target.reported',
        'stage.verified',
      ]),
    );
  });

  it('creates one promotion per idempotency key, and refuses its reuse for other freight', async () => {
    const setup = await createTestEngine(databases);
    const f1 = await setup.freight('1.0.0');
    const f2 = await setup.freight('2.0.0');
    const promote = (freight: string) =>
      setup.engine.createPromotion(
        setup.id,
        { stage: 'dev', freight },
        ADA,
        'key-1',
      );
    const first = await promote(f1);
    await setup.finish('dev', 'Failed');
    const again = await promote(f1);
    expect(again.promotion?.id).toBe(first.promotion?.id);
    await expect(promote(f2)).rejects.toThrow('idempotency key');
    expect(await promotionsOf(setup)).toHaveLength(1);
  });

  it('creates freight once, and refuses a duplicate alias', async () => {
    const setup = await createTestEngine(databases);
    const request = {
      artifacts: [{ kind: 'generic' as const, name: 'app', version: '1.0.0' }],
    };
    const first = await setup.engine.createFreight(setup.id, request, ADA);
    const second = await setup.engine.createFreight(setup.id, request, RITA);
    expect(first.created).toBe(true);
    expect(second).toEqual({ freight: first.freight, created: false });
    await expect(
      setup.engine.createFreight(
        setup.id,
        {
          alias: first.freight.alias,
          artifacts: [{ ...request.artifacts[0], version: '2.0.0' }],
        },
        ADA,
      ),
    ).rejects.toThrow('already used');
  });

  it('writes nothing when a pass finds nothing to do', async () => {
    const setup = await createTestEngine(databases, { automatic: ['dev'] });
    await setup.freight('1.0.0');
    const before = await setup.store.readSnapshot(setup.id);
    await setup.engine.reconcile(setup.id);
    await setup.engine.reconcile(setup.id);
    expect((await setup.store.readSnapshot(setup.id))?.revision).toBe(
      before?.revision,
    );
  });
});

describeAnyDatabase('the engine', databases => {
  it('promotes automatically under a policy as soon as the upstream is verified', async () => {
    const setup = await createTestEngine(databases, {
      automatic: ['dev', 'staging'],
    });
    const freight = await setup.freight('1.0.0');
    expect(await promotionsOf(setup)).toEqual([
      expect.objectContaining({
        stage: 'dev',
        phase: 'Running',
        requestedBy: 'policy:ours',
      }),
    ]);
    await setup.finish('dev');
    await setup.event('e1', 'dev', '1.0.0');
    expect(await promotionsOf(setup, 'staging')).toEqual([
      expect.objectContaining({ phase: 'Running', freight: [freight] }),
    ]);
    expect(await promotionsOf(setup, 'prod')).toEqual([]);
  });

  it('returns the existing promotion for a repeated request', async () => {
    const setup = await createTestEngine(databases);
    const freight = await setup.freight('1.0.0');
    const promote = (actor: Actor) =>
      setup.engine.createPromotion(setup.id, { stage: 'dev', freight }, actor);
    const first = await promote(ADA);
    const second = await promote(RITA);
    expect(second.outcome).toBe('existing');
    expect(second.promotion?.id).toBe(first.promotion?.id);
    expect(await promotionsOf(setup)).toHaveLength(1);
  });

  it('returns the decision and creates nothing on a dry run', async () => {
    const setup = await createTestEngine(databases);
    const freight = await setup.freight('1.0.0');
    const eligible = await setup.engine.createPromotion(
      setup.id,
      { stage: 'dev', freight, dryRun: true },
      ADA,
    );
    expect(eligible).toMatchObject({
      outcome: 'dryRun',
      decision: { verdict: 'Eligible' },
      steps: [{ id: 'notice', uses: 'compose-output' }],
    });
    const blocked = await setup.engine.createPromotion(
      setup.id,
      { stage: 'prod', freight, dryRun: true },
      ADA,
    );
    expect(blocked.decision.verdict).toBe('Blocked');
    expect(await promotionsOf(setup)).toEqual([]);
  });

  it('runs one promotion per stage and starts the next when it ends', async () => {
    const setup = await createTestEngine(databases);
    const f1 = await setup.freight('1.0.0');
    const f2 = await setup.freight('2.0.0');
    const { engine, id } = setup;
    await engine.createPromotion(id, { stage: 'dev', freight: f1 }, ADA);
    const queued = await engine.createPromotion(
      id,
      { stage: 'dev', freight: f2 },
      ADA,
    );
    expect(queued.promotion).toMatchObject({
      phase: 'Pending',
      message: expect.stringContaining('Waiting for the previous promotion'),
    });
    await setup.finish('dev');
    expect(
      (await setup.store.getPromotion(queued.promotion!.id))?.promotion.phase,
    ).toBe('Running');
  });

  it('blocks rejected freight until the rejection is lifted', async () => {
    const setup = await createTestEngine(databases);
    const f1 = await setup.freight('1.0.0');
    const f2 = await setup.freight('2.0.0');
    const { engine, id } = setup;
    await engine.createPromotion(id, { stage: 'dev', freight: f1 }, ADA);
    const queued = await engine.createPromotion(
      id,
      { stage: 'dev', freight: f2 },
      ADA,
    );
    await engine.rejectFreight(id, { freight: f2, reason: 'CVE.' }, RITA);
    await setup.finish('dev');
    const waiting = await setup.store.getPromotion(queued.promotion!.id);
    expect(waiting?.promotion).toMatchObject({
      phase: 'Pending',
      message: expect.stringContaining('CVE'),
    });
    await engine.liftRejection(id, { freight: f2 }, RITA);
    await engine.reconcile(id);
    expect(
      (await setup.store.getPromotion(queued.promotion!.id))?.promotion.phase,
    ).toBe('Running');
  });

  it('lets cleared freight skip its upstreams', async () => {
    const setup = await createTestEngine(databases);
    const freight = await setup.freight('1.0.0');
    const { engine, id } = setup;
    await engine.clearFreight(id, { stage: 'prod', freight }, RITA);
    const response = await engine.createPromotion(
      id,
      { stage: 'prod', freight },
      ADA,
    );
    expect(response.outcome).toBe('created');
  });

  it('lets cleared freight pass a control-flow stage, which accepts no promotions', async () => {
    const document = linearPipeline();
    document.stages[1].targets = [];
    document.stages[1].promotion.steps = [];
    const setup = await createTestEngine(databases, { pipeline: document });
    const { engine, id } = setup;
    const freight = await setup.freight('1.0.0');
    await expect(
      engine.createPromotion(id, { stage: 'staging', freight }, ADA),
    ).rejects.toThrow('control-flow stage');
    await engine.clearFreight(id, { stage: 'staging', freight }, RITA);
    await engine.reconcile(id);
    const { freight: stored } = (await setup.store.readSnapshot(id))!;
    expect(stored[0].status.verifiedIn).toHaveProperty('staging');
  });

  it('counts earlier time in the stage as soak time once freight is verified', async () => {
    const document = linearPipeline();
    document.stages[1].freight[0].sources.requiredSoakTime = 3_600_000;
    const setup = await createTestEngine(databases, {
      pipeline: document,
      automatic: ['staging'],
    });
    const { engine, id, store, clock } = setup;
    const enterDev = async (freight: string) => {
      await engine.createPromotion(id, { stage: 'dev', freight }, ADA);
      await setup.finish('dev');
    };
    const first = await setup.freight('1.0.0');
    const second = await setup.freight('1.1.0');
    await enterDev(first);
    clock.now = new Date(clock.now.getTime() + 2 * 3_600_000);
    await enterDev(second);
    clock.now = new Date(clock.now.getTime() + 1000);
    await enterDev(first);
    await setup.event('e1', 'dev', '1.0.0');
    // Like the queue, run a pass only when one is due.
    for (let passes = 0; passes < 5; passes++) {
      for (const due of await store.duePipelines(clock.now, 10)) {
        await engine.reconcile(due);
      }
    }
    expect(await promotionsOf(setup, 'staging')).toMatchObject([
      { freight: [first], trigger: 'policy' },
    ]);
    expect(await store.duePipelines(clock.now, 10)).toEqual([]);
  });

  it('refuses promotions in an archived pipeline', async () => {
    const setup = await createTestEngine(databases);
    const { engine, id, store, clock } = setup;
    const freight = await setup.freight('1.0.0');
    const { entityRef } = (await store.getPipeline(id))!;
    await store.archivePipelines(entityRef, [], clock.now);
    await expect(
      engine.createPromotion(id, { stage: 'dev', freight }, ADA),
    ).rejects.toThrow('archived');
    expect(await promotionsOf(setup)).toEqual([]);
  });

  it("sets a hold when a user promotes freight other than the policy's candidate", async () => {
    const setup = await createTestEngine(databases, { automatic: ['dev'] });
    const { engine, id } = setup;
    const f1 = await setup.freight('1.0.0');
    await setup.finish('dev');
    await setup.freight('2.0.0');
    await setup.finish('dev');
    setup.clock.now = new Date(setup.clock.now.getTime() + 1000);
    await engine.createPromotion(id, { stage: 'dev', freight: f1 }, ADA);
    await setup.finish('dev');
    const f3 = await setup.freight('3.0.0');
    expect((await setup.store.readSnapshot(id))?.holds).toEqual([
      expect.objectContaining({ stage: 'dev', origin: 'app', by: ADA.ref }),
    ]);
    expect(
      (await promotionsOf(setup)).filter(p => p.freight.includes(f3)),
    ).toEqual([]);

    await engine.createPromotion(id, { stage: 'dev', freight: f3 }, ADA);
    expect((await setup.store.readSnapshot(id))?.holds).toEqual([]);
  });

  it('does not retry a failed promotion automatically', async () => {
    const setup = await createTestEngine(databases, { automatic: ['dev'] });
    await setup.freight('1.0.0');
    await setup.finish('dev', 'Failed');
    await setup.engine.reconcile(setup.id);
    expect(await promotionsOf(setup)).toEqual([
      expect.objectContaining({ phase: 'Failed' }),
    ]);
  });

  it('aborts a pending promotion immediately, and signals the worker of a running one', async () => {
    const setup = await createTestEngine(databases);
    const f1 = await setup.freight('1.0.0');
    const f2 = await setup.freight('2.0.0');
    const { engine, id } = setup;
    const running = await engine.createPromotion(
      id,
      { stage: 'dev', freight: f1 },
      ADA,
    );
    const pending = await engine.createPromotion(
      id,
      { stage: 'dev', freight: f2 },
      ADA,
    );
    expect(
      await engine.abortPromotion(pending.promotion!.id, RITA),
    ).toMatchObject({ phase: 'Aborted', abortRequestedBy: RITA.ref });
    expect(
      await engine.abortPromotion(running.promotion!.id, RITA),
    ).toMatchObject({ phase: 'Running', abortRequestedBy: RITA.ref });
    await expect(
      engine.abortPromotion(pending.promotion!.id, RITA),
    ).rejects.toThrow('already ended');
  });

  it('ignores a duplicate event', async () => {
    const setup = await createTestEngine(databases);
    const freight = await setup.freight('1.0.0');
    await setup.engine.createPromotion(
      setup.id,
      { stage: 'dev', freight },
      ADA,
    );
    await setup.finish('dev');
    await setup.event('e1', 'dev', '1.0.0', 'Failed');
    await setup.event('e2', 'dev', '1.0.0', 'Succeeded');
    const before = await setup.store.readSnapshot(setup.id);
    const repeated = await setup.event('e1', 'dev', '1.0.0', 'Failed');
    expect(repeated).toMatchObject({
      status: 202,
      message: expect.stringContaining('already'),
    });
    expect(await setup.store.readSnapshot(setup.id)).toEqual(before);
  });

  it('rejects an invalid event without storing it', async () => {
    const setup = await createTestEngine(databases);
    expect((await setup.event('e1', 'nowhere', '1.0.0')).status).toBe(422);
    expect(
      await setup.store.findDuplicateEvents([{ sender: 'cluster', id: 'e1' }]),
    ).toEqual([false]);
  });

  it('creates freight for an unknown version that the first stage reports', async () => {
    const setup = await createTestEngine(databases, {
      automatic: ['dev', 'staging'],
    });
    await setup.event('e1', 'dev', '7.0.0');
    const snapshot = await setup.store.readSnapshot(setup.id);
    expect(snapshot?.freight).toEqual([
      expect.objectContaining({ createdBy: 'sender:cluster' }),
    ]);
    expect(await promotionsOf(setup)).toEqual([
      expect.objectContaining({ stage: 'staging', phase: 'Running' }),
    ]);
  });

  it('records a version that was not promoted, and does not promote it', async () => {
    const setup = await createTestEngine(databases, {
      automatic: ['dev', 'staging'],
    });
    await setup.event('e1', 'prod', '9.9.9');
    const snapshot = await setup.store.readSnapshot(setup.id);
    expect(snapshot?.targets).toEqual([
      expect.objectContaining({ stage: 'prod', drift: true }),
    ]);
    expect(snapshot?.conditions).toContainEqual(
      expect.objectContaining({ type: 'Drifted', reason: 'NothingPromoted' }),
    );
    expect(await promotionsOf(setup)).toEqual([]);
  });

  it("shows each stage's verdict and automatic promotion on the board", async () => {
    const setup = await createTestEngine(databases, { automatic: ['dev'] });
    await setup.freight('1.0.0');
    const board = await setup.engine.board(
      setup.id,
      { freightLimit: 20 },
      {
        stage: () => ALLOWED,
        createFreight: true,
        reject: true,
        refresh: true,
      },
      ADA,
    );
    expect(board.stages.map(s => [s.name, s.suggestion?.verdict])).toEqual([
      ['dev', expect.any(String)],
      ['staging', 'Blocked'],
      ['prod', 'Blocked'],
    ]);
    expect(board.stages[0].autoPromotion).toMatchObject({
      enabled: true,
      policy: 'ours',
      reason: 'inFlight',
    });
    expect(board.freightTotal).toBe(1);
  });
});

describePostgres('two replicas', databases => {
  it('create one promotion for concurrent requests for the same freight', async () => {
    const setup = await createTestEngine(databases);
    const freight = await setup.freight('1.0.0');
    const promote = (actor: Actor): Promise<CreatePromotionResponse> =>
      setup.engine.createPromotion(setup.id, { stage: 'dev', freight }, actor);
    const responses = await Promise.all(
      [ADA, RITA, ADA, RITA, ADA, RITA].map(promote),
    );
    expect(new Set(responses.map(a => a.promotion?.id)).size).toBe(1);
    expect(responses.filter(a => a.outcome === 'created')).toHaveLength(1);
    expect(await promotionsOf(setup)).toHaveLength(1);
  });

  it('lose no concurrent events', async () => {
    const setup = await createTestEngine(databases);
    const outcomes = await Promise.all(
      Array.from({ length: 20 }, (_, n) =>
        setup.reports.accept(
          {
            id: `e${n % 10}`,
            at: new Date(
              setup.clock.now.getTime() + (n % 10) * 1000,
            ).toISOString(),
            pipeline: setup.id,
            stage: 'prod',
            target: 'prod',
            revision: `9.9.${n % 10}`,
            phase: 'Succeeded',
          },
          CLUSTER,
        ),
      ),
    );
    expect(outcomes.every(o => o.status === 202)).toBe(true);
    expect((await setup.store.readSnapshot(setup.id))?.events).toHaveLength(10);
    await setup.settle();
    expect((await setup.store.readSnapshot(setup.id))?.targets).toEqual([
      expect.objectContaining({ revision: '9.9.9' }),
    ]);
  });
});
