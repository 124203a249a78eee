import {
  aRequest,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { createDecider } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Condition,
  StageRun,
  StageTask,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { reported, runs } from './__testUtils__/line';
import { stageConditions } from './conditions';
import { newPromotion } from './promotions';
import { abortRun, rerunRun } from './reruns';

const at = NOW.toISOString();

const run = (id: string, overrides: Partial<StageRun> = {}): StageRun => ({
  id,
  stage: 'prod',
  freight: id,
  state: 'Progressing',
  deploy: 'Succeeded',
  verification: 'Progressing',
  promotionTasks: 'Pending',
  round: 1,
  message: 'Waiting for the verification task smoke.',
  startedAt: minutesAgo(5),
  ...overrides,
});

const stage = aStage('prod', { targets: ['prod', 'eu'] });

function conditionsOf(
  progress: StageRun[],
  targets: TargetState[] = [],
  stored: Condition[] = [],
  current = [runs('prod', 'f1')],
) {
  return stageConditions({
    stage,
    snapshot: aSnapshot([stage], { conditions: stored, current }),
    targets,
    runs: progress.map(each => ({
      run: each,
      messages: {},
      tasksCreated: [],
      tasksUpdated: [],
      timeline: [],
    })),
    now: NOW,
  });
}

describe('stageConditions', () => {
  it('describes the latest run', () => {
    const older = run('old', { startedAt: minutesAgo(9) });
    for (const all of [
      [older, run('new')],
      [run('new'), older],
    ]) {
      expect(
        conditionsOf(all).map(({ type, freight, status, reason }) => [
          type,
          freight,
          status,
          reason,
        ]),
      ).toEqual([
        ['Deployed', 'new', 'True', 'Succeeded'],
        ['Verified', 'new', 'Unknown', 'Progressing'],
      ]);
    }
  });

  it.each([
    ['Succeeded', 'True'],
    ['Warning', 'True'],
    ['Failed', 'False'],
    ['Deprecated', 'False'],
    ['Pending', 'Unknown'],
  ] as const)('maps a %s phase to %s', (verification, status) => {
    expect(conditionsOf([run('f1', { verification })])[1]).toMatchObject({
      type: 'Verified',
      status,
      reason: verification,
    });
  });

  it('reports drift for each target', () => {
    const report = reported('prod', 'f1');
    const drifted = { ...report, target: 'eu', drift: true, url: 'https://x' };
    const place = {
      stage: 'prod',
      source: 'promotions',
      type: 'Drifted',
      freight: 'f1',
      observedAt: at,
      lastTransitionAt: at,
    };
    expect(conditionsOf([], [report, drifted])).toEqual([
      {
        ...place,
        target: 'prod',
        url: undefined,
        status: 'False',
        reason: 'AsPromoted',
        message: 'prod reports f1.',
      },
      {
        ...place,
        target: 'eu',
        url: 'https://x',
        status: 'True',
        reason: 'NotPromoted',
        message: 'eu reports f1, which is not the version promoted to prod.',
      },
    ]);
  });

  it('reports no drift before the first promotion', () => {
    const report = { ...reported('prod', 'f1'), drift: true };
    expect(conditionsOf([], [report], [], [runs('dev', 'f2')])).toMatchObject([
      {
        status: 'False',
        reason: 'NothingPromoted',
        message: 'prod reports f1.',
      },
    ]);
  });

  describe('for stored conditions', () => {
    const report = reported('prod', 'f1');
    const [before] = conditionsOf([], [report]);
    const stored = { ...before, lastTransitionAt: minutesAgo(60) };

    it('returns only those that changed', () => {
      expect(conditionsOf([], [report], [stored])).toEqual([]);
      expect(
        conditionsOf([], [report], [{ ...stored, stage: 'dev' }]),
      ).toHaveLength(1);
      expect(
        conditionsOf([], [report], [{ ...stored, target: 'eu' }]),
      ).toHaveLength(1);
    });

    it('updates the link only of a target that has drifted', () => {
      const url = 'https://new';
      expect(conditionsOf([], [{ ...report, url }], [stored])).toEqual([]);
      const drifted = { ...report, drift: true };
      expect(
        conditionsOf([], [{ ...drifted, url }], conditionsOf([], [drifted])),
      ).toMatchObject([{ url }]);
    });

    it.each<[Partial<Condition>, string]>([
      [{ status: 'True' }, at],
      [{ reason: 'Else' }, minutesAgo(60)],
      [{ message: 'It was.' }, minutesAgo(60)],
      [{ freight: 'f0' }, minutesAgo(60)],
    ])('replaces %j with transition time %s', (other, since) => {
      expect(conditionsOf([], [report], [{ ...stored, ...other }])).toEqual([
        { ...before, lastTransitionAt: since },
      ]);
    });
  });
});

describe('newPromotion', () => {
  const create = (rollbackOf?: string) => {
    const prod = aStage('prod', {
      freight: [aRequest({}, 'app'), aRequest({}, 'db')],
    });
    const freight = someFreight('f1');
    const snapshot = aSnapshot([prod], { freight: [freight] });
    return newPromotion({
      id: 'p',
      pipelineId: 'p1',
      stage: prod,
      freight,
      current: [
        runs('dev', 'f3'),
        { ...runs('prod', 'd1'), origin: 'db' },
        runs('prod', 'f0'),
      ],
      decision: createDecider(snapshot, NOW)(prod, freight),
      trigger: 'person',
      requestedBy: 'user:default/ada',
      rollbackOf,
      now: NOW,
    });
  };

  it('records the freight that it replaces', () => {
    expect(create().plan.replaces).toEqual(['f0']);
  });

  it('records the freight that it rolls back', () => {
    expect(create('f9').promotion.rollbackOf).toBe('f9');
    expect(create().promotion).not.toHaveProperty('rollbackOf');
  });
});

describe('the timeline entry for a user action', () => {
  const task = (phase: StageTask['phase'], runId = 'f1'): StageTask => ({
    id: `t-${phase}-${runId}`,
    runId,
    stage: 'prod',
    freight: 'f1',
    phase,
    name: 'smoke',
    position: 0,
    round: 1,
    blocking: true,
    state: 'Progressing',
    uses: ['http'],
    createdAt: at,
  });
  const act = (tasks: StageTask[]) => ({
    snapshot: aSnapshot([stage], { freight: [someFreight('f1')], tasks }),
    run: run('f1'),
    actor: 'user:default/ada',
    now: NOW,
  });

  it.each([
    ['verification', 'verification'],
    ['promotionTasks', 'promotion tasks'],
  ] as const)('names the aborted phase: %s', (phase, words) => {
    const other = task('verification', 'other');
    const { timeline, tasksUpdated } = abortRun(act([other, task(phase)]));
    expect(tasksUpdated.map(({ id }) => id)).toEqual([`t-${phase}-f1`]);
    expect(timeline).toEqual([
      expect.objectContaining({
        kind: 'run.aborted',
        message: `Aborted the ${words} of alias-f1 in prod.`,
        data: { run: 'f1', phase, round: 1 },
      }),
    ]);
  });

  it.each([
    ['verification', 'verification'],
    ['promotionTasks', 'promotion tasks'],
  ] as const)('names the restarted phase: %s', (phase, words) => {
    const { timeline, tasksUpdated } = rerunRun({ ...act([]), phase });
    expect(tasksUpdated).toEqual([]);
    expect(timeline[0].message).toBe(
      `Restarted the ${words} of alias-f1 in prod.`,
    );
  });
});
