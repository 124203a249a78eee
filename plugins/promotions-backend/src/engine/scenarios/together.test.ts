import {
  CreatePromotionRequest,
  InboxItem,
  StageDocument,
} from '@promotions/backstage-plugin-promotions-common';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { goodDocument } from '@promotions/testkit/fixtures';
import {
  ADA,
  aPolicy,
  singleStagePipeline,
  boardStages,
  createTestEngine,
  TestEngineOptions,
  RITA,
  until,
} from '@promotions/testkit/engine';
import { OutboxRecorder } from '../../integrations/outbox/__testUtils__/OutboxRecorder';
import { notificationKind } from '../../integrations/notifications/kinds';
import { proposePromotion, proposeRollback } from '../../fleet/bulk/proposals';
import { proposeRemoval } from '../../fleet/bulk/proposeRemoval';
import { pendingApproval } from '../approvals/pendingApproval';
import { readSnapshot } from '../changePipeline';

const steps = [{ uses: 'compose-output' }];
const SAME = 'freight.origins.app.version == freight.origins.chart.version';

const shipped = (item: InboxItem) =>
  new Set([item, ...(item.with ?? [])].map(({ freight }) => freight.id));

describeAnyDatabase('a set of freight', databases => {
  async function setUp(
    stage: Partial<StageDocument> = {},
    options: TestEngineOptions = {},
  ) {
    const origins = ['app', 'chart'];
    const setup = await createTestEngine(databases, {
      ...options,
      pipeline: singleStagePipeline({
        origins,
        stage: { promotion: { steps, together: true }, ...stage },
      }),
    });
    const { engine, id } = setup;
    const createFreight = async (origin: string, version: string) => {
      setup.advanceSeconds(1);
      const { freight } = await engine.createFreight(
        id,
        { origin, artifacts: [{ kind: 'generic', name: origin, version }] },
        ADA,
      );
      return freight.id;
    };
    const promote = async (
      [freight, ...others]: string[],
      more: Partial<CreatePromotionRequest> = {},
    ) => {
      setup.advanceSeconds(1);
      const request = { stage: 'dev', freight, with: others, ...more };
      return (await engine.createPromotion(id, request, ADA)).promotion!;
    };
    const dev = async () => (await boardStages(setup))[0];
    return {
      ...setup,
      make: createFreight,
      promote,
      dev,
      situation: async () => {
        const snapshot = await readSnapshot(setup.access, id);
        const [only] = snapshot.pipeline.stages;
        return { snapshot, stage: only, now: setup.clock.now, actor: ADA.ref };
      },
      pair: async (app: string, chart = app) => [
        await createFreight('app', app),
        await createFreight('chart', chart),
      ],
      current: async () =>
        new Set((await dev()).current.map(({ freight }) => freight)),
      outcome: async (of: { id: string }) =>
        (await engine.getPromotion(of.id)).outcome?.state,
    };
  }

  it('becomes current atomically, regardless of the order in the request', async () => {
    const setup = await setUp();
    const set = await setup.pair('1.0.0');
    const first = await setup.promote([...set].reverse());
    expect(first.freight).toEqual(set);
    expect((await setup.promote(set)).id).toBe(first.id);
    await setup.finish('dev', 'Failed');
    expect(await setup.current()).toEqual(new Set());
    await setup.promote(set);
    await setup.finish('dev');
    expect(await setup.current()).toEqual(new Set(set));
    const { items } = await setup.store.listTimeline(setup.id, {
      freight: set[1],
      limit: 50,
    });
    expect(items.map(({ message }) => message)).toContain(
      'The promotion of app 1.0.0 and chart 1.0.0 to dev started.',
    );
  });

  it("does not replace a member's fix that the caller has not seen", async () => {
    const setup = await setUp();
    const [app, chart] = await setup.pair('1.0.0');
    await setup.promote([app, chart]);
    await setup.finish('dev');
    const next = await setup.pair('2.0.0');
    const { seen } = proposePromotion(await setup.situation());
    await setup.promote([await setup.make('chart', '1.0.1')]);
    await expect(setup.promote(next, { seen: [app] })).rejects.toThrow(
      '1.0.1 is being promoted',
    );
    await setup.finish('dev');
    await expect(setup.promote(next, { seen })).rejects.toThrow(
      'now runs 1.0.1',
    );
  });

  it('is refused with the invalid member', async () => {
    const setup = await setUp();
    const [app, chart] = await setup.pair('1.0.0');
    await expect(setup.promote([app, 'nope'])).rejects.toThrow(
      'with[0]: no version with the ID or alias',
    );
    await expect(setup.promote([app, chart, app])).rejects.toThrow(
      'with[1]: the promotion already has app 1.0.0.',
    );
    await setup.engine.rejectFreight(
      setup.id,
      { freight: chart, reason: 'Leaks.' },
      RITA,
    );
    await expect(setup.promote([app, chart])).rejects.toThrow(
      /^chart 1.0.0 is not ready for dev/,
    );
    expect(await setup.promotions()).toEqual([]);
  });

  it('waits until every member is approved, in only one promotion', async () => {
    const setup = await setUp({
      gates: [{ expression: SAME }, { name: 'ok', approval: {} }],
    });
    const set = await setup.pair('1.0.0');
    await setup.promote(set, { request: true });
    const inbox = await setup.engine.inboxOf(setup.id, ['dev'], RITA);
    expect(inbox.map(shipped)).toEqual([new Set(set), new Set(set)]);
    expect(inbox.map(({ decision }) => decision.verdict)).toEqual([
      'Waiting',
      'Waiting',
    ]);
    await expect(
      setup.promote([set[0], await setup.make('chart', '2.0.0')]),
    ).rejects.toThrow('app 1.0.0 is already pending');
    const approve = (freight: string) =>
      setup.engine.approve(
        setup.id,
        { stage: 'dev', freight, gate: 'ok', decision: 'approve' },
        RITA,
      );
    await approve(set[0]);
    expect(await setup.promotions()).toMatchObject([
      { phase: 'Pending', message: expect.stringMatching(/^chart 1.0.0: /) },
    ]);
    await approve(set[1]);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it('overrides a gate for every member', async () => {
    const setup = await setUp({
      gates: [{ name: 'never', expression: 'false' }],
    });
    expect(
      await setup.promote(await setup.pair('1.0.0'), {
        override: ['never'],
        reason: 'Fire.',
      }),
    ).toMatchObject({ phase: 'Running' });
  });

  it('is overridden atomically, without being promoted', async () => {
    const setup = await setUp({
      gates: [{ name: 'never', expression: 'false' }],
    });
    const [app, chart] = await setup.pair('1.0.0');
    const expiresAt = new Date(
      setup.clock.now.getTime() + 3_600_000,
    ).toISOString();
    const request = {
      stage: 'dev',
      gates: ['never'],
      reason: 'Fire.',
      expiresAt,
    };
    const override = (other: string) =>
      setup.engine.overrideGates(
        setup.id,
        { ...request, freight: app, with: [other] },
        RITA,
      );
    await expect(override('nope')).rejects.toThrow('with[0]');
    expect((await setup.situation()).snapshot.overrides).toEqual([]);
    const overrides = await override(chart);
    expect(overrides).toMatchObject([{ freight: app }, { freight: chart }]);
    expect(await override(chart)).toEqual(overrides);
    expect(await setup.promote([app, chart])).toMatchObject({
      phase: 'Running',
    });
  });

  it('waits for the approval of a member that replaces an approved one', async () => {
    const setup = await setUp({ gates: [{ name: 'ok', approval: {} }] });
    const approve = (freight: string) =>
      setup.engine.approve(
        setup.id,
        { stage: 'dev', freight, gate: 'ok', decision: 'approve' },
        RITA,
      );
    const [app, chart] = await setup.pair('1.0.0');
    await approve(app);
    await approve(chart);
    const newer = await setup.make('chart', '2.0.0');
    expect(await setup.promote([app, newer], { request: true })).toMatchObject({
      phase: 'Pending',
    });
    const inbox = await setup.engine.inboxOf(setup.id, ['dev'], RITA);
    expect(inbox.map(shipped)).toEqual([new Set([app, newer])]);
    await approve(newer);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it('is named as a whole in notifications, each of which is sent once', async () => {
    const setup = await setUp(
      { targets: [{ name: 'dev' }] },
      {
        policies: [
          aPolicy('all', { autoRollback: true, rollbackGracePeriod: 0 }),
        ],
      },
    );
    const recorder = new OutboxRecorder(setup.access);
    try {
      for (const [version, phase] of [
        ['1', 'Failed'],
        ['2', 'Succeeded'],
        ['3', 'Failed'],
      ] as const) {
        await setup.promote(await setup.pair(version));
        await setup.finish('dev');
        setup.advanceSeconds(1);
        await setup.event(version, 'dev', version, phase);
      }
      await setup.finish('dev', 'Failed');
      const titles = () =>
        recorder.notifications
          .map(({ payload }) => payload.title)
          .filter(title => !title.startsWith('[Resolved]'))
          .map(title => title.split(': ')[1]);
      await until(async () => titles().length >= 7);
      expect(titles().sort()).toEqual([
        'An automatic rollback of dev to app 2 and chart 2 started.',
        'The promotion of app 2 and chart 2 to dev succeeded.',
        'app 1 and chart 1 failed to deploy to dev.',
        'app 3 and chart 3 failed to deploy to dev.',
        'dev was not rolled back from app 1 and chart 1.',
        'dev was not rolled back from app 3 and chart 3.',
        'dev was not rolled back to app 2 and chart 2.',
      ]);
    } finally {
      await recorder.stop();
    }
  });

  it('is notified as failed once, and not for an abort, after its origins are reordered', async () => {
    const setup = await setUp({
      targets: [{ name: 'dev' }],
      verification: { tasks: steps },
    });
    const promotion = await setup.promote(await setup.pair('1.0.0'));
    await setup.finish('dev');
    const { snapshot, stage, now } = await setup.situation();
    const stages = [{ ...stage, freight: [...stage.freight].reverse() }];
    await setup.store.savePipelineDocument(
      goodDocument({ pipeline: { ...snapshot.pipeline, stages } }),
      now,
    );
    const failureEntries = async () => {
      const entries = await setup
        .knex('outbox')
        .whereNotNull('entry')
        .pluck('entry');
      return entries
        .map(entry => JSON.parse(entry))
        .filter(entry => notificationKind(entry) === 'stage-failed');
    };

    await setup.event('1', 'dev', '1.0.0', 'Failed');
    const entries = await failureEntries();
    expect(entries).toHaveLength(1);

    await setup.event('2', 'dev', '1.0.0');
    const { run } = await setup.engine.getPromotion(promotion.id);
    await setup.engine.abortRun(run!.id, ADA);
    expect(await failureEntries()).toEqual(entries);
  });

  it('is deployed once the target has all of it, and verified by one task', async () => {
    const setup = await setUp({
      targets: [{ name: 'dev' }],
      verification: { tasks: steps },
    });
    const promotion = await setup.promote(await setup.pair('1.0.0', '5.0.0'));
    await setup.finish('dev');
    await setup.event('1', 'dev', '1.0.0');
    expect(await setup.outcome(promotion)).toBe('Deploying');
    await setup.event('2', 'dev', '5.0.0');
    const { tasks, run } = await setup.engine.getPromotion(promotion.id);
    expect(tasks).toHaveLength(1);
    expect((await setup.dev()).tasks).toEqual(tasks);
    const runs = async () =>
      (await setup.store.listRuns(setup.id, { limit: 9 })).items;
    const other = (await runs()).find(({ id }) => id !== run!.id)!;
    await setup.engine.abortRun(other.id, ADA);
    expect((await runs()).map(({ state }) => state)).toEqual([
      'Failed',
      'Failed',
    ]);
  });

  it('is promoted and rolled back as a unit by policies', async () => {
    const setup = await setUp(
      { targets: [{ name: 'dev' }], gates: [{ expression: SAME }] },
      {
        policies: [
          aPolicy('all', {
            autoPromotion: true,
            autoRollback: true,
            rollbackGracePeriod: 0,
          }),
        ],
      },
    );
    const good = await setup.pair('1.0.0');
    await setup.finish('dev');
    await setup.event('1', 'dev', '1.0.0');
    const bad = await setup.pair('2.0.0');
    await setup.finish('dev');
    expect((await setup.dev()).rollback?.with).toHaveLength(1);
    await setup.event('2', 'dev', '2.0.0', 'Failed');
    await setup.finish('dev');
    const all = await setup.promotions();
    expect(all.map(({ freight }) => freight)).toEqual([good, bad, good]);
    expect(await setup.outcome(all[1])).toBe('RolledBack');
    expect(await setup.current()).toEqual(new Set(good));
    expect((await setup.dev()).holds).toHaveLength(2);
  });

  it("keeps its failure in a partial snapshot, and keeps a member's fix after archiving", async () => {
    const setup = await setUp();
    const set = await setup.pair('1.0.0');
    await setup.promote(set);
    await setup.finish('dev', 'Failed');
    for (const freight of [
      set[0],
      await setup.make('app', '2.0.0'),
      await setup.make('app', '3.0.0'),
    ]) {
      await setup.promote([freight]);
      await setup.finish('dev');
    }
    const part = await setup.store.readSnapshot(setup.id, {
      freightLimit: 1,
      freight: [set[1]],
    });
    expect(part?.promotions.map(({ freight }) => freight)).toContainEqual(set);
    setup.advanceSeconds(60);
    const { now } = setup.clock;
    for (let round = 0; round < 2; round++) {
      await setup.store.archiveHistory({
        before: now.toISOString(),
        keep: 1,
        limit: 500,
        now,
      });
    }
    expect(await setup.promotions()).toHaveLength(3);
    expect((await setup.dev()).failures).toMatchObject([{ freight: set[1] }]);
  });

  it("requests approval for a policy's set, whose members may not enter alone", async () => {
    const setup = await setUp(
      { gates: [{ expression: SAME }, { name: 'ok', approval: {} }] },
      { policies: [aPolicy('all', { autoPromotion: true })] },
    );
    const set = await setup.pair('1.0.0');
    const inbox = await setup.engine.inboxOf(setup.id, ['dev'], RITA);
    expect(inbox.map(shipped)).toEqual([new Set(set), new Set(set)]);
    for (const freight of set) {
      expect(
        await pendingApproval(setup.access, setup.id, 'dev', freight),
      ).toMatchObject({
        requirements: [{ id: 'ok' }],
        with: [{ id: set.find(id => id !== freight) }],
      });
      expect(
        await setup.engine.approve(
          setup.id,
          { stage: 'dev', freight, gate: 'ok', decision: 'approve' },
          RITA,
        ),
      ).toMatchObject({ verdict: 'Eligible' });
    }
    expect(await setup.promotions()).toMatchObject([
      { phase: 'Running', freight: set },
    ]);
  });

  it('is one row of a bulk rollback', async () => {
    const setup = await setUp();
    await setup.promote(await setup.pair('1.0.0'));
    await setup.finish('dev');
    const bad = await setup.pair('2.0.0');
    await setup.promote(bad);
    await setup.finish('dev');
    const here = await setup.situation();
    const row = { offer: 'go', decision: { with: [{ verdict: 'Eligible' }] } };
    expect(proposeRollback(here)).toMatchObject(row);
    expect(proposeRemoval(here, ({ id }) => bad.includes(id))).toMatchObject([
      row,
    ]);
  });

  it('is offered in bulk after a failure only with a new member', async () => {
    const setup = await setUp();
    await setup.promote(await setup.pair('1.0.0'));
    await setup.finish('dev', 'Failed');
    expect(proposePromotion(await setup.situation()).offer).toBe('refused');
    await setup.make('chart', '1.0.1');
    expect(proposePromotion(await setup.situation()).offer).toBe('go');
  });
});
