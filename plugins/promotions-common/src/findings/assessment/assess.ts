import {
  hasPassed,
  MAX_RELEASE_AGE_MS,
  OTHER_CHANGE,
} from '../../execution/lifecycle';
import {
  Failure,
  findStart,
  hasFailedToApply,
  isSameFailure,
  listHealthFailures,
  PresentFailure,
} from '../../execution/releases';
import { own } from '../../lib/own';
import { toMillis } from '../../lib/time/instant';
import {
  ChangeReading,
  Decision,
  FreightWithStatus,
  QUESTIONS,
} from '../../model';
import { memberDecisions } from '../../rules/decision';
import { driftedTargets, outsideChangeIn } from '../../rules/desired';
import { Arrival, listChangesBefore } from '../changes/arrivals';
import { listWorkloadQueries } from '../changes/queries';
import { StageFacts } from '../stageFacts';
import { readServing } from '../../serving';

/** A reason against going back. */
export type Doubt =
  | { code: 'rollback' | 'notLanded' | 'oldRelease' }
  | { code: 'firstSighting'; freight: string[] }
  | { code: 'retrying' | 'blocked' }
  | { code: 'noWayBack' }
  | { code: 'wayBackFailing'; freight: string; message?: string }
  | { code: 'otherVersion'; at: string }
  | { code: 'otherChange'; change: Arrival }
  | { code: 'changesUnread' | 'changesUnknown' | 'manifestsUnread' }
  | { code: 'otherWorkload' | 'unreadyBefore' | 'deleted' | 'readOnlyTask' }
  | { code: 'notReached'; target: string }
  | { code: 'refused' };

/** For each question, the reason why the answer is no. */
export type Assessment = Record<(typeof QUESTIONS)[number], Doubt | undefined>;

/**
 * Asks whether a rollback is justified. The policy, the advice and the wording
 * all read the result. It does not name a cause: it only lists the facts that
 * speak against going back.
 *
 * @param wayBack - the decision for the version to return to, if there is one
 */
export function assessRollback(
  facts: StageFacts,
  failure: Failure,
  wayBack: Decision | undefined,
): Assessment {
  const ids = wayBack ? memberDecisions(wayBack).map(it => it.freight) : [];
  const members = facts.freight.filter(
    (it): it is FreightWithStatus => ids.includes(it.id) && 'status' in it,
  );
  return {
    recentRelease: checkRelease(facts, failure, members),
    presentFailure: checkFailure(failure),
    betterWayBack: wayBack
      ? checkWayBack(facts, failure, members)
      : { code: 'noWayBack' },
    nothingElse: checkOtherCauses(facts, failure),
    possible: wayBack?.verdict === 'Blocked' ? { code: 'refused' } : undefined,
  };
}

/** Returns the reason of the first question that is answered with no. */
export function findDoubt(assessment: Assessment): Doubt | undefined {
  return QUESTIONS.map(question => assessment[question]).find(Boolean);
}

/** Whether the answer only waits for the controller or for git. */
export function isPending(doubt: Doubt | undefined): boolean {
  return ['retrying', 'changesUnread', 'manifestsUnread'].includes(
    doubt?.code ?? '',
  );
}

/** Whether the failure began with its release, and nothing else may explain it. */
export function followsRelease(facts: StageFacts, failure: Failure): boolean {
  const answers = assessRollback(facts, failure, undefined);
  return !(
    failure.isOlder ||
    answers.recentRelease ||
    answers.nothingElse ||
    answers.presentFailure?.code === 'blocked'
  );
}

/** 1. Has a release landed, at most a day before the failure began? */
function checkRelease(
  { name }: StageFacts,
  failure: Failure,
  wayBack: FreightWithStatus[],
): Doubt | undefined {
  const { release, checks, isOlder } = failure;
  const since = findStart(failure);
  const { isRollback, landing, run, promotion, subject } = release;
  if (isRollback) {
    return { code: 'rollback' };
  }
  if (release.isFirstSighting) {
    return { code: 'firstSighting', freight: subject.freight };
  }
  const isSeen = checks.some(it =>
    subject.freight.includes(it.condition?.freight ?? ''),
  );
  if (landing?.uncertain && !run && !isSeen) {
    return { code: 'notLanded' };
  }
  // Measure from the end of the release. A failure that predates the latest release
  // concerns an earlier one, so measure from when that one replaced the way back.
  const endedAt = isOlder
    ? own(wayBack.at(0)?.status.verifiedIn ?? {}, name)?.leftAt
    : (run ?? promotion)?.finishedAt;
  return endedAt && toMillis(since) - toMillis(endedAt) > MAX_RELEASE_AGE_MS
    ? { code: 'oldRelease' }
    : undefined;
}

/** 2. Has something failed, and does that still stand? */
function checkFailure({ state }: Failure): Doubt | undefined {
  return state === 'retrying' || state === 'blocked'
    ? { code: state }
    : undefined;
}

/**
 * 3. Was the way back healthy when it was replaced? If not, going back still helps when its
 * failure continues and the release has added another. For example, last night's job has
 * failed, and the new version also crashes.
 */
function checkWayBack(
  facts: StageFacts,
  { release }: Failure,
  wayBack: FreightWithStatus[],
): Doubt | undefined {
  const present = listHealthFailures(facts);
  const unhealthy = present.filter(it => it.unhealthySince);
  for (const { id, status } of wayBack) {
    // A baseline has no verification record, so use what was failing when the release landed.
    const left =
      own(status.verifiedIn, facts.name)?.leftWith ?? release.landing!.failing;
    const continues = left.every(it =>
      present.some(other => isSameFailure(it, other)),
    );
    const hasAnother =
      hasFailedToApply(facts, release) ||
      unhealthy.some(it => !left.some(other => isSameFailure(it, other)));
    if (left.length > 0 && !(continues && hasAnother)) {
      return { code: 'wayBackFailing', freight: id, message: left[0].message };
    }
  }
  return undefined;
}

/** 4. Is there no sign of another cause, such as another change or another workload? */
function checkOtherCauses(
  facts: StageFacts,
  failure: Failure,
): Doubt | undefined {
  const { triggers, release, checks, cause } = failure;
  // A failed verification or task counts against the version, unless the task was read-only.
  if (triggers.includes('verification')) {
    const wasReadOnly = facts.tasks.some(
      it =>
        it.runId === release.run?.id && it.state === 'Failed' && it.readOnly,
    );
    return wasReadOnly ? { code: 'readOnlyTask' } : undefined;
  }
  const otherVersionAt = cause === 'health' && findOtherVersion(facts, failure);
  if (otherVersionAt) {
    return { code: 'otherVersion', at: otherVersionAt };
  }
  if (checks.some(it => it.condition?.diagnosis?.missing)) {
    return { code: 'deleted' };
  }
  return (
    checkOtherChanges(facts, failure) ??
    checkWorkloads(facts, failure) ??
    (cause === 'health' ? checkReached(facts, failure) : undefined)
  );
}

/** Returns when git or a failing target got a version that no promotion brought. */
function findOtherVersion(facts: StageFacts, failure: Failure) {
  const { checks, release } = failure;
  const drifted = driftedTargets(facts).find(
    ({ name, report }) =>
      checks.some(it => (it.target ?? name) === name) &&
      !release.subject.freight.includes(report.freight ?? '') &&
      // A target that the release has yet to reach has not been changed.
      (report.drift || report.expected) &&
      // If a failing workload may belong to another component, the object cannot
      // report its version, so its report is no evidence of drift.
      !checks.some(it => (it.condition ?? it.report)?.diagnosis?.shared),
  );
  return (
    outsideChangeIn(facts)?.change.committedAt ?? drifted?.report.receivedAt
  );
}

function checkOtherChanges(
  facts: StageFacts,
  failure: Failure,
): Doubt | undefined {
  const { arrivals, isTruncated } = listChangesBefore(facts, failure);
  // Do not blame a change whose commits are still to be read, because git may show that it
  // was the release itself. If reading git has failed, it counts as another change.
  const change = arrivals.find(
    it => it.effect === 'other' && (!it.isUnread || facts.changeReading?.error),
  );
  if (change) {
    return { code: 'otherChange', change };
  }
  if (arrivals.some(it => it.isUnread)) {
    return { code: 'changesUnread' };
  }
  return arrivals.length > 0 || isTruncated
    ? { code: 'changesUnknown' }
    : undefined;
}

function checkWorkloads(
  facts: StageFacts,
  failure: Failure,
): Doubt | undefined {
  const { changeReading: reading } = facts;
  if (isOfOtherWorkload(failure, reading)) {
    return { code: 'otherWorkload' };
  }
  const { release, checks } = failure;
  if (
    release.landing?.sharesUnready &&
    checks.some(it => !it.resource) &&
    !hasFailedToApply(facts, release)
  ) {
    return { code: 'unreadyBefore' };
  }
  const isUnread = listWorkloadQueries(facts, failure).some(
    ({ key }) => !own(reading?.details ?? {}, key),
  );
  return isUnread && !reading?.error ? { code: 'manifestsUnread' } : undefined;
}

/** Whether the sources, or the manifests, say that nothing but other workloads or autoscalers fail. */
export function isOfOtherWorkload(
  { checks }: Pick<Failure, 'checks'>,
  reading?: ChangeReading,
): boolean {
  const others = Object.values(reading?.details ?? {}).flatMap(
    it => it.otherWorkloads ?? [],
  );
  const isOther = ({ condition, report, resource = '' }: PresentFailure) =>
    others.includes(resource) ||
    condition?.reason === OTHER_CHANGE ||
    (condition ?? report)?.diagnosis?.shared;
  return (
    checks.some(isOther) &&
    checks.every(it => isOther(it) || !it.unhealthySince)
  );
}

function checkReached(
  facts: StageFacts,
  { release: { run, arrived, subject }, checks }: Failure,
): Doubt | undefined {
  const isDeploying = (name: string) =>
    readServing(facts).facts.some(
      it =>
        it.target === name &&
        subject.freight.includes(it.report?.freight ?? ''),
    );
  const behind = facts.targets.filter(
    ({ name, state }) =>
      run &&
      state &&
      !arrived.includes(name) &&
      // A target that is still deploying the release has been reached by it.
      (hasPassed(run.deploy) || !isDeploying(name)),
  );
  const found = checks
    .filter(it => it.unhealthySince)
    .map(({ target }) => behind.find(({ name }) => (target ?? name) === name));
  return found[0] && found.every(Boolean)
    ? { code: 'notReached', target: found[0].name }
    : undefined;
}
