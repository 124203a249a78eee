import {
  aCondition,
  aPromotion,
  aSnapshot,
  aStage,
  HOUR,
  MINUTE,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  createDecider,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Condition,
  CurrentFreight,
  FreightWithStatus,
  Gate,
  StageRun,
  StepDefinition,
} from '@promotions/backstage-plugin-promotions-common';
import { runs } from '../__testUtils__/line';
import { listCases } from './cases';
import { chooseRollbackTarget } from './rollbackTarget';

const entry = runs('prod', 'bad', minutesAgo(5));

const run: StageRun = {
  id: 'r1',
  stage: 'prod',
  freight: 'bad',
  state: 'Succeeded',
  deploy: 'Succeeded',
  verification: 'Succeeded',
  promotionTasks: 'Succeeded',
  round: 1,
  message: '',
  startedAt: entry.since,
};

const verified = (
  id: string,
  minutes: number,
  overrides: Partial<FreightWithStatus> & { in?: string } = {},
) => {
  const { in: stage = 'prod', status, ...rest } = overrides;
  return someFreight(id, {
    ...rest,
    status: {
      verifiedIn: {
        [stage]: { verifiedAt: minutesAgo(minutes), longestSoakMs: 0 },
      },
      ...status,
    },
  });
};

function back(
  freight: FreightWithStatus[],
  more: Partial<PipelineSnapshot> = {},
  stage: Parameters<typeof aStage>[1] = {},
  steps: object[] = [],
) {
  const prod = aStage('prod', stage);
  prod.promotion.steps.push(...(steps as StepDefinition[]));
  const snapshot = aSnapshot([aStage('dev'), prod], {
    freight: [verified('bad', 2), ...freight],
    current: [entry],
    runs: [{ ...run, state: 'Failed', verification: 'Failed' }],
    ...more,
  });
  const found = chooseRollbackTarget(
    {
      snapshot,
      now: NOW,
      newId: () => 'id',
      decide: createDecider(snapshot, NOW),
    },
    prod,
    listCases(snapshot, prod, { enabled: true })[0],
    'policy:safe',
  );
  return 'members' in found ? found.members[0].id : Object.values(found)[0];
}

const NONE = 'prod has no earlier good version.';
const rejected = (stage?: string) => ({
  currentlyIn: {},
  clearedFor: {},
  verifiedIn: { prod: { verifiedAt: minutesAgo(9), longestSoakMs: 0 } },
  rejections: [
    { stage, by: 'user:default/ada', at: minutesAgo(1), reason: 'It leaks.' },
  ],
});

describe('the rollback target', () => {
  const good = verified('good', 9);

  it.each([
    [{}, false, 'Ada changed prod to hotfix outside Promotions (commit abc).'],
    [{ accepted: true }, false, 'good'],
    [{}, true, 'good'],
  ])('respects an outside change: %j, opt-out %s', (more, optOut, expected) => {
    const change = {
      commit: 'abc',
      author: 'Ada',
      committedAt: '',
      replaced: [],
      ...more,
    };
    const state = {
      stage: 'prod',
      repository: 'shop',
      branch: 'main',
      change,
      freight: [],
      value: 'hotfix',
      fields: [{ path: 'prod.yaml', key: ['tag'], value: 'hotfix' }],
    };
    const prod = { enabled: false, overwriteOutsideChanges: optOut };
    expect(
      back([good], { desiredStates: [state], autoPromotion: { prod } }),
    ).toBe(expected);
  });

  it.each<[string, FreightWithStatus[], string]>([
    ['was verified there last', [verified('old', 20), good], 'good'],
    ['was verified there', [good, someFreight('newer')], 'good'],
    ['was verified elsewhere', [verified('x', 9, { in: 'dev' })], NONE],
    ['is of another origin', [verified('x', 9, { origin: 'db' })], NONE],
    ['is rejected', [verified('x', 9, { status: rejected() })], NONE],
    [
      'is rejected there',
      [verified('x', 9, { status: rejected('prod') })],
      NONE,
    ],
    [
      'is rejected elsewhere',
      [verified('x', 9, { status: rejected('dev') })],
      'x',
    ],
    [
      'is the newer of two verified at the same time',
      [
        verified('a', 9, { createdAt: minutesAgo(30) }),
        verified('b', 9, { createdAt: minutesAgo(20) }),
      ],
      'b',
    ],
  ])('considers freight that %s', (_which, freight, expected) => {
    expect(back(freight)).toBe(expected);
  });

  it('is the most recently deployed, not the most recently verified', () => {
    const there = (id: string, first: number, left: number) =>
      someFreight(id, {
        status: {
          verifiedIn: {
            prod: {
              verifiedAt: minutesAgo(first),
              longestSoakMs: 0,
              leftAt: minutesAgo(left),
            },
          },
        },
      });
    expect(back([there('again', 60, 5), there('between', 30, 20)])).toBe(
      'again',
    );
  });

  it.each([
    ['prod', 'old'],
    ['dev', 'alias-good was rolled back in another stage.'],
  ])('is never a version that was rolled back in %s', (stage, result) => {
    const mark = { at: minutesAgo(7), by: 'policy:safe', promotionId: 'p' };
    const suspect = {
      ...good,
      status: { ...good.status, rolledBackFrom: { [stage]: mark } },
    };
    expect(back([suspect, verified('old', 20)])).toBe(result);
  });

  it('is refused if the last good version was withdrawn', () => {
    const withdrawn = { at: minutesAgo(7), reason: 'Gone.' };
    expect(back([{ ...good, withdrawn }, verified('old', 20)])).toBe(
      'alias-good was removed at source. Gone.',
    );
  });

  it('is a withdrawn version if the stage has copied it', () => {
    const withdrawn = { at: minutesAgo(7), reason: 'Gone.' };
    const steps = [{ uses: 'oci-copy', with: { to: 'registry.example/shop' } }];
    const artifacts = ['shop', 'worker'].map(name => ({
      kind: 'image' as const,
      name,
      repository: `build.example/${name}`,
      tag: '1.0.0',
    }));

    expect(back([{ ...good, withdrawn }], {}, {}, steps)).toBe('good');
    expect(back([{ ...good, withdrawn, artifacts }], {}, {}, steps)).toContain(
      'was removed at source',
    );
  });

  it('is refused in a manual stage', () => {
    expect(back([good], {}, { manual: true })).toBe(
      'The pipeline document allows only manual promotion to prod.',
    );
  });

  it.each([
    [{}, 'Automation is paused.'],
    [{ reason: 'Investigating.' }, 'Automation is paused: Investigating.'],
    [{ at: minutesAgo(5) }, 'Automation is paused.'],
    [{ at: minutesAgo(6) }, 'good'],
    [{ stage: 'dev' }, 'good'],
    [{ origin: 'db' }, 'good'],
  ])("respects a user's hold: %j", (hold, expected) => {
    const held = {
      stage: 'prod',
      origin: 'app',
      by: 'user:default/ada',
      at: minutesAgo(1),
      ...hold,
    };
    expect(back([good], { holds: [held] })).toBe(expected);
  });

  it('is refused if its promotion is already pending', () => {
    const pending = (
      ...[stage, freight, phase]: Parameters<typeof aPromotion>
    ) => back([good], { promotions: [aPromotion(stage, freight, phase)] });
    expect(pending('prod', 'good', 'Pending')).toBe(
      'A promotion of alias-good is already pending.',
    );
    expect(pending('prod', 'good', 'Failed')).toBe('good');
    expect(pending('dev', 'good', 'Pending')).toBe('good');
    expect(pending('prod', 'x', 'Pending')).toBe('good');
  });

  it('is blocked by an unmet gate of a policy, but not of the document', () => {
    const gate: Gate = { kind: 'expression', name: 'no', expression: 'false' };
    const mandatoryGates = { prod: [{ policy: 'strict', gate }] };
    expect(back([good], { mandatoryGates })).toMatch(
      /^alias-good is blocked\. .*false.*\.$/,
    );
    expect(back([good], {}, { gates: [gate] })).toBe('good');
  });
});

describe('an incident is detected', () => {
  const lost = aCondition('prod', 'Healthy', 'False');
  const watch = (target?: string, type = 'Healthy') => ({
    type,
    uses: 'http',
    config: {},
    every: MINUTE,
    timeout: MINUTE,
    ttl: HOUR,
    ...(target !== undefined && { target }),
  });
  const loss = (
    conditions: Condition[],
    of: Partial<StageRun> = {},
    more: {
      watches?: ReturnType<typeof watch>[];
      entry?: Partial<CurrentFreight>;
    } = {},
  ) => {
    const prod = aStage('prod', {
      targets: ['eu', 'us'],
      conditions: more.watches,
    });
    prod.healthy = ['Healthy'];
    const snapshot = aSnapshot([prod], {
      freight: [someFreight('bad')],
      current: [{ ...entry, ...more.entry }],
      runs: [{ ...run, ...of }],
      conditions,
    });
    return listCases(snapshot, prod, { enabled: true })[0]?.evidence.message;
  };
  const LOST = 'alias-bad is unhealthy in prod: Healthy is False.';

  it('if the run failed, unless a user aborted it', () => {
    const failed = {
      state: 'Failed',
      verification: 'Failed',
      message: 'HTTP 500.',
    } as const;
    expect(loss([], failed)).toBe('alias-bad failed in prod. HTTP 500.');
    expect(loss([], { ...failed, deploy: 'Failed', message: '' })).toBe(
      'alias-bad failed to deploy to prod.',
    );
    expect(loss([], { ...failed, abortedBy: 'user:default/ada' })).toBe(
      undefined,
    );
  });

  it('if the freight becomes unhealthy after its deployment', () => {
    expect(loss([])).toBeUndefined();
    expect(loss([lost])).toBe(LOST);
    expect(loss([lost], { deploy: 'Progressing' })).toBeUndefined();
    expect(loss([lost], { state: 'Superseded' })).toBeUndefined();
    expect(loss([lost], { freight: 'other' })).toBeUndefined();
  });

  it.each<[string, Partial<Condition>, string | undefined]>([
    ['of another stage', { stage: 'dev' }, undefined],
    ['of another type', { type: 'Smoke' }, undefined],
    ['that is Unknown', { status: 'Unknown' }, undefined],
    ['about the freight', { freight: 'bad' }, LOST],
    ['about other freight', { freight: 'good' }, undefined],
    [
      'of a target',
      { target: 'us', message: 'HTTP 500' },
      'alias-bad is unhealthy in prod/us: HTTP 500.',
    ],
    ['of a removed target', { target: 'ap' }, undefined],
  ])('depending on a condition %s', (_which, condition, why) => {
    expect(loss([{ ...lost, ...condition }])).toBe(why);
  });

  it('only from watched conditions, if any are watched', () => {
    const us = { ...lost, target: 'us' };
    const watches = [watch('eu'), watch('ap', 'Smoke')];
    expect(loss([us], {}, { watches })).toBeUndefined();
    expect(loss([lost], {}, { watches })).toBeUndefined();
    expect(loss([{ ...lost, target: 'eu' }], {}, { watches })).toContain(
      'prod/eu: Healthy is False.',
    );
    expect(loss([lost], {}, { watches: [watch('ap', 'Smoke')] })).toBe(LOST);
    const healthChecks = [watch('us')];
    expect(loss([us], {}, { watches, entry: { healthChecks } })).toContain(
      'prod/us: Healthy is False.',
    );
  });
});
