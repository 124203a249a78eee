import { upgradeStoredData } from '../upgrade/upgradeStoredData';
import { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { createMockOutbound } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { startBackend } from '@promotions/testkit/backend';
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
import { RevisionConflictError } from '../../database/Store';

type Stage = Omit<StageDocument, 'name'>;

const GATES: Stage['gates'] = [{ name: 'release', approval: { count: 2 } }];
const MANDATORY = {
  policies: [aPolicy('safe', { gates: [approvalGate('release')] })],
};
const CHANGED = [
  {
    path: 'steps.write.with.value',
    label: expect.stringMatching(/^Step write \(.+\): value$/),
    before: '"good"',
    after: '"6.6.6"',
  },
];

const write = (value: string) => ({
  id: 'write',
  uses: 'compose-output',
  with: { value },
});
const writing = (value: string, gates = GATES): Stage => ({
  gates,
  promotion: { steps: [write(value)] },
});

async function setUp(
  databases: Parameters<typeof createTestEngine>[0],
  stage = writing('good'),
  options: TestEngineOptions = {},
) {
  const setup = await createTestEngine(databases, {
    pipeline: singleStagePipeline({ stage }),
    ...options,
  });
  const { id, engine, store, access } = setup;
  const about = { stage: 'dev', freight: await setup.freight('1.0.0') };
  const decision = async () =>
    (await engine.decisions(id, about, ADA)).items[0];
  return {
    ...setup,
    about,
    decision,
    requirement: async (gate = 'release') =>
      (await decision()).requirements.find(item => item.id === gate)!,
    async edit(edited: Stage) {
      const pipeline = singleStagePipeline({ stage: edited });
      await store.savePipelineDocument(
        goodDocument({ pipeline }),
        access.now(),
      );
      await engine.reconcile(id);
    },
    approve: (actor = RITA, request = {}) =>
      engine.approve(
        id,
        { ...about, gate: 'release', decision: 'approve', ...request },
        actor,
      ),
    override: (gate: string, plan?: string) =>
      engine.overrideGates(
        id,
        {
          ...about,
          gates: [gate],
          plan,
          reason: 'Hotfix.',
          expiresAt: '2026-01-11T00:00:00Z',
        },
        RITA,
      ),
    request: async () =>
      (await engine.createPromotion(id, { ...about, request: true }, ADA))
        .promotion!,
  };
}

describeEachDatabase('an approval', databases => {
  it('is stale while the plan differs, and shows what changed', async () => {
    const dev = await setUp(databases);
    await dev.approve(RITA);
    await dev.approve(UMA);
    await dev.edit(writing('6.6.6'));
    const stale = { stale: true, changes: CHANGED };
    expect(await dev.requirement()).toMatchObject({
      status: 'Waiting',
      approval: { approvals: [], ignored: [stale, stale] },
    });
    expect(await dev.knex('plan_parts').select('digest')).toHaveLength(2);

    await dev.edit(writing('good'));
    expect((await dev.decision()).verdict).toBe('Eligible');

    await dev.edit(writing('new'));
    await dev.approve(RITA);
    await dev.approve(UMA);
    expect((await dev.decision()).verdict).toBe('Eligible');
  });

  it('at a mandatory gate starts the request with the new plan', async () => {
    const dev = await setUp(databases, writing('good', []), MANDATORY);
    const { id } = await dev.request();
    await dev.edit({
      promotion: { steps: [{ ...write('first'), id: 'first' }, write('new')] },
    });
    const { steps } = await dev.details({ id });
    expect(steps.map(step => step.id)).toEqual(['first', 'write']);

    await dev.approve(RITA, { gate: 'safe/release' });
    expect(await dev.store.getPromotion(id)).toMatchObject({
      promotion: { phase: 'Running' },
      plan: { stage: { promotion: { steps: [{}, write('new')] } } },
      steps: [{ id: 'first' }, { id: 'write' }],
    });
  });

  it('drops unreferenced stored plans', async () => {
    const dev = await setUp(databases);
    for (const value of ['a', 'b', 'c']) {
      await dev.edit(writing(value));
      await dev.approve();
    }
    expect(await dev.knex('plan_parts').select('digest')).toHaveLength(2);
  });

  it('from before the upgrade is bound to the plan at the upgrade', async () => {
    const dev = await setUp(await databases.createEmpty(), writing('good'), {
      freezes: [aFreeze('winter')],
    });
    await dev.approve(RITA);
    await dev.approve(UMA);
    await dev.override('freeze/winter');
    await downTo(dev.knex, '20261228000001_plans.js');
    await dev.knex.migrate.latest({ directory: migrationsDirectory() });

    await upgradeStoredData(dev.access);
    expect((await dev.decision()).verdict).toBe('Eligible');
    await dev.edit(writing('6.6.6'));
    expect((await dev.requirement()).approval?.ignored).toMatchObject([
      { changes: CHANGED },
      { changes: CHANGED },
    ]);
    expect((await dev.requirement('freeze/winter')).status).not.toBe(
      'Overridden',
    );
  });
});

describeSqlite('binding approvals at startup', databases => {
  it.each([
    ['an error', new Error('Disk full'), 1],
    ['endless conflicts', new RevisionConflictError(), 5],
  ])(
    'fails after %s, and continues at the next start',
    async (_name, error, attempts) => {
      const dev = await setUp(databases);
      await dev.approve();
      await dev.knex('approvals').update({ plan: null });
      const save = jest
        .spyOn(dev.store, 'applyChanges')
        .mockRejectedValue(error);

      await expect(upgradeStoredData(dev.access)).rejects.toThrow(
        'failed to bind the approvals to their plans',
      );
      expect(save).toHaveBeenCalledTimes(attempts);

      save.mockRestore();
      await upgradeStoredData(dev.access);
      expect(await dev.knex('approvals').pluck('plan')).toEqual([
        expect.any(String),
      ]);
    },
  );
});

describeSqlite('a changed plan', databases => {
  it('keeps a rejection', async () => {
    const dev = await setUp(databases);
    await dev.approve(RITA, { decision: 'reject' });
    await dev.edit(writing('6.6.6'));
    expect((await dev.requirement()).status).toBe('Unmet');
  });

  it('needs a new approval for a rollback', async () => {
    const gates = [{ name: 'release', approval: {} }];
    const dev = await setUp(databases, writing('good', gates));
    for (const freight of [dev.about.freight, await dev.freight('2.0.0')]) {
      await dev.approve(RITA, { freight });
      await dev.engine.createPromotion(dev.id, { stage: 'dev', freight }, ADA);
      await dev.finish('dev');
    }
    expect((await dev.decision()).verdict).toBe('Eligible');
    await dev.edit(writing('6.6.6', gates));
    expect((await dev.decision()).verdict).toBe('Waiting');
  });

  it('is reported by section if it is too large to store', async () => {
    const padding = 'x'.repeat(70_000);
    const dev = await setUp(databases, writing(`${padding}good`));
    await dev.approve();
    await dev.edit(writing(`${padding}6.6.6`));
    expect((await dev.requirement()).approval?.ignored).toMatchObject([
      {
        changes: [{ path: 'steps', after: expect.stringMatching(/too large/) }],
      },
    ]);
  });

  it('is detected if it is made during an upgrade', async () => {
    const { database, knex } = await databases.create();
    const start = async (value: string) => {
      const shop = JSON.stringify({
        apiVersion: 'promotions/v1alpha1',
        kind: 'Pipeline',
        metadata: { name: 'shop' },
        spec: { stages: [{ name: 'dev', ...writing(value) }] },
      });
      const backend = await startBackend({ database, documents: { shop } });
      return { ...backend, id: (await backend.pipeline()).id };
    };
    const about = { stage: 'dev', freight: 'spring' };
    const old = await start('good');
    await old.client.createFreight(old.id, {
      alias: 'spring',
      artifacts: [{ kind: 'generic', name: 'app', version: '1.0.0' }],
    });
    await old.as('ben').approve(old.id, {
      ...about,
      gate: 'release',
      decision: 'approve',
    });
    await old.stop();
    await knex('approvals').update({ plan: null });
    await knex('data_upgrades').delete();

    const upgraded = await start('6.6.6');
    const { items } = await upgraded.client
      .getDecisions(old.id, about)
      .finally(upgraded.stop);
    expect(items[0].requirements.at(-1)?.approval?.ignored).toMatchObject([
      { changes: CHANGED },
    ]);
  });

  it('notifies the approvers again, and returns to their inbox', async () => {
    const dev = await setUp(databases);
    const notifications = () =>
      dev.knex('outbox').where({ kind: 'notification' }).select('id');
    const inbox = () => dev.engine.inboxOf(dev.id, ['dev'], RITA);
    await dev.request();
    await dev.approve(RITA);
    expect(await notifications()).toHaveLength(1);
    expect(await inbox()).toEqual([]);

    await dev.edit(writing('6.6.6'));
    expect(await notifications()).toHaveLength(2);
    const { plan } = await dev.decision();
    expect(await inbox()).toMatchObject([{ decision: { plan } }]);
  });

  it('refuses an approval of the plan that was viewed before', async () => {
    const dev = await setUp(databases);
    const [{ suggestion }] = await boardStages(dev);
    await dev.approve(RITA, { plan: suggestion!.plan });
    await dev.edit(writing('6.6.6'));
    await expect(dev.approve(UMA, { plan: suggestion!.plan })).rejects.toThrow(
      'The plan of 1.0.0 for dev has changed since you viewed it.',
    );
  });

  it('ends an override, and shows what changed', async () => {
    const dev = await setUp(databases);
    await dev.override('release');
    await dev.edit(writing('6.6.6'));
    expect(await dev.requirement()).toMatchObject({
      status: 'Waiting',
      staleOverrides: [{ by: RITA.ref, changes: CHANGED }],
    });
    expect((await boardStages(dev))[0].overrides).toEqual([]);

    await dev.override('release');
    expect((await dev.decision()).verdict).toBe('Eligible');
  });

  it('names an overridden freeze by its title in the timeline', async () => {
    const dev = await setUp(databases, writing('good', []), {
      freezes: [aFreeze('winter', { title: 'Winter break' })],
    });
    const [{ id }] = await dev.override('freeze/winter');
    await dev.engine.revokeOverride(dev.id, id, RITA);
    const { items } = await dev.store.listTimeline(dev.id, { limit: 10 });
    expect(items.map(({ message }) => message)).toEqual(
      expect.arrayContaining([
        expect.stringContaining('Overrode the freeze "Winter break" for'),
        expect.stringContaining('override of the freeze "Winter break" for'),
      ]),
    );
  });

  it('refuses an override of the plan that was viewed before', async () => {
    const dev = await setUp(databases, writing('good', []), {
      freezes: [aFreeze('winter')],
    });
    const gate = 'freeze/winter';
    const promote = (request: object) =>
      dev.engine.createPromotion(
        dev.id,
        { ...dev.about, reason: 'Hotfix.', ...request },
        RITA,
      );
    const { plan } = await dev.decision();
    expect((await promote({ dryRun: true })).decision.plan).toBe(plan);
    await dev.edit(writing('6.6.6', []));

    const conflict = { name: 'ConflictError' };
    await expect(dev.override(gate, plan)).rejects.toMatchObject(conflict);
    await expect(promote({ override: [gate], plan })).rejects.toMatchObject(
      conflict,
    );
    await dev.override(gate, (await dev.decision()).plan);
    expect((await dev.decision()).verdict).toBe('Eligible');
  });

  it("needs confirmation if only the document's gates cover it", async () => {
    const dev = await setUp(databases);
    const promotion = await dev.request();
    expect((await boardStages(dev))[0].queue[0].request?.state).toBe(
      'needsApproval',
    );
    await dev.edit(writing('6.6.6'));
    expect((await boardStages(dev))[0].queue[0].request?.state).toBe(
      'outdated',
    );
    await dev.approve(RITA);
    await dev.approve(UMA);
    expect(await dev.details(promotion)).toMatchObject({
      phase: 'Pending',
      message: expect.stringContaining('The plan of dev has changed'),
      planChange: { changes: CHANGED },
    });

    const { plan } = await dev.decision();
    await dev.engine.createPromotion(dev.id, { ...dev.about, plan }, ADA);
    expect((await dev.details(promotion)).phase).toBe('Running');
  });

  it('does not affect a request from before the upgrade', async () => {
    const dev = await setUp(databases);
    const { id } = await dev.request();
    await dev.knex('promotions').update({ plan_digest: null });
    await dev.edit(writing('6.6.6', [{ name: 'release', approval: {} }]));
    await dev.approve();
    expect(await dev.store.getPromotion(id)).toMatchObject({
      promotion: { phase: 'Running' },
      plan: { stage: { promotion: { steps: [write('good')] } } },
    });
  });

  it('does not affect a request whose approval gate was removed', async () => {
    const dev = await setUp(databases);
    const { id } = await dev.request();
    await dev.edit(writing('6.6.6', []));
    expect(await dev.store.getPromotion(id)).toMatchObject({
      promotion: { phase: 'Running' },
      plan: { stage: { promotion: { steps: [write('good')] } } },
    });
  });
});

describeEachDatabase('a promotion waiting at an approval step', databases => {
  const ask = { id: 'ask', uses: 'wait-for-approval' };
  const withApprovalStep = (value: string): Stage => ({
    promotion: {
      steps: [
        ask,
        { id: 'set', uses: 'set-metadata', with: { set: { own: 'step' } } },
        write(value),
      ],
    },
  });
  const READS = '${{ freight.alias }} ${{ freight.metadata }}';

  it('uses the grants of the current entity', async () => {
    const outboundFor = jest.fn((_entity: object) => createMockOutbound());
    const stage = withApprovalStep('${{ entity.metadata.name }}');
    const dev = await setUp(databases, stage, { worker: { outboundFor } });
    try {
      const promotion = await dev.request();
      await dev.waitForMessage(promotion, /Waiting for \d+ (more )?approval/);
      const entity = { kind: 'Component', metadata: { name: 'other' } };
      const pipeline = singleStagePipeline({ stage });
      await dev.store.savePipelineDocument(
        goodDocument({ pipeline, entity }),
        new Date(),
      );
      await dev.approve(RITA, { gate: 'step:ask' });
      const { steps } = await dev.waitForEnd(promotion);
      expect(steps[2].output).toEqual({ value: 'podinfo' });
      expect(outboundFor.mock.lastCall?.[0]).toEqual(entity);
    } finally {
      await dev.stop();
    }
  });

  it('shows and uses the inputs from its start, plus its own changes', async () => {
    const dev = await setUp(databases, withApprovalStep(READS), { worker: {} });
    const { engine, id, about } = dev;
    try {
      await engine.updateFreight(id, about.freight, { alias: 'first' }, ADA);
      const promotion = await dev.request();
      await dev.waitForMessage(promotion, /Waiting for \d+ (more )?approval/);
      const edit = { alias: 'second', metadata: { other: 'editor' } };
      await engine.updateFreight(id, about.freight, edit, ADA);

      const [{ decision }] = await engine.inboxOf(id, ['dev'], RITA);
      expect(decision.requirements[0].runningPlanChanges).toMatchObject([
        { path: 'freight.alias', before: '"second"', after: '"first"' },
        { path: 'freight.metadata.other', before: '"editor"' },
      ]);
      expect((await boardStages(dev))[0].asks?.[0].requirements).toMatchObject([
        {
          runningPlanChanges: decision.requirements[0].runningPlanChanges,
          details: { preventSelfApproval: true },
        },
      ]);
      const gate = 'step:ask';
      await expect(dev.approve(RITA, { gate, plan: 'other' })).rejects.toThrow(
        'has changed since you viewed it',
      );
      await dev.approve(RITA, { gate, plan: decision.plan });
      const { steps } = await dev.waitForEnd(promotion);
      expect(steps[2].output).toEqual({ value: 'first {"own":"step"}' });
    } finally {
      await dev.stop();
    }
  });
});
