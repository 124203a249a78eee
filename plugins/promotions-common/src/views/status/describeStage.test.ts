import type { BoardStage } from '../../api';
import { Freight, STAGE_STATUSES } from '../../model';
import { describeStage } from './describeStage';
import { matrixSituation } from './situationOf';
import { SituationName, SITUATIONS } from './situations';
import { stageState } from './stageState';

const freight = [1, 2, 3].map(
  n =>
    ({
      id: `v${n}`,
      origin: 'app',
      artifacts: [{ kind: 'generic', name: 'app', version: `${n}.0.0` }],
    } as Freight),
);

const at = (hour: number) => `2026-01-01T0${hour}:00:00.000Z`;
const PULL_REQUEST = 'https://git.example.com/pull/7';

const run = (changes: object) => ({
  run: {
    freight: 'v2',
    round: 1,
    state: 'Succeeded',
    deploy: 'Succeeded',
    verification: 'Succeeded',
    promotionTasks: 'Succeeded',
    ...changes,
  },
});

/** prod runs 2.0.0 and ran 1.0.0 before. Has only the fields that are read. */
const prod = (changes: object) =>
  ({
    name: 'prod',
    current: [{ origin: 'app', freight: 'v2', since: at(1) }],
    conditions: [],
    queue: [],
    targets: [],
    rollback: { freight: 'v1', verdict: 'Eligible', requirements: [] },
    ...run({}),
    ...changes,
  } as unknown as BoardStage);

const promotion = { freight: ['v3'], startedAt: at(2) };
const rollback = { ...promotion, freight: ['v1'], rollback: { from: ['v2'] } };
const ended = (changes: object) => ({
  lastPromotion: { ...promotion, finishedAt: at(3), ...changes },
});
const failed = { phase: 'Failed', message: "Step 'step-3': HTTP 500." };
const aborted = { phase: 'Aborted', message: 'Aborted by sam.' };
const partway = (changes: object) => ({
  ...ended({ ...changes, desiredState: 'Changed' }),
  rollback: { freight: 'v2', requirements: [] },
});
const failedTask = (title: string) => ({
  tasks: [{ ...failed, state: 'Failed', title, blocking: true, round: 1 }],
});
const unhealthy = { type: 'Healthy', status: 'False', message: 'HTTP 503' };
const outage = { kind: 'unhealthy', message: 'HTTP 503' };
const stall = { kind: 'stalled', message: 'No progress.' };
const change = { commit: '4e1c0aa7', author: 'Sam', replaced: ['v2'] };
const reverted = { desired: [{ stage: 'prod', freight: ['v1'], change }] };
const waitingForMerge = {
  type: 'PullRequestOpen',
  status: 'True',
  source: 'promotion:git-wait-for-pr',
  observedAt: at(3),
  url: PULL_REQUEST,
};

/** The facts, the sentence and the actions of every situation. */
const CASES: Record<SituationName, [object, string, ...string[]]> = {
  unhealthy: [
    { conditions: [unhealthy] },
    'prod is unhealthy: HTTP 503.',
    'rollBack v1',
  ],
  unhealthyRollout: [
    { promotion: { ...promotion, problem: outage }, conditions: [unhealthy] },
    'prod is unhealthy while 3.0.0 rolls out: HTTP 503.',
    'abort v3',
  ],
  stalled: [
    run({ state: 'Progressing', deploy: 'Progressing', problem: stall }),
    'The release of 2.0.0 in prod is stalled: No progress.',
    'rollBack v1',
  ],
  rollbackStalled: [
    { promotion: { ...rollback, problem: stall } },
    'The rollback of prod to 1.0.0 is stalled: No progress.',
    'abort v1',
  ],
  deployFailed: [
    {
      ...run({ state: 'Failed', deploy: 'Failed' }),
      targets: [{ state: { phase: 'Failed', message: 'Image not found' } }],
    },
    '2.0.0 failed to deploy to prod: Image not found.',
    'rollBack v1',
    'promoteAgain v2',
  ],
  verificationFailed: [
    {
      ...run({ state: 'Failed', verification: 'Failed' }),
      ...failedTask('Smoke test'),
      rerunnable: ['verification'],
    },
    '2.0.0 is not verified in prod: Smoke test failed (HTTP 500).',
    'verifyAgain v2',
    'rollBack v1',
  ],
  tasksFailed: [
    {
      ...run({ state: 'Failed', promotionTasks: 'Failed' }),
      ...failedTask('Changelog'),
      rerunnable: ['verification', 'promotionTasks'],
    },
    'The release of 2.0.0 in prod is incomplete: Changelog failed (HTTP 500).',
    'rerunTasks v2',
    'rollBack v1',
  ],
  promotionFailed: [
    ended(failed),
    'The promotion of 3.0.0 to prod failed: HTTP 500.',
    'retry v3',
  ],
  failedPartway: [
    partway(failed),
    '3.0.0 may be partly deployed to prod: HTTP 500.',
    'rollBack v2',
    'retry v3',
  ],
  rollbackFailed: [
    ended({ ...rollback, ...failed }),
    'prod was not rolled back to 1.0.0: HTTP 500.',
    'rollBack v1',
  ],
  abortedPartway: [
    partway(aborted),
    '3.0.0 may be partly deployed to prod: Aborted by sam.',
    'rollBack v2',
  ],
  // The stage is still verified. Its card also shows the promotion.
  aborted: [ended(aborted), '2.0.0 is verified in prod.'],
  rolledBack: [
    {
      ...ended({ phase: 'Succeeded', rollbackOf: 'v3', reason: 'HTTP 503.' }),
      conditions: [{ type: 'RolledBack', status: 'True' }],
    },
    'prod was rolled back to 2.0.0: HTTP 503.',
  ],
  changeIneffective: [
    {
      desired: [
        {
          stage: 'prod',
          freight: ['v2'],
          change: {
            ...change,
            replaced: [],
            ineffective: { tag: '1.0.0', freight: 'v2' },
          },
        },
      ],
    },
    'prod still has 2.0.0: Sam changed the tag of prod to 1.0.0 (commit 4e1c0aa7), but the digest still selects 2.0.0.',
    'rollBack v1',
    'restore v2',
  ],
  changedOutside: [
    reverted,
    'prod no longer matches 2.0.0: Sam changed prod to 1.0.0 outside Promotions (commit 4e1c0aa7).',
    'keep v1',
    'restore v2',
  ],
  drifted: [
    { targets: [{ name: 'eu', state: { drift: true, revision: '9.0.0' } }] },
    'prod has drifted from 2.0.0: eu reports 9.0.0.',
    'restore v2',
  ],
  aborting: [
    { promotion: { ...promotion, abortRequestedBy: 'user:default/ada' } },
    'The promotion of 3.0.0 to prod is being aborted.',
  ],
  promoting: [{ promotion }, '3.0.0 is being promoted to prod.'],
  rollingBack: [{ promotion: rollback }, 'prod is rolling back to 1.0.0.'],
  waitingForMerge: [
    { promotion, conditions: [waitingForMerge] },
    '3.0.0 enters prod when its pull request is merged.',
    'merge v3',
  ],
  deploying: [
    run({ state: 'Progressing', deploy: 'Progressing' }),
    '2.0.0 is deploying to prod.',
  ],
  verifying: [
    run({ state: 'Progressing', verification: 'Progressing' }),
    '2.0.0 is being verified in prod.',
  ],
  finishing: [
    run({ state: 'Progressing', promotionTasks: 'Progressing' }),
    '2.0.0 is verified in prod, and its tasks are running.',
  ],
  running: [{ run: undefined }, '2.0.0 is deployed to prod.'],
  verified: [{}, '2.0.0 is verified in prod.'],
  notPromoted: [
    { current: [], desired: [{ freight: ['v1'] }] },
    'Git has a version for prod, but nothing was promoted yet.',
  ],
  empty: [{ current: [] }, 'No version has been promoted to prod yet.'],
  passesOn: [
    { controlFlow: true },
    'Versions pass through prod when its requirements are met.',
  ],
};

const describeProd = (facts: object) => describeStage(prod(facts), freight);
const actionsOf = (facts: object) =>
  describeProd(facts).actions.map(it => `${it.kind} ${it.freight}`);

describe.each(Object.entries(CASES))('%s', (row, [facts, text, ...actions]) => {
  it('has its sentence and its actions', () => {
    expect(describeProd(facts)).toMatchObject({
      name: row === 'aborted' ? 'verified' : row,
      sentence: text,
    });
    expect(actionsOf(facts)).toEqual(actions);
  });

  it('has the same actions during a freeze', () => {
    const frozen = { ...prod(facts).rollback, verdict: 'Blocked' };
    expect(actionsOf({ ...facts, rollback: frozen })).toEqual(actions);
  });

  it('looks the same in the matrix', () => {
    const { name, label, tone } = describeProd(facts);
    const [state] = stageState(prod(facts));
    expect(matrixSituation({ state, situation: name })).toEqual({
      name,
      label,
      tone,
    });
  });
});

it('has a row for every released state', () => {
  expect(Object.keys(SITUATIONS)).toEqual(
    expect.arrayContaining([...STAGE_STATUSES]),
  );
});

it('falls back to the state for a situation of a newer backend', () => {
  expect(matrixSituation({ state: 'verified', situation: 'x' }).label).toBe(
    'Verified',
  );
});

it('links the pull request in its advice', () => {
  expect(describeProd(CASES.waitingForMerge[0]).actions[0].advice).toBe(
    `Review and merge ${PULL_REQUEST}`,
  );
});

it('names the conflict of any pull request that it waits for', () => {
  const message = 'Pull request #2 conflicts with branch "main".';
  const conflict = { ...waitingForMerge, reason: 'Conflict', message };
  const conditions = [waitingForMerge, conflict];
  expect(describeProd({ promotion, conditions })).toMatchObject({
    sentence: expect.stringContaining(message),
    advice: `Resolve the conflict in ${PULL_REQUEST}, or abort and promote again.`,
  });
});

it('advises the merge that ends a drift, and no restore during a rollback', () => {
  const facts = { ...CASES.drifted[0], ...CASES.waitingForMerge[0] };
  expect(actionsOf(facts)).toEqual(['merge v3', 'restore v2']);
  expect(actionsOf({ ...facts, promotion: rollback })).toEqual(['merge v1']);
});

it('names only the versions that an outside change has replaced', () => {
  const current = [
    ...prod({}).current,
    { origin: 'config', freight: 'v3', since: at(1) },
  ];
  expect(describeProd({ ...reverted, current }).sentence).toMatch(
    /^prod no longer matches 2\.0\.0: /,
  );
});

describe('an unhealthy stage', () => {
  const sick = (name: SituationName, ...others: object[]) => ({
    ...CASES[name][0],
    conditions: [unhealthy, ...others],
  });

  it.each<[SituationName, string[]]>([
    ['deploying', ['rollBack v1']],
    ['verificationFailed', ['rollBack v1', 'verifyAgain v2']],
    ['promotionFailed', ['rollBack v1', 'retry v3']],
    ['abortedPartway', ['rollBack v2']],
    ['changedOutside', ['restore v2']],
    ['promoting', []],
  ])('has one way back while it is %s', (name, actions) => {
    expect(actionsOf(sick(name))).toEqual(actions);
  });

  it('does not hide behind a promotion that failed without a change', () => {
    expect(describeProd(sick('promotionFailed')).sentence).toBe(
      'prod is unhealthy: HTTP 503.',
    );
  });

  it('does not hide behind a pull request', () => {
    expect(
      describeProd(sick('waitingForMerge', waitingForMerge)),
    ).toMatchObject({
      label: 'Waiting for merge, unhealthy',
      tone: 'warning',
      actions: [{ kind: 'rollBack' }, { kind: 'merge' }],
    });
  });

  it('does not offer a rollback that is already requested', () => {
    expect(actionsOf({ ...sick('unhealthy'), queue: [rollback] })).toEqual([]);
  });
});
