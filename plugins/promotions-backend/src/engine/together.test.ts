import {
  CreatePromotionRequest,
  InboxItem,
  normalizeStage,
  StageDocument,
} from '@promotions/backstage-plugin-promotions-common';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { goodDocument } from '@promotions/testkit/fixtures';
import {
  ADA,
  aPolicy,
  line,
  RITA,
  setUp,
  stagesOf,
  until,
} from '@promotions/testkit/engine';
import { Outside } from '../effects/__testUtils__/Outside';
import { notificationKind } from '../effects/notifications/kinds';
import { toPromote, toRollBack } from '../fleet/bulk/proposals';
import { toTakeOut } from '../fleet/bulk/toTakeOut';
import { askedApproval } from './askedApproval';
import { readSnapshot } from './changePipeline';

const steps = [{ uses: 'compose-output' }];
const SAME = 'freight.origins.app.version == freight.origins.chart.version';

const shipped = (item: InboxItem) =>
  new Set([item, ...(item.with ?? [])].map(({ freight }) => freight.id));

describeEachDatabase('freight that goes together', databases => {
  async function world(
    stage: Partial<StageDocument> = {},
    options: Parameters<typeof setUp>[1] = {},
  ) {
    const origins = ['app', 'chart'];
    const setup = await setUp(databases, {
      ...options,
      pipeline: {
        ...line(),
        origins: origins.map(name => ({
          name,
          subscriptions: [],
          creation: 'Automatic',
        })),
        stages: [
          normalizeStage(
            { name: 'dev', promotion: { steps, together: true }, ...stage },
            { origins },
          ),
        ],
      },
    });
    const { engine, id } = setup;
    const make = async (origin: string, version: string) => {
      setup.pass(1);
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
      setup.pass(1);
      const request = { stage: 'dev', freight, with: others, ...more };
      return (await engine.createPromotion(id, request, ADA)).promotion!;
    };
    const dev = async () => (await stagesOf(setup))[0];
    return {
      ...setup,
      make,
      promote,
      dev,
      situation: async () => {
        const snapshot = await readSnapshot(setup.access, id);
        const [only] = snapshot.pipeline.stages;
        return { snapshot, stage: only, now: setup.clock.now, actor: ADA.ref };
      },
      pair: async (app: string, chart = app) => [
        await make('app', app),
        await make('chart', chart),
      ],
      current: async () =>
        new Set((await dev()).current.map(({ freight }) => freight)),
      outcome: async (of: { id: string }) =>
        (await engine.getPromotion(of.id)).outcome?.state,
    };
  }

  it('becomes current as a whole or not at all, in whatever order it is named', async () => {
    const w = await world();
    const set = await w.pair('1.0.0');
    const first = await w.promote([...set].reverse());
    expect(first.freight).toEqual(set);
    expect((await w.promote(set)).id).toBe(first.id);
    await w.finish('dev', 'Failed');
    expect(await w.current()).toEqual(new Set());
    await w.promote(set);
    await w.finish('dev');
    expect(await w.current()).toEqual(new Set(set));
    const { items } = await w.store.listTimeline(w.id, {
      freight: set[1],
      limit: 50,
    });
    expect(items.map(({ message }) => message)).toContain(
      'The promotion of app 1.0.0 and chart 1.0.0 to dev started.',
    );
  });

  it('replaces no fix of any member that came after the plan', async () => {
    const w = await world();
    const [app, chart] = await w.pair('1.0.0');
    await w.promote([app, chart]);
    await w.finish('dev');
    const next = await w.pair('2.0.0');
    const { seen } = toPromote(await w.situation());
    await w.promote([await w.make('chart', '1.0.1')]);
    await expect(w.promote(next, { replaces: app })).rejects.toThrow(
      '1.0.1 is being promoted',
    );
    await w.finish('dev');
    await expect(w.promote(next, { seen })).rejects.toThrow('1.0.1 now');
  });

  it('is refused with the member that is wrong', async () => {
    const w = await world();
    const [app, chart] = await w.pair('1.0.0');
    await expect(w.promote([app, 'nope'])).rejects.toThrow(
      'with[0]: the pipeline has no freight',
    );
    await expect(w.promote([app, chart, app])).rejects.toThrow(
      'with[1]: the promotion already has app 1.0.0.',
    );
    await w.engine.rejectFreight(
      w.id,
      { freight: chart, reason: 'Leaks.' },
      RITA,
    );
    await expect(w.promote([app, chart])).rejects.toThrow(
      /^chart 1.0.0 may not enter dev now/,
    );
    expect(await w.promotions()).toEqual([]);
  });

  it('waits until every member is approved, and in one promotion only', async () => {
    const w = await world({
      gates: [{ expression: SAME }, { name: 'ok', approval: {} }],
    });
    const set = await w.pair('1.0.0');
    await w.promote(set, { request: true });
    const inbox = await w.engine.inboxOf(w.id, ['dev'], RITA);
    expect(inbox.map(shipped)).toEqual([new Set(set), new Set(set)]);
    expect(inbox.map(({ decision }) => decision.verdict)).toEqual([
      'Waiting',
      'Waiting',
    ]);
    await expect(
      w.promote([set[0], await w.make('chart', '2.0.0')]),
    ).rejects.toThrow('app 1.0.0 already waits');
    const approve = (freight: string) =>
      w.engine.approve(
        w.id,
        { stage: 'dev', freight, gate: 'ok', decision: 'approve' },
        RITA,
      );
    await approve(set[0]);
    expect(await w.promotions()).toMatchObject([
      { phase: 'Pending', message: expect.stringMatching(/^chart 1.0.0: /) },
    ]);
    await approve(set[1]);
    expect(await w.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it('overrides a gate for every member', async () => {
    const w = await world({ gates: [{ name: 'never', expression: 'false' }] });
    expect(
      await w.promote(await w.pair('1.0.0'), {
        override: ['never'],
        reason: 'Fire.',
      }),
    ).toMatchObject({ phase: 'Running' });
  });

  it('is overridden as a whole or not at all, without promoting it', async () => {
    const w = await world({ gates: [{ name: 'never', expression: 'false' }] });
    const [app, chart] = await w.pair('1.0.0');
    const expiresAt = new Date(w.clock.now.getTime() + 3_600_000).toISOString();
    const request = {
      stage: 'dev',
      gates: ['never'],
      reason: 'Fire.',
      expiresAt,
    };
    const override = (other: string) =>
      w.engine.overrideGates(
        w.id,
        { ...request, freight: app, with: [other] },
        RITA,
      );
    await expect(override('nope')).rejects.toThrow('with[0]');
    expect((await w.situation()).snapshot.overrides).toEqual([]);
    const made = await override(chart);
    expect(made).toMatchObject([{ freight: app }, { freight: chart }]);
    expect(await override(chart)).toEqual(made);
    expect(await w.promote([app, chart])).toMatchObject({ phase: 'Running' });
  });

  it('waits for the approval of a member that replaces an approved one', async () => {
    const w = await world({ gates: [{ name: 'ok', approval: {} }] });
    const approve = (freight: string) =>
      w.engine.approve(
        w.id,
        { stage: 'dev', freight, gate: 'ok', decision: 'approve' },
        RITA,
      );
    const [app, chart] = await w.pair('1.0.0');
    await approve(app);
    await approve(chart);
    const newer = await w.make('chart', '2.0.0');
    expect(await w.promote([app, newer], { request: true })).toMatchObject({
      phase: 'Pending',
    });
    const inbox = await w.engine.inboxOf(w.id, ['dev'], RITA);
    expect(inbox.map(shipped)).toEqual([new Set([app, newer])]);
    await approve(newer);
    expect(await w.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it('is named as a whole in notifications, each of which is sent once', async () => {
    const w = await world(
      { targets: [{ name: 'dev' }] },
      { policies: [aPolicy('all', { autoRollback: true })] },
    );
    const outside = new Outside(w.access);
    try {
      for (const [version, phase] of [
        ['1', 'Failed'],
        ['2', 'Succeeded'],
        ['3', 'Failed'],
      ] as const) {
        await w.promote(await w.pair(version));
        await w.finish('dev');
        w.pass(1);
        await w.event(version, 'dev', version, phase);
      }
      await w.finish('dev', 'Failed');
      const titles = () =>
        outside.notifications.map(
          ({ payload }) => payload.title.split(': ')[1],
        );
      await until(async () => titles().length >= 6);
      expect(titles().sort()).toEqual([
        'The promotion of app 2 and chart 2 to dev failed.',
        'The promotion of app 2 and chart 2 to dev succeeded.',
        'app 1 and chart 1 failed in dev.',
        'app 3 and chart 3 failed in dev.',
        'dev could not be rolled back from app 1 and chart 1.',
        'dev is rolled back to app 2 and chart 2.',
      ]);
    } finally {
      await outside.stop();
    }
  });

  it('is told as failed once, and not for an abort, after its origins were reordered', async () => {
    const w = await world({
      targets: [{ name: 'dev' }],
      verification: { tasks: steps },
    });
    const promotion = await w.promote(await w.pair('1.0.0'));
    await w.finish('dev');
    const { snapshot, stage, now } = await w.situation();
    const stages = [{ ...stage, freight: [...stage.freight].reverse() }];
    await w.store.savePipelineDocument(
      goodDocument({ pipeline: { ...snapshot.pipeline, stages } }),
      now,
    );
    const failuresTold = async () => {
      const { items } = await w.store.listTimeline(w.id, { limit: 50 });
      return items.filter(entry => notificationKind(entry) === 'stage-failed');
    };

    await w.event('1', 'dev', '1.0.0', 'Failed');
    const told = await failuresTold();
    expect(told).toHaveLength(1);

    await w.event('2', 'dev', '1.0.0');
    const { run } = await w.engine.getPromotion(promotion.id);
    await w.engine.abortRun(run!.id, ADA);
    expect(await failuresTold()).toEqual(told);
  });

  it('is deployed once the target has all of it, and verified by one task', async () => {
    const w = await world({
      targets: [{ name: 'dev' }],
      verification: { tasks: steps },
    });
    const promotion = await w.promote(await w.pair('1.0.0', '5.0.0'));
    await w.finish('dev');
    await w.event('1', 'dev', '1.0.0');
    expect(await w.outcome(promotion)).toBe('Deploying');
    await w.event('2', 'dev', '5.0.0');
    const { tasks, run } = await w.engine.getPromotion(promotion.id);
    expect(tasks).toHaveLength(1);
    expect((await w.dev()).tasks).toEqual(tasks);
    const runs = async () => (await w.store.listRuns(w.id, { limit: 9 })).items;
    const other = (await runs()).find(({ id }) => id !== run!.id)!;
    await w.engine.abortRun(other.id, ADA);
    expect((await runs()).map(({ state }) => state)).toEqual([
      'Failed',
      'Failed',
    ]);
  });

  it('is promoted and rolled back by policies as one', async () => {
    const w = await world(
      { targets: [{ name: 'dev' }], gates: [{ expression: SAME }] },
      {
        policies: [aPolicy('all', { autoPromotion: true, autoRollback: true })],
      },
    );
    const good = await w.pair('1.0.0');
    await w.finish('dev');
    await w.event('1', 'dev', '1.0.0');
    const bad = await w.pair('2.0.0');
    await w.finish('dev');
    expect((await w.dev()).rollback?.with).toHaveLength(1);
    await w.event('2', 'dev', '2.0.0', 'Failed');
    await w.finish('dev');
    const all = await w.promotions();
    expect(all.map(({ freight }) => freight)).toEqual([good, bad, good]);
    expect(await w.outcome(all[1])).toBe('RolledBack');
    expect(await w.current()).toEqual(new Set(good));
    expect((await w.dev()).holds).toHaveLength(2);
  });

  it('is remembered as failed where not all freight is read, and as mended after archiving', async () => {
    const w = await world();
    const set = await w.pair('1.0.0');
    await w.promote(set);
    await w.finish('dev', 'Failed');
    for (const freight of [
      set[0],
      await w.make('app', '2.0.0'),
      await w.make('app', '3.0.0'),
    ]) {
      await w.promote([freight]);
      await w.finish('dev');
    }
    const part = await w.store.readSnapshot(w.id, {
      freightLimit: 1,
      freight: [set[1]],
    });
    expect(part?.promotions.map(({ freight }) => freight)).toContainEqual(set);
    w.pass(60);
    const { now } = w.clock;
    for (let round = 0; round < 2; round++) {
      await w.store.archiveHistory({
        before: now.toISOString(),
        keep: 1,
        limit: 500,
        now,
      });
    }
    expect(await w.promotions()).toHaveLength(3);
    expect((await w.dev()).failures).toMatchObject([{ freight: set[1] }]);
  });

  it('asks approvers about the set of a policy, whose members may not enter alone', async () => {
    const w = await world(
      { gates: [{ expression: SAME }, { name: 'ok', approval: {} }] },
      { policies: [aPolicy('all', { autoPromotion: true })] },
    );
    const set = await w.pair('1.0.0');
    const inbox = await w.engine.inboxOf(w.id, ['dev'], RITA);
    expect(inbox.map(shipped)).toEqual([new Set(set), new Set(set)]);
    for (const freight of set) {
      expect(await askedApproval(w.access, w.id, 'dev', freight)).toMatchObject(
        {
          requirements: [{ id: 'ok' }],
          with: [{ id: set.find(id => id !== freight) }],
        },
      );
      expect(
        await w.engine.approve(
          w.id,
          { stage: 'dev', freight, gate: 'ok', decision: 'approve' },
          RITA,
        ),
      ).toMatchObject({ verdict: 'Eligible' });
    }
    expect(await w.promotions()).toMatchObject([
      { phase: 'Running', freight: set },
    ]);
  });

  it('is one row of a bulk rollback', async () => {
    const w = await world();
    await w.promote(await w.pair('1.0.0'));
    await w.finish('dev');
    const bad = await w.pair('2.0.0');
    await w.promote(bad);
    await w.finish('dev');
    const here = await w.situation();
    const row = { offer: 'go', decision: { with: [{ verdict: 'Eligible' }] } };
    expect(toRollBack(here)).toMatchObject(row);
    expect(toTakeOut(here, ({ id }) => bad.includes(id))).toMatchObject([row]);
  });

  it('is offered in bulk after a failure only with a new member', async () => {
    const w = await world();
    await w.promote(await w.pair('1.0.0'));
    await w.finish('dev', 'Failed');
    expect(toPromote(await w.situation()).offer).toBe('refused');
    await w.make('chart', '1.0.1');
    expect(toPromote(await w.situation()).offer).toBe('go');
  });
});
