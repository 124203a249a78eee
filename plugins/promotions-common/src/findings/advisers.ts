import {
  findBlocker,
  listFailures,
  listReleases,
  MIN_ALERT_DELAY_MS,
} from '../execution/releases';
import { toMillis } from '../lib/time/instant';
import { ActionKind, FindingKind } from '../model';
import { FINDINGS, isInGroup } from '../model/findingKinds';
import { stallOf } from '../model/problem';
import { isMergeAwaitingUpstream } from '../rules/decision';
import { driftedTargets, outsideChangeIn } from '../rules/desired';
import { isArtifactWait } from '../rules/availability';
import { isSetupProblem } from '../rules/gates/setup';
import { isRollbackPromotion } from '../versions/rollbackPromotion';
import { hasFailingPods, readServing } from '../serving';
import { findCanaryRetry, forCanary } from './canaryAdvice';
import { Draft } from './Draft';
import {
  afterFailedTasks,
  afterFailure,
  afterPartialPromotion,
  assessFinding,
  Candidates,
  duringRollout,
  whileDown,
} from './failureAdvice';
import { StageFacts } from './stageFacts';
import { isPaused } from './workloadAdvice';
import { objectionIn } from './recordedObjections';
import {
  findMissingRules,
  hasInvalidRule,
  hasRecovered,
  findReadError,
  runsInFinalStage,
} from './factPredicates';

type AdviserName = Extract<(typeof FINDINGS)[FindingKind]['actions'], string>;
type Adviser = (finding: Draft, facts: StageFacts, all: Draft[]) => Candidates;

const EVIDENCE_ADVICE = {
  idle: undefined,
  unwatched: 'checkWorkloads',
  oldPods: 'updateWorkload',
} as const;

/** The rules that `FINDINGS` names where the actions depend on the facts. */
export const ADVISERS: Record<AdviserName, Adviser> = {
  health: whileDown,
  rollout: duringRollout,
  startup: (finding, facts) => [
    findCanaryRetry(finding, facts) ??
      (hasFailingPods(facts) ? 'checkPods' : 'watchRollout'),
    finding.runId !== undefined && 'rollBack',
  ],
  deploying: whileDeploying,
  policyWait: (_, { policyWait }) => [policyWait?.obstacle.action ?? 'promote'],
  evidence: (_, { missingEvidence: missing }) => [
    missing && EVIDENCE_ADVICE[missing.gap],
  ],
  unknownHealth: afterUnknownHealth,
  deployment: (finding, facts) => afterFailure(finding, facts, 'promoteAgain'),
  lateDeployment: (_, { lastInterrupted }) => [
    'retry',
    !isRollbackPromotion(lastInterrupted) && 'rollBack',
  ],
  tasks: afterFailedTasks,
  partway: afterPartialPromotion,
  // Undoing the promotion does not end a failure that was there before it.
  aborted: (_, facts) => [
    listFailures(facts).some(it => it.isOlder) && 'investigate',
    'rollBack',
    'retry',
  ],
  failedRollback: (finding, facts) => [
    findReadError(facts) !== undefined && 'fixSource',
    assessFinding(finding, facts)?.failure.state !== 'blocked' && 'rollBack',
    'retry',
  ],
  refusedRollback: (finding, facts) =>
    (assessFinding(finding, facts)?.failure.cause === 'promotion'
      ? afterPartialPromotion(finding, facts)
      : afterFailure(finding, facts, 'investigate')
    ).filter(it => it !== 'rollBack'),
  stall: (finding, facts) => [
    checkOf(finding, facts),
    'abort',
    finding.kind === 'stalled' &&
      (finding.runId !== undefined || facts.yieldsToRollback) &&
      'rollBack',
  ],
  canary: forCanary,
  commit: afterOutsideChange,
  // With 1.1.0 promoted, editing the tag to 1.0.0 marks 1.1.0 and asks for a rollback.
  // Editing it to 1.2.0 marks nothing, and a rollback would downgrade a healthy stage.
  editedTag: ({ freight }, facts) => [
    objectionIn(facts, freight) && 'rollBack',
    'restore',
  ],
  drift: afterDrift,
  merge: ({ needs }, facts) => [
    needs === 'nobody' ? 'wait' : hasRecovered(facts) && 'reconsiderRollback',
    'merge',
  ],
  mergeBlock: ({ needs }, facts) =>
    needs === 'nobody'
      ? [
          'waitForMergeBlock',
          facts.promotion && isMergeAwaitingUpstream(facts.promotion)
            ? 'startAnyway'
            : 'overrideMergeBlock',
        ]
      : [hasInvalidRule(facts) ? 'fixSetup' : 'restoreStage', 'abort'],
  wait: ({ needs }, facts) =>
    findMissingRules(facts)
      ? ['restoreStage', 'abort']
      : [needs === 'nobody' ? 'wait' : 'waitForPerson'],
  // A requester usually cannot approve their own request. If too few approvers remain for a
  // rollback, another user can request it instead, so also offer Roll back.
  override: (finding, facts) => [
    'override',
    facts.permissions?.override !== false && 'decline',
    isRollbackRequest(finding, facts) &&
      facts.rollback?.requirements.some(it => it.approval?.unattainable) &&
      'rollBack',
  ],
  unattainable: ({ gate }) => [
    gate !== undefined && gate !== 'origin' && 'addApprovers',
    'withdraw',
  ],
  rejected: ({ promotionId }) => [promotionId ? 'withdraw' : 'releaseOther'],
  pause: ({ cause }) => [cause.origin === undefined ? 'promote' : 'resume'],
  retraction: (finding, facts) => [
    runsInFinalStage(finding, facts) ? 'rollBackFinal' : 'retract',
  ],
  requirement: (finding, facts) => [forRequirement(finding, facts)],
  promotion: (_, { controlFlow, permissions }) => [
    controlFlow && 'wait',
    permissions?.promote === false ? 'askToPromote' : 'promote',
  ],
};

/** Waiting does not help a workload that is scaled to zero after a crash, or suspended. */
function whileDeploying(_: Draft, facts: StageFacts): Candidates {
  if (
    readServing(facts).agreement === 'idle' &&
    facts.runs.some(it => it.recovery)
  ) {
    return ['scaleUp'];
  }
  return [
    facts.health.some(it => it.reason === 'Suspended')
      ? 'resumeSuspended'
      : 'wait',
  ];
}

/**
 * Advises fixing the health check, unless the health is unknown only because
 * the object is suspended or paused. The check itself works in that case.
 */
function afterUnknownHealth(
  { cause }: Draft,
  { health }: StageFacts,
): Candidates {
  if (cause.system) {
    return ['fixOutage'];
  }
  const checks = health.filter(({ type, target }) =>
    cause.conditions?.some(it => it.type === type && it.target === target),
  );
  const isExplained =
    checks.length > 0 &&
    checks.every(it => it.reason === 'Suspended' || isPaused(it));
  return [
    !isExplained && 'fixHealthCheck',
    checks.some(isPaused) && 'resumeRollout',
  ];
}

/**
 * Advises Keep first, unless the change broke the stage, or its version has an
 * objection and the promoted version has none.
 */
function afterOutsideChange(
  { since = '', freight }: Draft,
  facts: StageFacts,
  all: Draft[],
): Candidates {
  const objection = objectionIn(facts, outsideChangeIn(facts)?.freight ?? []);
  const keep = objection?.kind !== 'rejected' && 'keep';
  // The change broke the stage only if the failure began after it and needs a
  // person. Pods that are merely being replaced do not count.
  const hasBroken =
    all.some(it => isInGroup(it, 'down') && it.needs !== 'nobody') &&
    facts.health.some(({ downSince = '' }) => downSince > since);
  return hasBroken || (objection && !objectionIn(facts, freight))
    ? ['restore', keep]
    : [keep, 'restore', 'keepRunning'];
}

function afterDrift(
  { since = '', freight }: Draft,
  facts: StageFacts,
): Candidates {
  // No target runs anything else, but some have never received the version.
  if (driftedTargets(facts).length === 0) {
    return ['promote', 'checkTargets'];
  }
  // If the version was rolled back directly in the cluster, advise a rollback in
  // git too. Otherwise the next sync would deploy the version again.
  const isRolledBack =
    objectionIn(facts, freight)?.kind === 'rolledBackHere' ||
    driftedTargets(facts).some(
      ({ report }) =>
        report.expected && report.freight === facts.rollback?.freight,
    );
  const hasNeverRun = facts.runs.some(({ deploy }) => deploy === 'Progressing');
  // If the promoted version had an outage that ended around the time of the drift, the
  // drift probably was the fix. Advise keeping it, because Restore would undo it.
  const { startedAt = since, endedAt } = facts.lastDowntime ?? {};
  const hasFixed =
    startedAt < since &&
    endedAt !== undefined &&
    facts.current.every(it => it.since < endedAt) &&
    toMillis(since) - toMillis(endedAt) < MIN_ALERT_DELAY_MS;
  return [
    findReadError(facts) !== undefined && 'fixSource',
    hasNeverRun && 'removeOverride',
    isRolledBack && 'rollBack',
    hasFixed && 'keepRunning',
    startedAt < since && !endedAt && 'investigate',
    'restore',
    'keepRunning',
  ];
}

export function forRequirement(
  { requirement, freight }: Pick<Draft, 'requirement' | 'freight'>,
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
  if (isArtifactWait(requirement)) {
    return 'pushArtifact';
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
  // A freeze without an end is `Unmet` too, but no version can meet it. The
  // advice is to wait until it is lifted.
  if (status === 'Unmet' && kind !== 'freeze') {
    return 'meetRequirement';
  }
  return until ? 'waitUntil' : 'waitForRequirement';
}

function checkOf({ promotionId, runId }: Draft, facts: StageFacts) {
  const work = [facts.promotion, ...facts.queue, ...facts.runs].find(
    it => it?.id === (runId ?? promotionId),
  );
  const release = listReleases(facts).find(
    ({ run, promotion }) => (run ?? promotion)?.id === work?.id,
  );
  return release && findBlocker(facts, release)
    ? 'fixBlocker'
    : (stallOf(work?.problem)?.check ?? 'checkRollout');
}

function isRollbackRequest({ promotionId }: Draft, { queue }: StageFacts) {
  return isRollbackPromotion(queue.find(({ id }) => id === promotionId));
}
