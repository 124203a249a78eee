import { hasPassed } from '../execution/lifecycle';
import { listOpenReleases, Release } from '../execution/releases';
import { compareInstants } from '../lib/time/instant';
import { ActionKind, FindingKind, isLiveRequest } from '../model';
import { stallOf } from '../model/problem';
import { driftedTargets, outsideChangeIn } from '../rules/desired';
import { isSetupProblem } from '../rules/gates/setup';
import { isRollbackPromotion } from '../rules/rollbackMarks';
import { currentIds, DOWN, Draft } from './Draft';
import { findSuspectsOf } from './evidence';
import {
  Advice,
  findDoubtAboutWayBack,
  isRequested,
  possibleAction,
  wayBack,
} from './possibleActions';
import { objectionIn, StageFacts } from './stageFacts';
import { blamesRelease, describeFutileRollback } from './suspects';

type Candidates = Array<ActionKind | false | undefined>;
type Adviser = (finding: Draft, facts: StageFacts, all: Draft[]) => Candidates;

/** The actions that can address each kind of finding, best first. */
const ADVICE: Record<FindingKind, Candidates | Adviser> = {
  unhealthy: afterHealthLoss,
  unhealthyRollout: duringRollout,
  noResponse: whileDown,
  notReady: whileDown,
  notStopped: ['rollBack'],
  rollbackFailed: (finding, facts) => [
    findSuspectsOf(finding, facts).at(0)?.kind !== 'workload' && 'rollBack',
    'retry',
  ],
  failedPartway: afterPartialPromotion,
  notDeployed: ['retry', 'rollBack'],
  deployedLate: (_, { lastInterrupted }) => [
    'retry',
    !isRollbackPromotion(lastInterrupted) && 'rollBack',
  ],
  deployFailed: (finding, facts) =>
    addressSuspect(finding, facts, 'promoteAgain'),
  verificationFailed: afterFailedTasks('verifyAgain'),
  tasksFailed: afterFailedTasks('rerunTasks'),
  promotionFailed: ['retry'],
  rollbackRefused: (finding, facts) =>
    afterHealthLoss(finding, facts).filter(it => it !== 'rollBack'),
  mergeUnwanted: ['closePullRequest', 'rollBack'],
  mergeConflict: ['resolveConflict', 'abort'],
  rollbackStalled: (finding, facts) => [checkOf(finding, facts), 'abort'],
  stalled: (finding, facts) => [
    checkOf(finding, facts),
    'abort',
    (finding.runId !== undefined || facts.yieldsToRollback) && 'rollBack',
  ],
  notHealthyYet: (finding, facts) => [
    afterHealthLoss(finding, facts)[0] === 'revertCommit' && 'revertCommit',
    'watchRollout',
    finding.runId !== undefined && 'rollBack',
  ],
  rollbackDue: (_, { rollbackDueAt }) => [
    rollbackDueAt !== undefined && 'awaitRollback',
    'investigate',
  ],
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
  rollbackCalledOff: ['reject'],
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
  starved: ['pauseUpstream'],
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
  const remedy =
    ENDED_BY_RELEASE.includes(finding.kind) &&
    !(DOWN.includes(finding.kind) && outlastsRelease(finding, facts)) &&
    remedyFor(finding, facts, all);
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

/** Waiting for a release helps neither with a commit, nor once it has arrived. */
function outlastsRelease(finding: Draft, facts: StageFacts): boolean {
  const [first] = afterHealthLoss(finding, facts);
  return (
    first === 'revertCommit' ||
    (first === 'fixOlderFailure' &&
      listOpenReleases(facts).every(({ arrived }) => arrived.length > 0))
  );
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
  const release = listOpenReleases(facts).find(it =>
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
    promotion.pullRequests.length === 0 ||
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
  const actions = afterHealthLoss(finding, facts);
  return [mayPass && actions[0] !== 'revertCommit' && 'watch', ...actions];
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

function afterHealthLoss(finding: Draft, facts: StageFacts): Candidates {
  return addressSuspect(finding, facts, 'investigate');
}

/** A rollback would queue behind a promotion that does more than wait. */
function duringRollout(finding: Draft, facts: StageFacts): Candidates {
  const actions = afterHealthLoss(finding, facts);
  if (facts.yieldsToRollback) {
    return [...actions, 'abort'];
  }
  return actions[0] === 'revertCommit' ? ['revertCommit', 'abort'] : ['abort'];
}

/**
 * Leads with the action for the first suspect. Roll back is second unless that
 * is the version.
 *
 * @param otherwise - the action if no suspect suggests one
 */
function addressSuspect(
  finding: Draft,
  facts: StageFacts,
  otherwise: ActionKind,
): Candidates {
  const suspects = findSuspectsOf(finding, facts);
  const [first] = suspects;
  if (blamesRelease(suspects)) {
    return findDoubtAboutWayBack(facts)
      ? ['chooseVersion', otherwise]
      : [
          facts.rollbackDueAt !== undefined && 'awaitRollback',
          'rollBack',
          otherwise,
        ].filter((it): it is ActionKind => !!it);
  }
  const namesCommit = suspects.some(({ commits }) => commits);
  switch (first?.kind) {
    case 'change': {
      // After a promotion that stopped partway, the way back is the promoted version.
      const isPartway = currentIds(facts).includes(
        wayBack(facts)?.freight ?? '',
      );
      return [
        first.isLate && (namesCommit ? 'revertCommit' : 'investigate'),
        !isPartway && 'restore',
        'rollBack',
      ];
    }
    case 'missing': {
      // Repeating a deployment recreates nothing while the first has not succeeded.
      const deploy = facts.runs.find(it => !hasPassed(it.deploy))?.deploy;
      return deploy === 'Failed'
        ? ['promoteAgain', 'rollBack']
        : [deploy ? 'checkTargets' : 'redeploy'];
    }
    case 'workload':
      return ['investigate', 'rollBack'];
    default:
      if (namesCommit) {
        return ['revertCommit', 'rollBack'];
      }
      return first && !describeFutileRollback(facts)
        ? ['fixOlderFailure', 'rollBack']
        : [first ? 'investigate' : otherwise, 'rollBack'];
  }
}

/** A step can fail for many reasons, so only a target can blame the version. */
function afterPartialPromotion(finding: Draft, facts: StageFacts): Candidates {
  const isFailing =
    isDown(facts) ||
    facts.targets.some(({ state }) => state?.phase === 'Failed');
  return (isFailing || facts.rollbackDueAt) &&
    blamesRelease(findSuspectsOf(finding, facts))
    ? addressSuspect(finding, facts, 'retry')
    : ['retry', 'rollBack'];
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
      ...(isDown(facts)
        ? afterHealthLoss({ ...finding, kind: 'unhealthy' }, facts).slice(0, 1)
        : [facts.rollbackDueAt !== undefined && ('awaitRollback' as const)]),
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
