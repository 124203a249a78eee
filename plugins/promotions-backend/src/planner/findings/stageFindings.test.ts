import {
  FINDING_KINDS,
  FindingKind,
  matrixFields,
  stageState,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { STAGE_STATUSES } from '@promotions/backstage-plugin-promotions-common';
import {
  at,
  down,
  health,
  prod,
  run,
  UNHEALTHY,
} from '@promotions/testkit/snapshots';
import { stageFindings } from './stageFindings';

const PULL_REQUEST = 'https://git.example.com/pull/7';

const promotion = { id: 'p3', freight: ['v3'], startedAt: at(20) };
const rollback = { ...promotion, freight: ['v1'], rollback: { from: ['v2'] } };
const request = { ...promotion, startedAt: undefined, createdAt: at(20) };
const inState = (state: string, of: object = request, more = {}) => ({
  queue: [{ ...of, startedAt: undefined, request: { state, ...more } }],
});
const ended = (changes: object) => ({
  lastAttempt: { ...promotion, finishedAt: at(30), ...changes },
});
const landed = { id: 'p2', freight: ['v2'], finishedAt: at(30) };
const rolledBack = { kind: 'rolledBack', at: at(25) };
const failed = {
  phase: 'Failed',
  message: "Step 'step-3': HTTP 500.",
  cause: 'HTTP 500.',
};
const aborted = { phase: 'Aborted', message: 'Aborted by sam.' };
const partway = (changes: object) => {
  const { lastAttempt } = ended({ ...changes, desiredState: 'Changed' });
  const back = { freight: 'v2', requirements: [] };
  return { lastAttempt, lastInterrupted: lastAttempt, rollback: back };
};
const arrivedAt = (minute: number, freight = 'v3') => ({
  targets: [
    {
      name: 'eu',
      state: {
        freight,
        phase: 'Succeeded',
        drift: true,
        receivedAt: at(minute),
      },
    },
  ],
});
const failedTask = (title: string) => ({
  tasks: [
    {
      ...failed,
      state: 'Failed',
      title,
      blocking: true,
      round: 1,
      runId: 'r2',
    },
  ],
});
const deploying = { state: 'Progressing', deploy: 'Progressing' };
const unhealthy = health(UNHEALTHY);
const stall = { kind: 'stalled', message: 'No progress.', check: 'checkStep' };
const change = {
  commit: '4e1c0aa7',
  author: 'Sam',
  replaced: ['v2'],
  committedAt: at(40),
};
const reverted = { desired: [{ stage: 'prod', freight: ['v1'], change }] };
const pullRequest = (changes: object = {}) => ({
  conditions: [
    {
      type: 'PullRequestOpen',
      status: 'True',
      source: 'promotion:git-wait-for-pr',
      observedAt: at(30),
      url: PULL_REQUEST,
      ...changes,
    },
  ],
});
const autoRollback = (status: string, message?: string) => ({
  conditions: [{ type: 'RolledBack', status, freight: 'v2', message }],
});
const rolledBackTo2 = {
  id: 'p2',
  freight: ['v2'],
  phase: 'Succeeded',
  rollbackOf: 'v3',
  requestedBy: 'policy:safe',
  reason: 'HTTP 503.',
  startedAt: at(9),
};
const origin = (changes: object) => ({
  originNotes: [{ origin: 'app', message: 'No tags.', ...changes }],
});
const ready = { suggestion: { freight: 'v3', requirements: [] } };
const unknownVersion = (report: object) => ({
  external: true,
  current: [],
  runs: [],
  targets: [
    {
      name: 'eu',
      state: { revision: '4.0.0', value: '4.0.0', drift: true, ...report },
    },
  ],
});

const canary = (state: string, changes: object = {}) => ({
  conditions: [
    {
      type: 'Healthy',
      observedAt: at(60),
      diagnosis: {
        canaries: [
          {
            application: 'shop',
            name: 'web',
            revision: '2',
            step: 2,
            steps: 4,
            weight: 25,
            version: '2.0.0',
            stableVersion: '1.0.0',
            since: at(60),
            state,
            ...changes,
          },
        ],
      },
    },
  ],
});
const TRAFFIC = 'Traffic weights: 25% for 2.0.0, and 75% for 1.0.0.';

const workload = (fields: object) => ({
  conditions: [
    {
      type: 'Healthy',
      observedAt: at(60),
      workloads: [{ kind: 'Deployment', name: 'web', images: [], ...fields }],
    },
  ],
});
const unsynced = {
  external: true,
  desired: [{ freight: ['v3'], fields: [] }],
  targets: [{ name: 'eu', state: { phase: 'Succeeded', freight: 'v2' } }],
};

type StageKind = Exclude<FindingKind, `version${string}`>;

/** The facts, the summary and the actions of every kind. */
const CASES: Record<StageKind, [object, string, ...string[]]> = {
  unhealthy: [
    unhealthy,
    'prod is unhealthy: HTTP 503.',
    'rollBack v1',
    'investigate v2',
  ],
  podsFailing: [
    {
      ...run({ state: 'Progressing', deploy: 'Progressing' }),
      ...workload({
        state: 'progressing',
        replicas: 3,
        pods: [{ images: [], ready: 0, total: 1, reason: 'ErrImagePull' }],
      }),
    },
    'The pods of 2.0.0 are failing in prod: Deployment web has 0 of 3 new pods ready (ErrImagePull).',
    'checkPods v2',
    'rollBack v1',
  ],
  notSynced: [
    unsynced,
    'prod is not synced: Git has 3.0.0. The next sync deploys it.',
  ],
  badVersionInGit: [
    { ...unsynced, failedFreight: ['v3'] },
    'prod is not synced: Git has 3.0.0. The next sync deploys it. 3.0.0 failed in prod.',
    'revertInGit v3',
  ],
  rollbackPaused: [
    {
      ...canary('paused'),
      ...run({ state: 'Progressing', deploy: 'Progressing' }),
      lastSuccess: rolledBackTo2,
    },
    `The rollback of prod to 2.0.0 is paused: Rollout web of shop is waiting for a person at step 2 of 4. ${TRAFFIC}`,
    'finishRollback v2',
  ],
  canaryAborted: [
    canary('aborted', { weight: 0, message: 'Too many errors' }),
    'A rollout in prod was aborted: Rollout web of shop was aborted (Too many errors). Traffic weights: 0% for 2.0.0, and 100% for 1.0.0.',
    'retryCanary v2',
    'rollBack v1',
  ],
  canaryPaused: [
    canary('inconclusive'),
    `A rollout in prod is paused: Rollout web of shop has an inconclusive analysis at step 2 of 4. ${TRAFFIC}`,
    'continueCanary v2',
  ],
  canaryRunning: [
    canary('analyzing'),
    `A rollout in prod is in progress: Rollout web of shop is running its analysis at step 2 of 4. ${TRAFFIC}`,
    'wait v2',
  ],
  notStopped: [
    {
      lastSuccess: landed,
      objections: [{ promotion: landed, objection: rolledBack }],
    },
    '2.0.0 was released to prod before it could be stopped: Another stage rolled the version back after this request.',
    'rollBack v1',
  ],
  runsRejected: [
    {
      rejections: [
        { freight: 'v2', by: 'user:default/sam', reason: 'It leaks' },
      ],
    },
    'prod runs 2.0.0, which was rejected by sam: It leaks.',
    'rollBack v1',
    'withdrawRejection v2',
  ],
  unhealthyRollout: [
    {
      promotion: {
        ...promotion,
        problem: { kind: 'unhealthy', message: 'HTTP 503' },
      },
      ...unhealthy,
    },
    'prod is unhealthy while 3.0.0 rolls out: HTTP 503.',
    'abort v3',
  ],
  noResponse: [
    down('noResponse', { message: 'Connection refused' }),
    'prod is not responding: Connection refused.',
    'watch v2',
    'rollBack v1',
    'investigate v2',
  ],
  notReady: [
    down('notReady'),
    'prod is not ready: 0 of 3 pods.',
    'watch v2',
    'rollBack v1',
    'investigate v2',
  ],
  notHealthyYet: [
    { ...run(deploying), ...unhealthy },
    'prod is not healthy yet while 2.0.0 rolls out: HTTP 503.',
    'watchRollout v2',
    'rollBack v1',
  ],
  healthUnknown: [
    health({ message: 'Access denied' }),
    'The health of prod is unknown: Access denied.',
    'fixHealthCheck v2',
  ],
  heldBack: [
    {
      requests: [{ origin: 'app', sources: { direct: true } }],
      freight: [
        ['v2', '11.0.0', 2],
        ['v3', '1.5.0', 1],
      ].map(([id, version, rank]) => ({
        id,
        origin: 'app',
        artifacts: [{ kind: 'generic', name: 'app', version }],
        createdBy: 'user:default/ada',
        createdAt: `2026-01-0${3 - Number(rank)}T00:00:00.000Z`,
        madeAt: `2026-01-0${rank}T00:00:00.000Z`,
        status: { currentlyIn: {}, verifiedIn: {}, rejections: [] },
      })),
    },
    '11.0.0 blocks later versions in prod: 1.5.0 was built later, but has a lower number.',
    'retract v2',
  ],
  outage: [
    health({ message: 'Timed out', diagnosis: { outage: 'Cluster main' } }),
    'Cluster main cannot be read: Timed out.',
    'fixOutage',
  ],
  stalled: [
    run({ ...deploying, problem: stall }),
    'The release of 2.0.0 in prod is stalled: No progress.',
    'checkStep v2',
    'rollBack v1',
  ],
  rollbackStalled: [
    { promotion: { ...rollback, problem: stall } },
    'The rollback of prod to 1.0.0 is stalled: No progress.',
    'checkStep v1',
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
      ...run({
        state: 'Failed',
        verification: 'Failed',
        rerunnable: ['verification'],
      }),
      ...failedTask('Smoke test'),
    },
    '2.0.0 is not verified in prod: Smoke test failed (HTTP 500).',
    'rollBack v1',
    'verifyAgain v2',
  ],
  tasksFailed: [
    {
      ...run({
        state: 'Failed',
        promotionTasks: 'Failed',
        rerunnable: ['verification', 'promotionTasks'],
      }),
      ...failedTask('Changelog'),
    },
    'The release of 2.0.0 in prod is incomplete: Changelog failed (HTTP 500).',
    'rollBack v1',
    'rerunTasks v2',
  ],
  promotionFailed: [
    ended(failed),
    'The promotion of 3.0.0 to prod failed: HTTP 500.',
    'retry v3',
  ],
  deployedLate: [
    { ...partway(failed), ...arrivedAt(35) },
    'prod now runs 3.0.0, although its promotion failed: HTTP 500.',
    'retry v3',
    'rollBack v2',
  ],
  failedPartway: [
    partway(failed),
    '3.0.0 may be partly deployed to prod: HTTP 500.',
    'retry v3',
    'rollBack v2',
  ],
  deploymentUndone: [
    partway({ ...failed, landing: { rollout: { state: 'undone' } } }),
    '3.0.0 failed in prod, and is still in git: HTTP 500. Helm restored 2.0.0.',
    'rollBack v2',
    'retry v3',
  ],
  notDeployed: [
    {
      ...partway(failed),
      desired: [{ freight: ['v3'] }],
      targets: [{ state: { phase: 'Succeeded', freight: 'v2' } }],
    },
    '3.0.0 was written for prod, but no target has deployed it: HTTP 500.',
    'retry v3',
    'rollBack v2',
  ],
  rollbackFailed: [
    ended({ ...rollback, ...failed }),
    'prod was not rolled back to 1.0.0: HTTP 500.',
    'rollBack v1',
    'retry v1',
  ],
  rollbackRefused: [
    autoRollback('False', 'No earlier version.'),
    'prod was not rolled back from 2.0.0: No earlier version.',
    'investigate v2',
  ],
  rollbackDue: [
    autoRollback('Unknown', 'In 5m.'),
    'prod may be rolled back from 2.0.0: In 5m.',
    'investigate v2',
  ],
  abortedPartway: [
    partway(aborted),
    '3.0.0 may be partly deployed to prod: Aborted by sam.',
    'rollBack v2',
    'retry v3',
  ],
  aborted: [
    ended(aborted),
    '3.0.0 was stopped before it changed prod: Aborted by sam.',
  ],
  rollbackCalledOff: [
    {
      lastInterrupted: {
        ...rollback,
        ...aborted,
        finishedAt: at(30),
        rollback: { from: ['v2'], calledOff: true },
      },
    },
    '2.0.0 stays in prod, and is not marked as rolled back: Only a rejection keeps it from other stages.',
    'reject v2',
  ],
  starved: [
    {
      isStarved: true,
      suggestion: {
        freight: 'v3',
        requirements: [{ kind: 'soak', status: 'Waiting' }],
      },
    },
    'The last three versions were replaced upstream before the verification or soak time that prod requires.',
    'pauseUpstream',
  ],
  rolledBack: [
    { lastSuccess: rolledBackTo2, ...autoRollback('True') },
    'prod was rolled back to 2.0.0: HTTP 503.',
    'releaseFixAndResume v2',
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
            ineffective: { tag: '3.0.0', freight: 'v2' },
          },
        },
      ],
    },
    'prod still has 2.0.0: Sam changed the tag of prod to 3.0.0 (commit 4e1c0aa7), but the digest still selects 2.0.0.',
    'restore v2',
  ],
  changedOutside: [
    reverted,
    'prod no longer matches 2.0.0: Sam changed prod to 1.0.0 outside Promotions (commit 4e1c0aa7).',
    'keep v1',
    'restore v2',
  ],
  unknownPromotion: [
    {
      desired: [
        {
          ...reverted.desired[0],
          change: { ...change, claimedPromotion: 'P1' },
        },
      ],
    },
    'Git may be ahead of the database, which has 2.0.0 in prod: Commit 4e1c0aa7 changed prod to 1.0.0. It claims promotion P1, which the database has not recorded.',
    'catchUp v2',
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
    'wait v3',
  ],
  promoting: [{ promotion }, '3.0.0 is being promoted to prod.', 'wait v3'],
  rollingBack: [
    { promotion: rollback },
    'prod is rolling back to 1.0.0.',
    'waitForRollback v1',
  ],
  waitingForMerge: [
    { promotion, ...pullRequest() },
    '3.0.0 enters prod when its pull request is merged.',
    'merge v3',
  ],
  mergeBlocked: [
    { promotion, ...pullRequest({ reason: 'Blocked', message: 'Frozen.' }) },
    'The pull request of 3.0.0 for prod must not be merged yet: Frozen.',
    'waitForMergeBlock v3',
    'overrideMergeBlock v3',
  ],
  mergeUnwanted: [
    {
      ...run(deploying),
      ...pullRequest(),
      objections: [{ promotion: landed, objection: rolledBack }],
    },
    'The pull request of 2.0.0 for prod must not be merged: Another stage rolled the version back after this request.',
    'closePullRequest v2',
    'rollBack v1',
  ],
  mergeConflict: [
    { promotion, ...pullRequest({ reason: 'Conflict', message: 'Conflict.' }) },
    'The pull request of 3.0.0 for prod cannot be merged: Conflict.',
    'resolveConflict v3',
    'abort v3',
  ],
  deploying: [run(deploying), '2.0.0 is deploying to prod.', 'wait v2'],
  verifying: [
    run({ state: 'Progressing', verification: 'Progressing' }),
    '2.0.0 is being verified in prod.',
    'wait v2',
  ],
  finishing: [
    run({ state: 'Progressing', promotionTasks: 'Progressing' }),
    'The promotion tasks of 2.0.0 are running in prod.',
    'wait v2',
  ],
  running: [{ runs: [] }, '2.0.0 is deployed to prod.'],
  adopted: [
    { current: [{ origin: 'app', freight: 'v2', adoptedFrom: [] }], runs: [] },
    '2.0.0 was adopted in prod after a restore: It is not verified.',
    'verifyAdopted v2',
  ],
  verified: [{}, '2.0.0 is verified in prod.'],
  notPromoted: [
    { current: [], runs: [], desired: [{ freight: ['v1'] }] },
    'Git has a version for prod, but nothing was promoted yet.',
  ],
  empty: [
    { current: [], runs: [] },
    'No version has been promoted to prod yet.',
  ],
  notReported: [
    { external: true, current: [], runs: [], targets: [{ name: 'eu' }] },
    'No version has been reported for prod yet.',
  ],
  unknownVersion: [
    unknownVersion({ phase: 'Succeeded' }),
    'prod has an unknown version: No other stage can take 4.0.0 until the origin has found it.',
  ],
  unknownVersionFailed: [
    unknownVersion({ phase: 'Failed', message: 'The hook failed' }),
    'An unknown version failed in prod: 4.0.0: The hook failed.',
    'changeAtSource',
  ],
  passesOn: [
    { controlFlow: true },
    'Versions pass through prod when its requirements are met.',
  ],
  committed: [
    {
      isOnlyGit: true,
      missingEvidence: { gap: 'unwatched', message: 'nothing watches it' },
    },
    '2.0.0 is committed for prod: nothing watches it.',
    'checkWorkloads v2',
  ],
  syncWindow: [
    { promotion, waitingSteps: [{ waitingFor: 'window' }] },
    'The release of 3.0.0 in prod is waiting for a sync window.',
    'waitForWindow v3',
  ],
  waiting: [
    { promotion, waitingSteps: [{ waitingFor: 'time', message: 'Until 9.' }] },
    'The release of 3.0.0 in prod is waiting: Until 9.',
    'wait v3',
  ],
  rollbackRequested: [
    { queue: [{ ...rollback, startedAt: undefined }] },
    'A rollback of prod to 1.0.0 is requested.',
    'waitForRollback v1',
  ],
  needsApproval: [
    { queue: [request], awaitingApproval: ['v3'] },
    '3.0.0 needs approval for prod.',
    'approve v3',
  ],
  queued: [
    { queue: [request] },
    '3.0.0 is waiting to enter prod.',
    'waitForPromotion v3',
  ],
  sourceUnreadable: [
    health({
      status: 'True',
      message: 'No such file',
      diagnosis: { sourceError: true },
    }),
    'The manifests of prod cannot be read: No such file.',
    'fixSource v2',
  ],
  notApplied: [
    health({
      status: 'True',
      message: 'Helm upgrade failed',
      observedAt: at(60),
      diagnosis: { notApplied: true },
    }),
    'The deployment tool cannot apply the last change to prod: Helm upgrade failed.',
    'fixApply v2',
  ],
  behindPromotion: [
    {
      promotion: { id: 'p1', freight: ['v1'], createdAt: at(50) },
      waitingSteps: [{ waitingFor: 'person' }],
      queue: [
        { ...request, createdAt: at(55), decision: { verdict: 'Eligible' } },
      ],
    },
    '3.0.0 cannot enter prod until the running promotion ends.',
    'endRunning v1',
  ],
  needsOverride: [
    inState('needsOverride', rollback),
    'The rollback of prod to 1.0.0 needs an override.',
    'override v1',
    'decline v1',
  ],
  rollbackNeedsApproval: [
    inState('needsApproval', rollback),
    'The rollback of prod to 1.0.0 needs approval.',
    'approve v1',
    'override v1',
  ],
  requestOutdated: [
    inState('outdated', rollback),
    'The rollback of prod to 1.0.0 needs confirmation.',
    'confirm v1',
    'withdraw v1',
  ],
  requestUnattainable: [
    inState('unattainable', request, { requirements: ['release'] }),
    'The requirements for the promotion of 3.0.0 to prod cannot be met.',
    'addApprovers v3',
    'withdraw v3',
  ],
  requestRejected: [
    inState('rejected'),
    'The promotion of 3.0.0 to prod was rejected.',
    'withdraw v3',
  ],
  requestDeclined: [
    inState('declined', rollback),
    'The override for the rollback of prod to 1.0.0 was declined.',
    'withdraw v1',
  ],
  setup: [
    { suggestion: { ...ready.suggestion, setupWarning: 'No grant.' } },
    'The setup of prod is incomplete: No grant.',
    'fixSetup',
  ],
  paused: [
    { holds: [{ origin: 'app', by: 'user:default/ada', reason: 'Fair.' }] },
    'Automation is paused in prod by ada: Fair. Users with the permission promotions.hold.manage can resume it.',
    'resume',
  ],
  unproven: [
    {
      ...ready,
      autoPromotion: { enabled: true, reason: 'none', message: 'Waiting.' },
      policyWait: {
        newest: ['v3'],
        since: at(30),
        obstacle: {
          message: 'It has not run.',
          action: 'runFirst',
          isWait: true,
        },
      },
    },
    'Automatic promotion to prod is waiting: It has not run.',
    'runFirst v3',
  ],
  manual: [
    {
      ...ready,
      policyWait: {
        newest: ['v3'],
        since: at(30),
        obstacle: { message: 'Major.', action: 'promote' },
      },
    },
    'No policy promotes 3.0.0 to prod: Major.',
    'promote v3',
  ],
  allPaused: [
    { automationPaused: true },
    'All automation is paused.',
    'resumeAll',
  ],
  originFailing: [
    origin({ failed: true }),
    'No new version can arrive from app: No tags.',
    'fixOrigin',
  ],
  tagsExcluded: [
    {
      excludedTags: [
        { origin: 'app', stages: [{ name: 'prod', tag: '3f2a1bc' }] },
      ],
    },
    'New builds do not become versions: The image subscription leaves out tags such as 3f2a1bc, which prod runs.',
    'includeTags',
  ],
  originWaiting: [
    origin({ waiting: true }),
    'No new version can arrive from app: No tags.',
    'publish',
  ],
};

const findings = (facts: object, minute = 61) =>
  stageFindings(prod(facts), new Date(at(minute)));
const kinds = (facts: object, minute?: number) =>
  findings(facts, minute).map(it => `${it.detailOf ? '>' : ''}${it.kind}`);
const actionsOf = (facts: object, kind?: string) =>
  findings(facts)
    .find(it => it.kind === (kind ?? it.kind))
    ?.actions.map(it => `${it.kind} ${it.freight}`.trim());

describe.each(Object.entries(CASES))('%s', (kind, [facts, text, ...all]) => {
  it('has its summary and its actions', () => {
    expect(findings(facts).find(it => it.kind === kind)?.summary).toBe(text);
    expect(actionsOf(facts, kind)).toEqual(all);
  });

  it('has the same actions during a freeze', () => {
    const frozen = { ...prod(facts).rollback, verdict: 'Blocked' };
    expect(actionsOf({ ...facts, rollback: frozen }, kind)).toEqual(all);
  });
});

it('offers the version that still serves while the pods of a rollback crash', () => {
  const pods = [
    { images: [], ready: 0, total: 1 },
    { images: [], ready: 3, total: 3, isOld: true },
  ];
  const state = {
    phase: 'Failed',
    freight: 'v2',
    running: 'v3',
    unhealthySince: at(60),
    receivedAt: at(60),
  };
  const crashing = {
    ...run({ state: 'Failed', deploy: 'Failed' }),
    ...workload({ state: 'failed', replicas: 3, pods }),
    lastSuccess: rolledBackTo2,
    targets: [{ name: 'eu', state }],
  };
  expect(actionsOf(crashing, 'deployFailed')).toEqual([
    'investigate v2',
    'promoteServing v3',
    'rollBack v1',
  ]);
});

it('does not advise waiting for a suspended deployment', () => {
  const paused = {
    ...run({ state: 'Progressing', deploy: 'Progressing' }),
    ...health({ reason: 'Suspended' }),
  };
  expect(actionsOf(paused, 'deploying')).toEqual(['resumeSuspended v2']);
});

describe('the released state', () => {
  it.each(STAGE_STATUSES)('%s follows from the finding of its name', state => {
    expect(FINDING_KINDS).toContain(state);
    expect(stageState(findings(CASES[state][0]))[0]).toBe(state);
  });

  it.each<[StageKind, object]>([
    ['notReady', { state: 'running' }],
    ['healthUnknown', { state: 'running' }],
    ['waitingForMerge', { state: 'promoting' }],
    ['stalled', { state: 'deploying' }],
    ['changedOutside', { state: 'drifted' }],
    ['notHealthyYet', { state: 'deploying', unhealthy: true }],
    ['verified', { state: 'verified' }],
  ])('of %s is in the matrix', (kind, fields) => {
    expect(matrixFields(findings(CASES[kind][0]))).toMatchObject(fields);
  });
});

it('warns whoever merges of an objection that does not stop the promotion', () => {
  const manual = { ...promotion, trigger: 'user' };
  const objections = [
    { promotion: manual, objection: { kind: 'failedUpstream', at: at(40) } },
  ];
  expect(
    findings({ ...CASES.waitingForMerge[0], objections })[0].summary,
  ).toContain('failed verification upstream after this request');
});

describe('health', () => {
  it('advises restoring after a revert only once its pods stay down', () => {
    const firstAction = (minute: number) =>
      findings({ ...reverted, ...down('notReady') }, minute).find(
        ({ kind }) => kind === 'changedOutside',
      )?.actions[0].kind;
    expect([61, 70].map(firstAction)).toEqual(['keep', 'restore']);
  });

  it.each(['notReady', 'noResponse'])(
    '%s is gray at once, and needs the owners after five minutes',
    kind => {
      const since = at(60);
      expect(findings(down(kind), 64)).toMatchObject([
        { kind, tone: 'waiting', needs: 'nobody', since },
      ]);
      expect(findings(down(kind), 65)).toMatchObject([
        { kind, tone: 'danger', needs: 'owners', since },
      ]);
    },
  );

  it('reports a failing image that was set by hand as drift, unless a release is in progress', () => {
    const diagnosis = { unexpectedImages: ['shop:hotfix'], commits: ['1a2b'] };
    const failing = health({ ...UNHEALTHY, diagnosis });
    const edited = { ...failing, conditions: failing.health };
    expect(kinds(edited)).toEqual(['unhealthy', 'drifted']);
    expect(findings(edited)[1].summary).toContain(
      'unning shop:hotfix, expected 2.0.0',
    );
    expect(actionsOf(edited)).toEqual(['restore v2', 'rollBack v1']);
    expect(kinds({ ...edited, ...run(deploying) })).not.toContain('drifted');
  });

  it('notifies nobody of an image that was set by hand while its pods start', () => {
    const diagnosis = { health: 'notReady', unexpectedImages: ['shop:1.0.0'] };
    const starting = health({ status: 'Unknown', diagnosis });
    const all = findings({ ...starting, conditions: starting.health });
    expect(all.find(it => it.kind === 'drifted')?.needs).toBe('nobody');
  });

  it('says that a rollback has to wait for the git host', () => {
    const outage = { system: 'Git host example.com', since: at(50) };
    const facts = { ...unhealthy, desired: [{ freight: ['v2'], outage }] };
    expect(findings(facts)[0].actions[0].text).toBe(
      'Roll back prod to 1.0.0, which has to wait until Git host example.com can be reached.',
    );
    const requirements = [{ id: 'stop', kind: 'freeze', status: 'Unmet' }];
    const frozen = { ...facts, rollback: { freight: 'v1', requirements } };
    expect(findings(frozen)[0].actions[0].text).toContain(
      'which needs an override and has to wait until',
    );
  });

  it('waits for a longer grace period', () => {
    const facts = { ...down('notReady'), gracePeriod: 10 * 60_000 };
    expect(findings(facts, 69)[0].needs).toBe('nobody');
    expect(findings(facts, 70)[0].needs).toBe('owners');
  });

  it('ignores pods that start during a rollout, until it stalls', () => {
    const starting = down('notReady');
    expect(kinds({ ...run(deploying), ...starting }, 600)).toEqual([
      'deploying',
    ]);
    expect(kinds({ ...CASES.stalled[0], ...starting }, 75)).toEqual([
      'stalled',
      '>notReady',
      '>deploying',
    ]);
  });

  it('times each target by itself', () => {
    const [suspended] = health({ target: 'eu', reason: 'Suspended' }).health;
    const later = { lastTransitionAt: at(600), healthyUntil: at(600) };
    const [denied] = health({ ...later, message: 'Denied' }).health;
    const facts = { health: [suspended, denied] };
    expect(findings(facts, 604)).toMatchObject([{ needs: 'nobody' }]);
    expect(findings(facts, 605)).toMatchObject([
      { needs: 'owners', cause: { message: 'Denied', conditions: [{}, {}] } },
    ]);
  });

  it('is not green if no workload confirms the version', () => {
    const report = { phase: 'Succeeded', freight: 'v2' };
    const targets = [{ state: { ...report, imageMatch: 'unconfirmed' } }];
    expect(findings({ targets })).toMatchObject([
      { kind: 'verified', tone: 'neutral' },
    ]);
  });

  it('does not let a rollout hide an outage that began before it', () => {
    const later = { promotion: { ...promotion, startedAt: at(61) } };
    expect(kinds({ ...down('notReady'), ...later }, 62)).toEqual([
      'notReady',
      'promoting',
    ]);
  });

  it('belongs to the target, whichever version it runs', () => {
    const other = health({ ...UNHEALTHY, freight: 'v1', observedAt: at(60) });
    expect(kinds(other)).toEqual(['healthUnknown']);
    expect(kinds({ ...reverted, ...other })).toEqual([
      'unhealthy',
      'changedOutside',
    ]);
    const otherRevision = (state: string) =>
      kinds({ ...reverted, ...down(state, { reason: 'OtherRevision' }) });
    expect(otherRevision('unhealthy')).toEqual(['unhealthy', 'changedOutside']);
    expect(otherRevision('healthy')).toEqual(['changedOutside']);
  });

  it('is not green if the source has never been healthy, or never reported', () => {
    const never = down('noResponse', { healthyUntil: undefined });
    expect(findings(never, 600)).toMatchObject([
      { needs: 'nobody', summary: expect.stringContaining('never been') },
    ]);
    expect(findings({ healthy: ['Healthy'] })).toMatchObject([
      {
        kind: 'healthUnknown',
        summary: expect.stringContaining('nothing reports it'),
      },
    ]);
  });

  it('is unknown once a report has expired', () => {
    const reported = health({
      status: 'True',
      observedAt: at(60),
      expiresAt: at(62),
    });
    expect(kinds(reported, 61)).toEqual(['verified']);
    expect(kinds(reported, 62)).toEqual(['healthUnknown']);
  });

  it('leaves the outage of a cluster to the administrators', () => {
    expect(findings(CASES.outage[0], 600)).toMatchObject([
      { kind: 'outage', needs: 'administrators' },
      { kind: 'healthUnknown', needs: 'nobody', detailOf: 'outage' },
    ]);
  });
});

it('reports a version that has not run once, and needs the owners after a day', () => {
  const [facts] = CASES.unproven;
  expect(findings(facts, 24 * 60 + 29)).toMatchObject([
    { kind: 'verified' },
    { kind: 'unproven', tone: 'waiting', needs: 'nobody' },
  ]);
  expect(findings(facts, 24 * 60 + 30)).toMatchObject([
    { kind: 'unproven', tone: 'warning', needs: 'owners' },
    { kind: 'verified' },
  ]);
});

it('needs the owners after a day for a version that a policy leaves to a user', () => {
  const [facts] = CASES.manual;
  const needs = (minutes: number) =>
    findings(facts, minutes).find(it => it.kind === 'manual')?.needs;
  expect([needs(24 * 60 + 29), needs(24 * 60 + 30)]).toEqual([
    'nobody',
    'owners',
  ]);
});

it('does not advise waiting for a promotion that is being aborted', () => {
  const advise = (more: object) =>
    actionsOf(
      { ...reverted, promotion: { ...promotion, ...more } },
      'changedOutside',
    );

  expect(advise({})).toEqual(['wait v3']);
  expect(advise({ abortRequestedBy: 'user:default/sam' })).toEqual([
    'keep v1',
    'restore v2',
  ]);
});

it('advises a rollback after an edited tag only if the edit has marked the version', () => {
  const rolledBackFrom = { prod: { kind: 'git', ineffective: true } };
  const status = { verifiedIn: {}, rejections: [], rolledBackFrom };
  const freight = prod({}).freight.map(it =>
    it.id === 'v2' ? { ...it, status } : it,
  );

  expect(actionsOf({ ...CASES.changeIneffective[0], freight })).toEqual([
    'rollBack v1',
    'restore v2',
  ]);
});

describe('a lower version that was created later', () => {
  it.each([
    ['verified', {}, false],
    ['rolled back', { rolledBackFrom: { prod: {} } }, true],
  ])('below one that a final stage has %s', (_, marks, isBlocked) => {
    const facts = CASES.heldBack[0] as { freight: Array<{ status: object }> };
    const [highest, lower] = facts.freight;
    const status = { ...highest.status, verifiedIn: { prod: {} }, ...marks };
    const freight = [{ ...highest, status }, lower];
    expect(
      kinds({ ...facts, finalStages: ['prod'], freight }).includes('heldBack'),
    ).toBe(isBlocked);
  });

  it.each([
    ['a typo in a leading number', ['11.0.0', '1.2.0'], true],
    [
      'a typo in the last number, after two builds',
      ['1.1.11', '1.1.3', '1.1.2'],
      true,
    ],
    [
      'two hotfixes of the previous release',
      ['2.0.0', '1.9.2', '1.9.1'],
      false,
    ],
    ['one hotfix of the previous release', ['2.0.0', '1.9.1'], false],
    ['builds that finish out of order', ['1050', '1045'], false],
  ])(
    'from an origin is judged by its numbers: %s',
    (_, versions, isBlocked) => {
      const facts = CASES.heldBack[0] as { freight: object[] };
      const freight = versions.map((version, n) => ({
        ...facts.freight[0],
        id: `v${n + 2}`,
        artifacts: [{ kind: 'generic', name: 'app', version }],
        createdBy: 'origin:app',
        createdAt: `2026-01-0${n === 0 ? 1 : 9 - n}T00:00:00.000Z`,
        madeAt: `2026-01-0${9 - n}T00:00:00.000Z`,
      }));
      expect(kinds({ ...facts, freight }).includes('heldBack')).toBe(isBlocked);
    },
  );

  it.each([
    ['git had it, and no origin lists it', { createdBy: 'promotions' }],
    [
      'it is a baseline',
      {
        status: {
          currentlyIn: {},
          verifiedIn: {},
          rejections: [],
          baselineOf: { dev: { replacedAt: at(0), destination: '' } },
        },
      },
    ],
  ])('is not blocked if %s', (_, changes) => {
    const facts = CASES.heldBack[0] as { freight: object[] };
    const [higher, lower] = facts.freight;
    expect(kinds(facts)).toContain('heldBack');
    expect(
      kinds({ ...facts, freight: [higher, { ...lower, ...changes }] }),
    ).not.toContain('heldBack');
  });
});

describe('two things at once', () => {
  it.each<[StageKind, StageKind, string[]]>([
    ['unhealthy', 'promotionFailed', ['unhealthy', 'promotionFailed']],
    ['unhealthy', 'verificationFailed', ['unhealthy', 'verificationFailed']],
    [
      'unhealthy',
      'waitingForMerge',
      ['unhealthy', 'waitingForMerge', '>promoting'],
    ],
    [
      'changedOutside',
      'mergeConflict',
      ['mergeConflict', '>promoting', 'changedOutside'],
    ],
    ['changedOutside', 'drifted', ['changedOutside', '>drifted']],
    ['deployFailed', 'promoting', ['deployFailed', 'promoting']],
    ['paused', 'originFailing', ['originFailing', 'verified', 'paused']],
  ])('%s and %s', (a, b, expected) => {
    expect(kinds({ ...CASES[a][0], ...CASES[b][0] })).toEqual(expected);
  });

  it('leads with a health problem that needs nobody yet', () => {
    const facts = { ...CASES.notHealthyYet[0], ...CASES.originFailing[0] };
    expect(kinds(facts)[0]).toBe('notHealthyYet');
  });

  it('explains unknown health by the promotion during which it began', () => {
    const since = (minute: number) => ({
      ...partway(failed),
      ...health({ healthyUntil: at(minute), lastTransitionAt: at(minute) }),
    });
    expect(kinds(since(25))).toEqual(['failedPartway', '>healthUnknown']);
    expect(kinds(since(35))).toEqual(['failedPartway', 'healthUnknown']);
  });

  it('forgets a failed rollback once a later promotion has changed git', () => {
    const facts = { ...ended({ ...rollback, ...failed }), promotion };
    const inGit = (id: string) => ({ ...facts, desired: [{ freight: [id] }] });
    expect(kinds(inGit('v2')).join()).toContain('rollbackFailed');
    expect(kinds(inGit('v3')).join()).not.toContain('rollbackFailed');
  });

  it('reports no drift if a target has completed a failed rollback', () => {
    const facts = {
      ...partway({ ...rollback, ...failed }),
      ...arrivedAt(35, 'v1'),
    };
    expect(kinds(facts)).toEqual(['deployedLate', 'verified']);
    expect(actionsOf(facts)).toEqual(['retry v1']);
    expect(kinds({ ...facts, ...unhealthy })).toContain('rollbackFailed');
  });

  it('asks nobody to merge a pull request that its step has given up', () => {
    const source = 'promotion:git-merge-pr';
    const facts = pullRequest({ source, reason: 'Unmergeable' });
    expect(kinds({ promotion, ...facts })).toEqual(['promoting', 'verified']);
  });

  it('keeps the failed run of another origin', () => {
    const [own] = run({}).runs;
    const other = { id: 'r1', promotionId: 'p1', freight: 'v1' };
    const failure = { ...own, ...other, state: 'Failed', deploy: 'Failed' };
    expect(findings({ runs: [own, failure] })).toMatchObject([
      { kind: 'deployFailed', freight: ['v1'] },
    ]);
  });

  it('keeps a partial promotion after a later one has failed early', () => {
    const later = ended({ ...failed, id: 'p4', freight: ['v1'] });
    expect(kinds({ ...partway(failed), ...later })).toEqual([
      'failedPartway',
      'promotionFailed',
      'verified',
    ]);
  });

  it('names only the versions that an outside change has replaced', () => {
    const config = { origin: 'config', freight: 'v3', since: at(10) };
    const current = [...prod({}).current, config];
    expect(findings({ ...reverted, current })[0].title).toBe(
      'prod no longer matches 2.0.0.',
    );
  });
});

describe('advice follows the cause', () => {
  const because = (diagnosis: object) => health({ ...UNHEALTHY, diagnosis });

  it('offers a rollback second, with the question that it fails', () => {
    const [{ actions }] = findings(because({ shared: true }));
    expect(actions.map(({ text }) => text)).toEqual([
      'Check what changed in prod, and its logs. Then fix the cause, or release a fixed version.',
      'Roll back prod to 1.0.0. That may not help. The failure is that of another workload or change.',
    ]);
  });

  it('waits for the parent of an Application that has its values inline', () => {
    const state = {
      freight: 'v1',
      phase: 'Succeeded',
      drift: true,
      expected: 'v2',
      imageMatch: 'overridden',
      receivedAt: at(12),
    };
    const fields = [{ key: ['spec', 'source', 'helm', 'valuesObject', 'tag'] }];
    const all = findings({
      ...run(deploying),
      targets: [{ name: 'eu', state }],
      desired: [{ freight: ['v2'], fields }],
    });
    expect(all.map(({ kind }) => kind)).not.toContain('drifted');
    expect(all.map(({ summary }) => summary).join()).toContain(
      'which its parent has not synced yet',
    );
  });

  it('does not suspect a version whose Flux object is shared', () => {
    const diagnosis = { health: 'unhealthy', shared: true };
    const facts = health({ reason: 'OtherRevision', diagnosis });
    expect(actionsOf(facts)).toEqual(['investigate v2', 'rollBack v1']);
    expect(actionsOf({ ...facts, ...arrivedAt(35) })).toEqual([
      'investigate v2',
      'rollBack v1',
    ]);
  });

  it('suspects the version if an object that is not shared fails too', () => {
    const shared = health({ ...UNHEALTHY, diagnosis: { shared: true } });
    const own = health({ ...UNHEALTHY, type: 'Other' });
    const facts = { ...shared, health: [...shared.health!, ...own.health!] };
    expect(actionsOf(facts)).toContain('rollBack v1');
  });

  it('does not restore a version while a change in the cluster may be ending its outage', () => {
    const diagnosis = { health: 'notReady', unexpectedImages: ['app:1.0.0'] };
    const [starting] = down('notReady', {
      type: 'Argo',
      diagnosis,
      downSince: at(61),
    }).health;
    const facts = {
      health: [...unhealthy.health, starting],
      conditions: [starting],
      lastDowntime: { startedAt: at(60) },
    };
    expect(findings(facts).find(it => it.kind === 'drifted')).toMatchObject({
      needs: 'nobody',
      actions: [{ kind: 'investigate' }, { kind: 'restore' }],
    });
  });

  it('shows a rollback that failed after its version was set in the cluster', () => {
    const lastAttempt = {
      ...rollback,
      ...failed,
      freight: ['v1'],
      createdAt: at(36),
      finishedAt: at(37),
    };
    expect(kinds({ lastAttempt, ...arrivedAt(35, 'v1') })).toContain(
      'rollbackFailed',
    );
  });

  it('does not blame the health source for a suspension', () => {
    expect(actionsOf(health({ reason: 'Suspended' }))).toEqual([]);
  });

  it('promotes again what was deleted', () => {
    expect(actionsOf(because({ missing: true }))).toEqual(['redeploy v2']);
  });

  it('does not suspect a version that has run for days', () => {
    const late = health({ ...UNHEALTHY, downSince: at(3000) });
    expect(actionsOf(late)).toEqual(['investigate v2', 'rollBack v1']);
  });

  it('rolls a partial promotion back if the target has become unhealthy', () => {
    const facts = { ...partway(failed), ...unhealthy };
    expect(actionsOf(facts)?.[0]).toBe('rollBack v2');
    expect(actionsOf(facts, 'failedPartway')?.[0]).toBe('rollBack v2');
  });

  it('restores the version if a change by hand has broken the stage', () => {
    expect(actionsOf({ ...reverted, ...unhealthy })).toEqual(['restore v2']);
  });

  it('does not wait for an automatic promotion that a change by hand stops', () => {
    const facts = {
      ...reverted,
      promotion: { ...promotion, trigger: 'policy' },
    };
    expect(actionsOf(facts, 'changedOutside')).toEqual([
      'keep v1',
      'restore v2',
    ]);
  });

  it('merges the pull request of a rollback', () => {
    const facts = { ...unhealthy, promotion: rollback, ...pullRequest() };
    expect(findings(facts)[0]).toMatchObject({
      kind: 'unhealthy',
      actions: [{ text: `Review and merge ${PULL_REQUEST}` }],
    });
  });

  it('says that the pull request is that of a rollback', () => {
    expect(findings({ promotion: rollback, ...pullRequest() })[0].summary).toBe(
      '1.0.0 enters prod when its pull request is merged: The merge starts the rollback.',
    );
  });

  it('says that a rollback needs an override, and then who can grant it', () => {
    const requirements = [{ kind: 'freeze', status: 'Waiting' }];
    const frozen = { ...unhealthy, rollback: { freight: 'v1', requirements } };
    const advice = (facts: object) => findings(facts)[0].actions[0].text;
    expect(advice(frozen)).toBe(
      'Roll back prod to 1.0.0, which needs an override.',
    );
    expect(advice({ ...frozen, ...CASES.needsOverride[0] })).toMatch(
      /^Ask a user with the permission .* to override/,
    );
  });

  it('leads to the request to keep a version, not to restoring the other', () => {
    const keep = inState('needsApproval', { ...request, freight: ['v1'] });
    expect(actionsOf({ ...reverted, ...keep }, 'changedOutside')).toEqual([
      'approve v1',
    ]);
  });

  it('finds no drift while a promotion keeps what git has and the target runs', () => {
    const keeping = {
      promotion: rollback,
      targets: [{ name: 'eu', state: { drift: true, freight: 'v1' } }],
      ...pullRequest(),
    };
    const inGit = (id: string) => ({
      desired: [{ stage: 'prod', freight: [id] }],
    });
    expect(kinds({ ...keeping, ...inGit('v1') })).not.toContain('drifted');
    expect(kinds({ ...keeping, ...inGit('v2') })).toContain('drifted');
  });

  it('does not advise keeping a version that has broken the stage', () => {
    const facts = { ...reverted, ...unhealthy };
    expect(actionsOf(facts, 'changedOutside')).toEqual([
      'restore v2',
      'keep v1',
    ]);
  });

  it.each([
    [{}, 'Tag 2.0.0 was deleted. Roll back prod to 1.0.0.'],
    [
      { rollback: undefined },
      'Tag 2.0.0 was deleted. Push it again, or release another version to prod.',
    ],
  ])('does not advise restoring a deleted tag', (more, text) => {
    const warnings = [{ kind: 'withdrawn', message: 'Tag 2.0.0 was deleted' }];
    const dryRun = {
      decide: ([freight]: string[]) => ({
        freight,
        requirements: [],
        ...(freight === 'v2' && { warnings }),
      }),
    };
    const facts = prod({ ...reverted, ...unhealthy, dryRun, ...more });
    const { actions } = stageFindings(facts, new Date(at(61))).find(
      ({ kind }) => kind === 'changedOutside',
    )!;
    expect(actions[0].text).toBe(text);
  });

  it('does not offer a rollback that is already requested', () => {
    const facts = { ...unhealthy, ...CASES.rollbackRequested[0] };
    expect(actionsOf(facts)).toEqual(['waitForRollback v1']);
  });

  it('says "rolling back" until the target runs the earlier version', () => {
    const facts = CASES.rolledBack[0];
    expect(kinds({ ...facts, ...run(deploying) })).toEqual(['rollingBack']);
    expect(kinds(facts)).toEqual(['rolledBack', 'verified']);
  });
});
