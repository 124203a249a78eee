import { upgradeStoredData } from '../upgrade/upgradeStoredData';
import {
  CreatePromotionRequest,
  Environment,
  Promotion,
  StageDocument,
} from '@promotions/backstage-plugin-promotions-common';
import {
  describeEachDatabase,
  describeSqlite,
} from '@promotions/testkit/databases';
import {
  ADA,
  aFreeze,
  aPolicy,
  approvalGate,
  boardStages,
  createTestEngine,
  RITA,
  singleStagePipeline,
  TestEngineOptions,
  UMA,
} from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';
import { downTo } from '../../database/__testUtils__/migrations';
import { migrationsDirectory } from '../../database/migrations/migrate';
import { parseEnvironment } from '../administration/schemas';

type Stage = Omit<StageDocument, 'name'>;

const BUILD = '${{ freight.metadata.build }}';
const HOUR = 3600;
/** Closed for the first hour of the test's clock. */
const FROZEN = {
  freezes: [aFreeze('winter', { windows: [{ to: '2026-01-10T13:00:00Z' }] })],
};
const ROLLS_BACK = {
  policies: [
    aPolicy('careful', { autoRollback: true, rollbackGracePeriod: 0 }),
  ],
};
const ENVIRONMENTS = ['production', 'test'].map((name): Environment => ({
  ...(parseEnvironment({ name }) as { value: Environment }).value,
  id: `config:${name}`,
  source: 'configuration',
}));

const writing = (value: string, more: Stage = {}): Stage => ({
  environment: 'production',
  promotion: {
    steps: [{ id: 'write', uses: 'compose-output', with: { value } }],
  },
  ...more,
});

async function setUp(
  databases: Parameters<typeof createTestEngine>[0],
  stage: Stage,
  { origins, ...options }: TestEngineOptions & { origins?: string[] } = {},
) {
  const setup = await createTestEngine(databases, {
    pipeline: singleStagePipeline({ stage, origins }),
    environments: () => ENVIRONMENTS,
    ...options,
  });
  const { id, engine, store, access } = setup;
  const submit = (
    freight: string,
    more: Partial<CreatePromotionRequest> = {},
    actor = ADA,
  ) =>
    engine.createPromotion(
      id,
      { stage: 'dev', freight, request: true, ...more },
      actor,
    );
  const request = async (...args: Parameters<typeof submit>) =>
    (await submit(...args)).promotion!;
  const version = async (name: string, origin = 'app') => {
    setup.advanceSeconds(1);
    const artifacts = [
      { kind: 'generic' as const, name: origin, version: name },
    ];
    const body = { origin, artifacts, metadata: { build: '41' } };
    return (await engine.createFreight(id, body, ADA)).freight.id;
  };
  return {
    ...setup,
    submit,
    request,
    version,
    async release(name: string) {
      const promotion = await request(await version(name));
      await setup.finish('dev');
      return promotion;
    },
    async edit(edited: Stage) {
      const pipeline = singleStagePipeline({ stage: edited, origins });
      await store.savePipelineDocument(
        goodDocument({ pipeline }),
        access.now(),
      );
      await engine.reconcile(id);
    },
    setBuild: (freight: string, build: string) =>
      engine.updateFreight(id, freight, { metadata: { build } }, UMA),
    async endFreeze() {
      setup.advanceSeconds(HOUR);
      await engine.reconcile(id);
    },
    /** The phase, and the template and build that the step gets. */
    async stored({ id: promotionId }: Pick<Promotion, 'id'>) {
      const { promotion, plan } = (await store.getPromotion(promotionId))!;
      const row = await setup
        .knex('pinned_inputs')
        .where({ work_id: promotionId })
        .first();
      return {
        phase: promotion.phase,
        value: plan.stage.promotion.steps[0].with.value,
        build: row && JSON.parse(row.inputs).freight[0].metadata.build,
      };
    },
  };
}

describeEachDatabase('a request that waits in an environment', databases => {
  it('shows changed steps and inputs, and runs them once confirmed', async () => {
    const dev = await setUp(databases, writing(BUILD), FROZEN);
    const freight = await dev.version('1.0.0');
    const promotion = await dev.request(freight);
    await dev.setBuild(freight, '42');
    const viewed = (await dev.details(promotion)).planChange!;
    await dev.edit(writing(`new ${BUILD}`));
    await expect(dev.request(freight, { plan: viewed.plan })).rejects.toThrow(
      'has changed since you viewed it',
    );

    await dev.request(freight);
    const { planChange } = await dev.details(promotion);
    expect(planChange?.changes).toMatchObject([
      { path: 'steps.write.with.value' },
      { path: 'freight.metadata.build', before: '"41"', after: '"42"' },
    ]);
    expect((await boardStages(dev))[0].queue[0].request?.state).toBe(
      'outdated',
    );
    expect(await dev.timelineEntries('promotion.planChanged')).toHaveLength(1);

    await dev.request(freight, { plan: planChange!.plan });
    expect((await dev.details(promotion)).planChange).toBeUndefined();
    await dev.setBuild(freight, '666');
    await dev.endFreeze();
    expect((await dev.stored(promotion)).phase).toBe('Pending');

    await dev.setBuild(freight, '42');
    expect(await dev.stored(promotion)).toEqual({
      phase: 'Running',
      value: `new ${BUILD}`,
      build: '42',
    });
  });

  it('keeps its stored plan when other plans are pruned', async () => {
    const dev = await setUp(databases, writing(BUILD), FROZEN);
    const freight = await dev.version('1.0.0');
    const promotion = await dev.request(freight);
    await dev.request(await dev.version('2.0.0'));
    await dev.setBuild(freight, '42');
    expect((await dev.details(promotion)).planChange?.changes).toHaveLength(1);
  });

  it('from before the upgrade starts as it would have, unless it changes afterwards', async () => {
    const database = await databases.createEmpty();
    const dev = await setUp(database, writing(`old ${BUILD}`), FROZEN);
    const freight = await dev.version('1.0.0');
    const promotion = await dev.request(freight);
    await dev.edit(writing(`new ${BUILD}`));
    await downTo(dev.knex, '20261231000020_bound_plans.js');
    await dev.knex.migrate.latest({ directory: migrationsDirectory() });
    await upgradeStoredData(dev.access);

    await dev.edit(writing('6.6.6'));
    await dev.endFreeze();
    expect((await dev.stored(promotion)).phase).toBe('Pending');

    await dev.edit(writing(`new ${BUILD}`));
    expect(await dev.stored(promotion)).toMatchObject({
      phase: 'Running',
      value: `old ${BUILD}`,
    });
  });
});

describeSqlite('a changed plan in an environment', databases => {
  const SET = { ...FROZEN, origins: ['app', 'chart'] };
  const CHART_BUILD = '${{ freight.origins.chart.metadata.build }}';

  it('makes the user who confirms it the requester, whose approval does not count', async () => {
    const dev = await setUp(databases, writing('good'), {
      policies: [aPolicy('safe', { gates: [approvalGate('release')] })],
    });
    const freight = await dev.version('1.0.0');
    const promotion = await dev.request(freight);
    await dev.edit(writing('new'));
    const approval = { stage: 'dev', freight, gate: 'safe/release' };
    await dev.engine.approve(
      dev.id,
      { ...approval, decision: 'approve' },
      RITA,
    );
    const { plan } = (await dev.details(promotion)).planChange!;
    expect(await dev.request(freight, { plan }, RITA)).toMatchObject({
      phase: 'Pending',
      requestedBy: RITA.ref,
    });
    expect(await dev.timelineEntries('promotion.confirmed')).toMatchObject([
      { actor: RITA.ref, data: { previousRequester: ADA.ref } },
    ]);
  });

  it('stops a queued promotion, which does not block the next one', async () => {
    const dev = await setUp(databases, writing('good'));
    await dev.request(await dev.version('1.0.0'));
    const queued = await dev.request(await dev.version('2.0.0'));
    await dev.edit(writing('6.6.6'));
    await dev.finish('dev');
    expect((await dev.stored(queued)).phase).toBe('Pending');

    const seen = (await dev.snapshot()).current.map(({ freight }) => freight);
    const next = await dev.request(await dev.version('3.0.0'), { seen });
    expect(next.phase).toBe('Running');
  });

  it('stops a retry that waits', async () => {
    const dev = await setUp(databases, writing(BUILD), FROZEN);
    const freight = await dev.version('1.0.0');
    const aborted = await dev.request(freight);
    await dev.engine.abortPromotion(aborted.id, ADA);
    const retry = await dev.engine.retryPromotion(
      aborted.id,
      { request: true },
      ADA,
    );
    await dev.setBuild(freight, '666');
    await dev.endFreeze();
    expect((await dev.stored(retry.promotion!)).phase).toBe('Pending');
  });

  it('is not caused by the release of another origin', async () => {
    const stage = writing('${{ freight.generic.chart.version }}');
    const dev = await setUp(databases, stage, { origins: SET.origins });
    await dev.request(await dev.version('1.0.0', 'chart'));
    const queued = await dev.request(await dev.version('2.0.0'));
    await dev.finish('dev');
    expect((await dev.stored(queued)).phase).toBe('Running');
  });

  it('is caused by an edit of the current version of another origin', async () => {
    const dev = await setUp(databases, writing(CHART_BUILD), SET);
    const chart = await dev.version('1.0.0', 'chart');
    await dev.request(chart, { override: ['freeze/winter'], reason: 'Now.' });
    await dev.finish('dev');
    const promotion = await dev.request(await dev.version('2.0.0'));
    await dev.setBuild(chart, '666');
    await dev.endFreeze();
    expect((await dev.stored(promotion)).phase).toBe('Pending');
  });

  it('of the second member stops a set, and refuses its override', async () => {
    const dev = await setUp(databases, writing(CHART_BUILD), SET);
    const app = await dev.version('1.0.0');
    const chart = await dev.version('2.0.0', 'chart');
    const set = { with: [chart] };
    const viewed = await dev.submit(app, { ...set, dryRun: true });
    const promotion = await dev.request(app, set);
    await dev.setBuild(chart, '666');

    const { plan } = viewed.decision;
    const reviewed = { ...set, plan, reason: 'Hotfix.' };
    const gates = ['freeze/winter'];
    const conflict = 'The plan of 2.0.0 for dev has changed';
    await expect(
      dev.request(app, { ...reviewed, override: gates }),
    ).rejects.toThrow(conflict);
    const expiresAt = '2026-01-11T00:00:00Z';
    await expect(
      dev.engine.overrideGates(
        dev.id,
        { ...reviewed, stage: 'dev', freight: app, gates, expiresAt },
        RITA,
      ),
    ).rejects.toThrow(conflict);

    // Earlier clients send one digest. It is accepted, but confirms no set.
    const [ofApp] = plan!.split(',');
    await dev.request(app, { ...reviewed, plan: ofApp, override: gates });
    const { planChange } = await dev.details(promotion);
    expect(planChange?.changes).toMatchObject([{ after: '"666"' }]);
    const confirmed = await dev.request(app, { plan: planChange!.plan });
    expect(confirmed.phase).toBe('Running');
  });

  it("is what a policy's queued promotion runs", async () => {
    const origins = SET.origins;
    const dev = await setUp(databases, writing('old'), {
      origins,
      automatic: ['dev'],
    });
    await dev.version('1.0.0', 'chart');
    await dev.version('2.0.0');
    const [queued] = await dev.promotions();
    expect(queued.phase).toBe('Pending');
    await dev.edit(writing('new'));
    await dev.finish('dev');
    expect(await dev.stored(queued)).toMatchObject({
      phase: 'Running',
      value: 'new',
    });
  });

  it('cannot be confirmed if the stage has moved into the environment', async () => {
    const outside = writing('good', { environment: undefined });
    const dev = await setUp(databases, outside, FROZEN);
    const freight = await dev.version('1.0.0');
    const promotion = await dev.request(freight);
    await dev.edit(writing('good'));
    const { plan } = (await dev.submit(freight, { dryRun: true })).decision;
    await dev.request(freight, { plan });
    await dev.endFreeze();
    expect(await dev.details(promotion)).toMatchObject({
      phase: 'Pending',
      message: expect.stringContaining('has moved to another environment'),
    });
  });
});

describeEachDatabase('an automatic rollback in an environment', databases => {
  type Dev = Awaited<ReturnType<typeof setUp>>;
  const WATCHED = { healthy: ['Up'] };
  const releaseTwice = async (stage: Stage) => {
    const dev = await setUp(databases, stage, ROLLS_BACK);
    const first = await dev.release('1.0.0');
    await dev.release('2.0.0');
    return { ...dev, first };
  };

  it('runs the steps and inputs that released the version', async () => {
    const dev = await releaseTwice(writing(BUILD));
    await dev.setBuild(dev.first.freight[0], '666');
    await dev.edit(writing('6.6.6', WATCHED));
    await dev.reportCondition('Up', 'False');
    const [rollback] = await dev.promotions();
    expect(rollback.rollback?.planOf).toBe(dev.first.id);
    expect(await dev.stored(rollback)).toEqual({
      phase: 'Running',
      value: BUILD,
      build: '41',
    });
  });

  it('needs no pinned inputs if the steps read nothing editable', async () => {
    const dev = await releaseTwice(writing('${{ freight.version }}'));
    await dev.knex('pinned_inputs').delete();
    await dev.edit(writing('6.6.6', WATCHED));
    await dev.reportCondition('Up', 'False');
    expect(await dev.stored((await dev.promotions())[0])).toMatchObject({
      phase: 'Running',
      value: '${{ freight.version }}',
    });
  });

  it.each<[string, Stage, ((dev: Dev) => Promise<unknown>)?]>([
    ['another environment', { environment: 'test' }, undefined],
    ['other targets', { targets: [{ name: 'eu' }] }, undefined],
    [
      'values that were not stored',
      {},
      dev => dev.knex('pinned_inputs').delete(),
    ],
    [
      'is not stored',
      {},
      dev => dev.knex('promotions').update({ stage: 'renamed' }),
    ],
  ])('is left to a person: %s', async (cause, edit, forget) => {
    const dev = await releaseTwice(writing(BUILD));
    await forget?.(dev);
    await dev.edit(writing(BUILD, { ...WATCHED, ...edit }));
    if (edit.targets) {
      await dev.reportDeployment('eu', '2.0.0', 'Succeeded');
    }
    await dev.reportCondition('Up', 'False');
    expect(await dev.promotions()).toHaveLength(2);
    expect(await dev.timelineEntries('rollback.refused')).toMatchObject([
      { message: expect.stringContaining(cause) },
    ]);
  });
});
