import { compareInstants, toMillis } from '../lib/time/instant';
import { ActionKind, FindingKind, isLiveRequest } from '../model';
import { driftedTargets, hasDrift, outsideChangeIn } from '../rules/desired';
import { isSetupProblem } from '../rules/gates/setup';
import { isRollbackPromotion } from '../rules/rollbackMarks';
import {
  hasPassed,
  MAX_RELEASE_AGE_MS,
  OTHER_CHANGE,
} from '../execution/lifecycle';
import { hasSharedFailure } from './checks/health';
import { currentIds, DOWN, Draft } from './Draft';
import {
  Advice,
  isRequested,
  possibleAction,
  wayBack,
} from './possibleActions';
import {
  awaitedPullRequests,
  openReleases,
  Release,
  stallOf,
} from './releases';
import { objectionIn, StageFacts } from './stageFacts';

type Candidates = Array<ActionKind | false | undefined>;
type Adviser = (finding: Draft, facts: StageFacts, all: Draft[]) => Candidates;

/** The actions that can address each kind of finding, best first. */
const ADVICE: Record<FindingKind, Candidates | Adviser> = {
  unhealthy: afterHealthLoss,
  unhealthyRollout: ['abort'],
  noResponse: whileDown,
  notReady: whileDown,
  notStopped: ['rollBack'],
  rollbackFailed: (_, facts) => [
    !hasSharedFailure(facts) && 'rollBack',
    'retry',
  ],
  failedPartway: afterPartialPromotion,
  notDeployed: ['retry', 'rollBack'],
  deployedLate: (_, { lastInterrupted }) => [
    'retry',
    !isRollbackPromotion(lastInterrupted) && 'rollBack',
  ],
  deployFailed: (finding, facts) =>
    otherCause(facts) ?? [
      !isAfterRollback(finding, facts) && 'rollBack',
      'promoteAgain',
    ],
  verificationFailed: afterFailedTasks('verifyAgain'),
  tasksFailed: afterFailedTasks('rerunTasks'),
  promotionFailed: ['retry'],
  rollbackRefused: (_, facts) => otherCause(facts) ?? ['investigate'],
  mergeUnwanted: ['closePullRequest', 'rollBack'],
  mergeConflict: ['resolveConflict', 'abort'],
  rollbackStalled: (finding, facts) => [checkOf(finding, facts), 'abort'],
  stalled: (finding, facts) => [
    checkOf(finding, facts),
    'abort',
    finding.runId !== undefined && 'rollBack',
  ],
  notHealthyYet: ({ runId }) => [
    'watchRollout',
    runId !== undefined && 'rollBack',
  ],
  rollbackDue: ['investigate'],
  abortedPartway: ['rollBack', 'retry'],
  changeIneffective: ['rollBack', 'restore'],
  changedOutside: afterOutsideChange,
  drifted: afterDrift,
  outage: ['fixOutage'],
  healthUnknown: afterUnknownHealth,
  originFailing: ({ cause }) => [cause.system ? 'fixOutage' : 'fixOrigin'],
  runsRejected: ['rollBack', 'withdrawRejection'],
  aborting: ['wait'],
  mergeBlocked: ['waitForMergeBlock', 'overrideMergeBlock'],
  waitingForMerge: ({ needs }) => [needs === 'nobody' && 'wait', 'merge'],
  rollingBack: ['waitForRollback'],
  promoting: ['wait'],
  deploying: ['wait'],
  verifying: ['wait'],
  finishing: ['wait'],
  running: [],
  verified: [],
  notPromoted: [],
  empty: [],
  passesOn: [],
  rolledBack: ({ needs }) => [needs !== 'nobody' && 'releaseFixAndResume'],
  aborted: [],
  workloadsUnchecked: ['checkWorkloads'],
  syncWindow: ['waitForWindow'],
  waiting: ({ needs }) => [needs === 'nobody' ? 'wait' : 'waitForPerson'],
  // Another user's request can make the approval attainable.
  needsOverride: (finding, facts) => [
    'override',
    'decline',
    isRollbackRequest(finding, facts) &&
      facts.rollback?.requirements.some(it => it.approval?.unattainable) &&
      'rollBack',
  ],
  rollbackNeedsApproval: ['approve', 'override'],
  rollbackRequested: ['waitForRollback'],
  needsApproval: ['approve'],
  queued: ['waitForPromotion'],
  requestOutdated: ['confirm', 'withdraw'],
  requestUnattainable: ({ gate }) => [
    gate !== undefined && gate !== 'origin' && 'addApprovers',
    'withdraw',
  ],
  requestRejected: ({ promotionId }) => [
    promotionId ? 'withdraw' : 'releaseOther',
  ],
  requestDeclined: ['withdraw'],
  setup: ['fixSetup'],
  paused: ({ cause }) => [cause.origin === undefined ? 'promote' : 'resume'],
  manual: ['promote'],
  allPaused: ['resumeAll'],
  originWaiting: ['publish'],
  versionFailed: ['promoteAgain'],
  versionRolledBack: ['releaseFixOrRepeat'],
  versionWaiting: (finding, facts) => [forRequirement(finding, facts)],
  versionPassedOver: ['useNewer'],
  versionNotPromoted: (_, { controlFlow, permissions }) => [
    controlFlow && 'wait',
    permissions?.promote === false ? 'askToPromote' : 'promote',
  ],
};

/** Problems that a rollback or another promotion ends. */
const ENDED_BY_RELEASE: FindingKind[] = [
  'unhealthy',
  'noResponse',
  'notReady',
  'notStopped',
  'rollbackFailed',
  'failedPartway',
  'notDeployed',
  'deployedLate',
  'deployFailed',
  'verificationFailed',
  'tasksFailed',
  'promotionFailed',
  'abortedPartway',
  'changeIneffective',
  'changedOutside',
  'drifted',
  'runsRejected',
];

/**
 * Returns the actions that address the cause of a finding and are possible now.
 * Requirements and permissions never remove one: they decide where it leads.
 */
export function adviceFor(
  finding: Draft,
  facts: StageFacts,
  all: Draft[],
): Advice[] {
  // No release undoes the commit that a health check blames.
  if (finding.cause.conditions && finding.cause.commits) {
    return [possibleAction('revertCommit', finding, facts)!];
  }
  const remedy =
    ENDED_BY_RELEASE.includes(finding.kind) && remedyFor(finding, facts, all);
  const subject = remedy || finding;
  const entry = ADVICE[subject.kind];
  const kinds =
    typeof entry === 'function' ? entry(subject, facts, all) : entry;
  const actions = [...new Set(kinds)]
    .flatMap(kind => (kind && possibleAction(kind, subject, facts)) || [])
    .filter(action => !isRequested(action, facts));
  return actions.length === 0 && ENDED_BY_RELEASE.includes(finding.kind)
    ? [lastResort(finding, facts)]
    : actions;
}

/** The findings that say how far a release has come. */
const PROGRESS: FindingKind[] = [
  'unhealthyRollout',
  'mergeUnwanted',
  'mergeConflict',
  'rollbackStalled',
  'stalled',
  'aborting',
  'mergeBlocked',
  'waitingForMerge',
  'rollingBack',
  'promoting',
  'deploying',
  'needsOverride',
  'rollbackNeedsApproval',
  'rollbackRequested',
  'needsApproval',
  'queued',
];

/** Problems that keeping or restoring a version ends. */
const MISMATCHES: FindingKind[] = [
  'changedOutside',
  'changeIneffective',
  'drifted',
];

/** Returns the finding of the release that is on its way to end the problem. */
function remedyFor(problem: Draft, facts: StageFacts, all: Draft[]) {
  const release = openReleases(facts).find(it =>
    it.run
      ? it.subject.runId !== problem.runId &&
        it.run.deploy === 'Progressing' &&
        isAfter(it, problem)
      : isOnItsWay(it, problem, facts),
  );
  const { promotionId, runId }: Partial<Draft> = release?.subject ?? {
    promotionId: facts.queue
      .filter(isLiveRequest)
      .find(
        it =>
          isRollbackPromotion(it) ||
          (MISMATCHES.includes(problem.kind) && isInStage(it.freight, facts)),
      )?.id,
  };
  return all.find(
    it =>
      (promotionId ?? runId) !== undefined &&
      it.promotionId === promotionId &&
      it.runId === runId &&
      PROGRESS.includes(it.kind),
  );
}

function isAfter({ since }: Release, problem: Draft): boolean {
  return compareInstants(since, problem.since ?? since) >= 0;
}

/** A pull request can stay open for days, so a red stage waits only for a way back. */
function isOnItsWay(promotion: Release, problem: Draft, facts: StageFacts) {
  return (
    awaitedPullRequests(facts, promotion).length === 0 ||
    promotion.isRollback ||
    isInStage(promotion.subject.freight, facts) ||
    (problem.tone !== 'danger' && isAfter(promotion, problem))
  );
}

function isInStage(freight: string[], facts: StageFacts): boolean {
  const held = [...currentIds(facts), outsideChangeIn(facts)?.freight].flat();
  return freight.every(id => held.includes(id));
}

function isRollbackRequest({ promotionId }: Draft, { queue }: StageFacts) {
  return isRollbackPromotion(queue.find(({ id }) => id === promotionId));
}

function lastResort({ freight }: Draft, { queue }: StageFacts): Advice {
  const request = queue.find(isLiveRequest);
  return request
    ? { kind: 'waitForPromotion', freight: request.freight }
    : { kind: 'investigate', freight };
}

function whileDown(finding: Draft, facts: StageFacts): Candidates {
  const mayPass = finding.needs === 'nobody' && finding.dueAt !== undefined;
  return [mayPass && 'watch', ...afterHealthLoss(finding, facts)];
}

/** The source of a suspended object works, so there is nothing to fix. */
function afterUnknownHealth(
  { cause }: Draft,
  { health }: StageFacts,
): Candidates {
  const isSuspended = cause.conditions?.every(({ type }) =>
    health.some(it => it.type === type && it.reason === 'Suspended'),
  );
  return [cause.system ? 'fixOutage' : !isSuspended && 'fixHealthCheck'];
}

/** A rollback is the first action only if the promoted version is the suspect. */
function afterHealthLoss(finding: Draft, facts: StageFacts): Candidates {
  const { since = '' } = finding;
  if (hasDrift(facts) && (outsideChangeIn(facts) || !hasSharedFailure(facts))) {
    const changedAt =
      outsideChangeIn(facts)?.change.committedAt ??
      driftedTargets(facts).at(0)?.report.receivedAt ??
      '';
    // A change that came after the failure was an attempt to end it.
    const isSuspect = compareInstants(since, changedAt) >= 0;
    // After a promotion that stopped partway, the way back is the promoted version.
    const isPartway = currentIds(facts).includes(wayBack(facts)?.freight ?? '');
    return [!isSuspect && 'investigate', !isPartway && 'restore', 'rollBack'];
  }
  const changes = [facts.lastSuccess, facts.lastInterrupted].flatMap(
    promotion => promotion?.startedAt ?? [],
  );
  const isSuspect = [...changes, ...facts.current.map(it => it.since)].some(
    at => toMillis(since) - toMillis(at) < MAX_RELEASE_AGE_MS,
  );
  return (
    otherCause(facts) ??
    (isSuspect && !isAfterRollback(finding, facts)
      ? ['rollBack', 'investigate']
      : ['investigate', 'rollBack'])
  );
}

/** Returns the actions for a failure whose source names another cause than the version. */
function otherCause(facts: StageFacts): Candidates | undefined {
  const { health, runs } = facts;
  if (health.some(({ diagnosis }) => diagnosis?.commits)) {
    return ['revertCommit'];
  }
  // Repeating a deployment recreates nothing while the first has not succeeded.
  if (health.some(({ diagnosis }) => diagnosis?.missing)) {
    const deploy = runs.find(it => !hasPassed(it.deploy))?.deploy;
    return deploy === 'Failed'
      ? ['promoteAgain', 'rollBack']
      : [deploy ? 'checkTargets' : 'redeploy'];
  }
  return hasSharedFailure(facts) ||
    health.some(({ reason }) => reason === OTHER_CHANGE)
    ? ['investigate']
    : undefined;
}

/** A version that a rollback returned to has worked before. */
function isAfterRollback({ freight }: Draft, { lastSuccess }: StageFacts) {
  return (
    isRollbackPromotion(lastSuccess) &&
    freight.some(id => lastSuccess?.freight.includes(id))
  );
}

/** A step can fail for many reasons, so only a target can blame the version. */
function afterPartialPromotion(_: Draft, facts: StageFacts): Candidates {
  const isSuspect =
    !otherCause(facts) &&
    (isDown(facts) ||
      facts.targets.some(({ state }) => state?.phase === 'Failed'));
  return isSuspect ? ['rollBack', 'retry'] : ['retry', 'rollBack'];
}

function isDown({ health }: StageFacts): boolean {
  return health.some(({ downSince }) => downSince);
}

function afterFailedTasks(rerun: 'verifyAgain' | 'rerunTasks'): Adviser {
  return (finding, facts) => {
    const run = facts.runs.find(({ id }) => id === finding.runId);
    const phase = rerun === 'verifyAgain' ? 'verification' : 'promotionTasks';
    const runsOther = ({ state }: StageFacts['targets'][number]) =>
      !finding.freight.includes(state?.freight ?? finding.freight[0]);
    // Tasks wait until a target runs their version.
    if (facts.targets.length > 0 && facts.targets.every(runsOther)) {
      return ['rollBack', 'promoteAgain'];
    }
    return [
      ...(isDown(facts) ? afterHealthLoss(finding, facts).slice(0, 1) : []),
      run?.rerunnable?.includes(phase) ? rerun : 'promoteAgain',
      'rollBack',
    ];
  };
}

/** The version in git leads, unless more is known against it than against the promoted one. */
function afterOutsideChange(
  { since = '', freight }: Draft,
  facts: StageFacts,
  all: Draft[],
): Candidates {
  const objection = objectionIn(facts, outsideChangeIn(facts)?.freight ?? []);
  const keep = objection?.kind !== 'rejected' && 'keep';
  // Pods that are being replaced say nothing against the change.
  const hasBroken =
    all.some(it => DOWN.includes(it.kind) && it.needs !== 'nobody') &&
    facts.health.some(({ downSince = '' }) => downSince > since);
  return hasBroken || (objection && !objectionIn(facts, freight))
    ? ['restore', keep]
    : [keep, 'restore'];
}

function afterDrift(_: Draft, facts: StageFacts): Candidates {
  // After a rollback in the cluster, the next sync would bring the version back.
  const isRolledBack = driftedTargets(facts).some(
    ({ report }) =>
      report.expected && report.freight === facts.rollback?.freight,
  );
  const hasNeverRun = facts.runs.some(({ deploy }) => deploy === 'Progressing');
  return [
    hasNeverRun && 'removeOverride',
    isRolledBack && 'rollBack',
    'restore',
  ];
}

function forRequirement(
  { requirement, freight }: Draft,
  facts: StageFacts,
): ActionKind {
  if (!requirement) {
    return 'meetRequirements';
  }
  const { kind, status, until, approval } = requirement;
  const isPending = [facts.promotion, ...facts.queue].some(it =>
    it?.freight.some(id => freight.includes(id)),
  );
  if (isSetupProblem(requirement)) {
    return 'fixSetup';
  }
  if (kind === 'rejected') {
    return 'withdrawRejection';
  }
  if (approval?.unattainable) {
    return 'addApprovers';
  }
  if (kind === 'approval') {
    const next = isPending ? 'approve' : 'requestApproval';
    return status === 'Unmet' ? 'resolveRejection' : next;
  }
  if (isPending && !until) {
    return 'waitForStart';
  }
  // A freeze without an end blocks every version until it is lifted.
  if (status === 'Unmet' && kind !== 'freeze') {
    return 'meetRequirement';
  }
  return until ? 'waitUntil' : 'waitForRequirement';
}

function checkOf({ promotionId, runId }: Draft, facts: StageFacts) {
  const work = [facts.promotion, ...facts.queue, ...facts.runs].find(
    it => it?.id === (runId ?? promotionId),
  );
  return stallOf(work?.problem)?.check ?? 'checkRollout';
}
