import {
  aCommit,
  afterSyncs,
  OTHER_PROMOTION,
  OWN_SYNC,
  RELEASE_COMMIT,
  Sync,
  at,
  down,
  health,
  prod,
  run,
  UNHEALTHY,
} from '@promotions/testkit/snapshots';
import { listFailures } from '../../execution/releases';
import { QUESTIONS } from '../../model';
import { StageFacts } from '../stageFacts';
import { assessRollback } from './assess';

const DAY = 24 * 60;
const JOB = { type: 'Healthy', resource: 'CronJob report', since: at(5) };
const SETTING = aCommit('Raise the pool size', 50);

const failsAt = (minute: number, changes: object = {}) =>
  health({
    ...UNHEALTHY,
    downSince: at(minute),
    lastTransitionAt: at(minute),
    ...changes,
  });

const unhealthy = (diagnosis?: object) => failsAt(60, { diagnosis });

const released = (changes: object, landing: object = {}) => ({
  lastSuccess: {
    id: 'p2',
    phase: 'Succeeded',
    freight: ['v2'],
    landing: { state: 'landed', at: at(10), failing: [], ...landing },
    ...changes,
  },
});

/** 1.0.0 was replaced in that minute, with these failures. */
const left = (leftWith: object[], minute = 10) => ({
  freight: prod({}).freight.map(it => ({
    ...it,
    status: {
      rejections: [],
      verifiedIn:
        it.id === 'v1' ? { prod: { leftAt: at(minute), leftWith } } : {},
    },
  })),
});

/** The promotion of 3.0.0 has failed. */
const interrupted = (landing: object, desiredState = 'Changed') => ({
  lastInterrupted: {
    id: 'p3',
    phase: 'Failed',
    freight: ['v3'],
    desiredState,
    createdAt: at(40),
    finishedAt: at(45),
    landing: { at: at(41), failing: [], ...landing },
  },
});

const target = (state: object, name = 'eu') => ({
  name,
  state: { freight: 'v2', phase: 'Succeeded', receivedAt: at(50), ...state },
});

const failedSync = {
  ...run({ state: 'Failed', deploy: 'Failed' }),
  targets: [target({ phase: 'Failed', failedSince: at(11) })],
};

const failedVerification = run({
  state: 'Failed',
  verification: 'Failed',
  finishedAt: at(60),
});

const later = (changes: Sync): Sync => ({ at: at(50), ...changes });
const read = (...commits: Array<typeof SETTING>) => ({
  read: { commits, isComplete: true },
});
const deployed = { ...run({ finishedAt: at(12) }), targets: [target({})] };
const BAD_SETTING = later({ changedResources: true, ...read(SETTING) });

/** Each row has a situation, and the questions that it answers with no. */
const CASES: Array<[string, StageFacts, string[]]> = [
  ['a check fails after a release', prod(unhealthy()), []],
  ['pods are not ready', prod(down('notReady')), []],
  ['a sync fails', prod(failedSync), []],
  ['a verification fails', prod(failedVerification), []],
  ['a step fails after the push', prod(interrupted({})), []],

  ['a check fails after 23 hours', prod(failsAt(23 * 60)), []],
  [
    'a check fails after 25 hours',
    prod(failsAt(25 * 60)),
    ['recentRelease: oldRelease'],
  ],
  [
    'a shared target was not healthy at the landing, and its pods are unknown',
    prod({ ...unhealthy(), ...released({}, { sharesUnready: true }) }),
    ['nothingElse: unreadyBefore'],
  ],
  [
    'that target names the resource that fails',
    prod({
      ...unhealthy({ resources: ['Deployment web'] }),
      ...released({}, { sharesUnready: true }),
    }),
    [],
  ],
  [
    'the release is a rollback',
    prod({ ...unhealthy(), ...released({ rollback: { from: ['v3'] } }) }),
    ['recentRelease: rollback'],
  ],
  [
    'a promotion may have changed nothing',
    prod({ ...unhealthy(), ...interrupted({}, 'Unknown') }),
    ['recentRelease: notLanded'],
  ],

  [
    'a step times out while the controller waits',
    prod(interrupted({ rollout: { state: 'pending' } })),
    ['presentFailure: blocked'],
  ],
  [
    'the controller tries a failed sync again',
    prod({
      ...run({ state: 'Progressing', deploy: 'Progressing' }),
      targets: [target({ phase: 'Started', failedSince: at(11) })],
    }),
    ['presentFailure: retrying'],
  ],
  [
    'it does so after the step has given up',
    prod({
      ...interrupted({ rollout: { state: 'failed' } }),
      targets: [target({ freight: 'v3', phase: 'Started' })],
    }),
    ['presentFailure: retrying'],
  ],
  [
    'the controller cannot apply a later commit',
    prod(
      health({
        status: 'True',
        observedAt: at(60),
        diagnosis: { notApplied: true },
      }),
    ),
    ['presentFailure: blocked'],
  ],

  [
    'no earlier version is good',
    prod({ ...unhealthy(), rollback: undefined }),
    ['betterWayBack: noWayBack'],
  ],
  [
    "last night's job had failed before the release",
    prod({
      ...unhealthy({ resources: [JOB.resource] }),
      ...released({}, { failing: [JOB] }),
      ...left([JOB]),
    }),
    ['betterWayBack: wayBackFailing'],
  ],
  [
    'the release adds a failure to that',
    prod({
      ...unhealthy({ resources: [JOB.resource, 'Deployment web'] }),
      ...released({}, { failing: [JOB] }),
      ...left([JOB]),
    }),
    [],
  ],
  [
    'the way back had a failure that has ended',
    prod({ ...unhealthy({ resources: ['Deployment web'] }), ...left([JOB]) }),
    ['betterWayBack: wayBackFailing'],
  ],
  [
    'git could not be applied before the release either',
    prod({ ...failedSync, ...left([{ type: 'Applied', since: at(5) }]) }),
    ['betterWayBack: wayBackFailing'],
  ],
  [
    'the failure began with an earlier release, which the way back also undoes',
    prod({
      ...failsAt(5),
      ...released({}, { failing: [{ type: 'Healthy', since: at(5) }] }),
      ...left([], 4),
    }),
    [],
  ],
  [
    'that release was days old by then',
    prod({
      ...failsAt(5),
      ...released({}, { failing: [{ type: 'Healthy', since: at(5) }] }),
      ...left([], -2 * DAY),
    }),
    ['recentRelease: oldRelease'],
  ],

  ['only the release was synced', afterSyncs([OWN_SYNC]), []],
  [
    'the same, while git is down',
    afterSyncs([{ at: at(10) }], {}, 'Timed out.'),
    [],
  ],
  [
    'a commit was deployed together with the release',
    afterSyncs([
      { ...OWN_SYNC, ...read(aCommit('Log more', 8), RELEASE_COMMIT) },
    ]),
    [],
  ],
  [
    'a commit was deployed before the release',
    afterSyncs([{ at: at(8), ...read(aCommit('Log more', 8)) }, OWN_SYNC]),
    [],
  ],
  [
    'a commit followed the release',
    afterSyncs([OWN_SYNC, BAD_SETTING]),
    ['nothingElse: otherChange'],
  ],
  [
    "another team's promotion followed it",
    afterSyncs([OWN_SYNC, later(read(OTHER_PROMOTION))]),
    ['nothingElse: otherChange'],
  ],
  [
    'a sync that changed nothing followed that commit',
    afterSyncs([
      OWN_SYNC,
      BAD_SETTING,
      { at: at(55), changedResources: false },
    ]),
    ['nothingElse: otherChange'],
  ],
  [
    'the controller says that a commit changed nothing',
    afterSyncs([
      OWN_SYNC,
      later({ changedResources: false, ...read(SETTING) }),
    ]),
    [],
  ],
  [
    'git has no commit to the deployed paths',
    afterSyncs([OWN_SYNC, later(read())]),
    [],
  ],
  [
    'git has not answered yet',
    afterSyncs([OWN_SYNC, later({})]),
    ['nothingElse: changesUnread'],
  ],
  [
    'git cannot be read',
    afterSyncs([OWN_SYNC, later({})], {}, 'Timed out.'),
    ['nothingElse: changesUnread'],
  ],
  [
    'git cannot be read, but the controller has changed resources',
    afterSyncs(
      [{ at: at(10) }, later({ changedResources: true })],
      {},
      'Timed out.',
    ),
    ['nothingElse: otherChange'],
  ],
  [
    'a commit followed the failure',
    afterSyncs([
      OWN_SYNC,
      { at: at(65), changedResources: true, ...read(aCommit('Try this', 64)) },
    ]),
    [],
  ],
  [
    'the controller recorded an earlier commit only after the failure',
    afterSyncs([OWN_SYNC, { ...BAD_SETTING, at: at(65) }]),
    ['nothingElse: otherChange'],
  ],
  [
    'the controller applied an earlier commit after its own check had failed',
    (facts => ({
      ...facts,
      conditions: facts.conditions.map(it => ({ ...it, type: 'Healthy' })),
    }))(afterSyncs([OWN_SYNC, { ...BAD_SETTING, at: at(65) }])),
    [],
  ],
  [
    'the release needed no sync, and a commit followed it',
    afterSyncs([BAD_SETTING]),
    ['nothingElse: otherChange'],
  ],
  [
    'a setting had made pods unready when the release landed',
    afterSyncs(
      [{ ...BAD_SETTING, at: at(7), ...read(aCommit('Raise', 7)) }, OWN_SYNC],
      failsAt(13, { downSince: at(8), unhealthySince: at(13) }),
    ),
    ['nothingElse: otherChange'],
  ],
  [
    'a setting failed its check after the release had landed, and before it arrived',
    afterSyncs(
      [
        { ...BAD_SETTING, at: at(42), ...read(aCommit('Raise', 40)) },
        { ...OWN_SYNC, at: at(44), read: { writer: RELEASE_COMMIT.writer } },
      ],
      { ...failsAt(42), ...interrupted({ rollout: { state: 'failed' } }) },
    ),
    ['nothingElse: otherChange'],
  ],
  [
    'the pods of the release before were starting when it landed',
    afterSyncs(
      [{ ...OWN_SYNC, at: at(7) }, OWN_SYNC],
      failsAt(13, { downSince: at(8), unhealthySince: at(13) }),
    ),
    [],
  ],
  [
    'the release took two upgrades',
    afterSyncs(
      [
        OWN_SYNC,
        { at: at(11), from: [], to: [], changedResources: true, ...read() },
      ],
      deployed,
    ),
    [],
  ],
  [
    'the values changed in the cluster after the release was deployed',
    afterSyncs(
      [
        OWN_SYNC,
        later({ from: [], to: [], changedResources: true, ...read() }),
      ],
      deployed,
    ),
    ['nothingElse: otherChange'],
  ],
  [
    'the only upgrade that Helm still lists came after the release was deployed',
    afterSyncs([later({ changedResources: true, read: {} })], deployed),
    ['nothingElse: otherChange'],
  ],
  [
    'the release has left the list of syncs',
    afterSyncs(
      [20, 21, 22, 23, 24].map(it => ({ at: at(it), changedResources: false })),
    ),
    ['nothingElse: changesUnknown'],
  ],
  [
    'a commit preceded a failed verification',
    afterSyncs([OWN_SYNC, BAD_SETTING], { health: [], ...failedVerification }),
    [],
  ],
  [
    'the failed task ran read-only',
    prod({
      ...failedVerification,
      tasks: [{ runId: 'r2', state: 'Failed', readOnly: 'Frozen.' }],
    }),
    ['nothingElse: readOnlyTask'],
  ],
  [
    'only another workload fails',
    prod(unhealthy({ shared: true })),
    ['nothingElse: otherWorkload'],
  ],
  [
    'a resource was deleted',
    prod(unhealthy({ missing: true })),
    ['nothingElse: deleted'],
  ],
  [
    'a user set another version in the cluster',
    prod({ ...unhealthy(), targets: [target({ freight: 'v1', drift: true })] }),
    ['nothingElse: otherVersion'],
  ],
  [
    'the failing target still has the earlier version',
    prod({
      ...failsAt(60, { target: 'us' }),
      targets: [target({}), target({ freight: 'v1' }, 'us')],
    }),
    ['nothingElse: notReached'],
  ],

  [
    'a requirement refuses the rollback',
    prod({ ...unhealthy(), rollback: { freight: 'v1', verdict: 'Blocked' } }),
    ['possible: refused'],
  ],
];

it.each(CASES)('assesses a rollback if %s', (_, facts, expected) => {
  const failure = listFailures(facts).at(-1)!;
  const answers = assessRollback(facts, failure, facts.rollback);
  const doubts = QUESTIONS.flatMap(question =>
    answers[question] ? `${question}: ${answers[question]?.code}` : [],
  );
  expect(doubts).toEqual(expected);
});

it('finds no failure once the controller has deployed what the step gave up on', () => {
  const facts = prod({
    ...interrupted({ rollout: { state: 'failed' } }),
    targets: [target({ freight: 'v3' })],
  });
  expect(listFailures(facts)).toEqual([]);
});

it('counts a failure to deploy from the first attempt', () => {
  const failedAgain = run({
    state: 'Failed',
    deploy: 'Failed',
    finishedAt: at(30),
  });
  expect(listFailures(prod({ ...failedSync, ...failedAgain }))).toMatchObject([
    { cause: 'deployment', since: at(11) },
  ]);
});
