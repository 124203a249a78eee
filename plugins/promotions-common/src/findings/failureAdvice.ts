import { hasPassed } from '../execution/lifecycle';
import { Failure, listFailures } from '../execution/releases';
import { ActionKind } from '../model';
import { isRollbackPromotion } from '../versions/rollbackPromotion';
import { hasFailingPods } from '../serving';
import { assessRollback, findDoubt } from './assessment/assess';
import { findFailureOf } from './assessment/describe';
import { currentIds, Draft } from './Draft';
import { wayBack } from './possibleActions';
import { StageFacts } from './stageFacts';

export type Candidates = ReadonlyArray<ActionKind | false | undefined>;

/** Assesses the failure of a finding. A refused rollback is about the stage's first failure. */
export function assessFinding(finding: Draft, facts: StageFacts) {
  const failures = listFailures(facts);
  const failure: Failure | undefined =
    finding.kind === 'rollbackRefused'
      ? failures.at(0)
      : findFailureOf(finding, failures);
  return (
    failure && { failure, ...assessRollback(facts, failure, facts.rollback) }
  );
}

export function whileDown(finding: Draft, facts: StageFacts): Candidates {
  const mayPass =
    finding.kind !== 'unhealthy' &&
    finding.needs === 'nobody' &&
    finding.dueAt !== undefined;
  const wait = hasFailingPods(facts) ? 'checkPods' : 'watch';
  return [mayPass && wait, ...afterFailure(finding, facts, 'investigate')];
}

/**
 * Advice for a failure while a promotion is running. Offers Roll back only if a rollback
 * would replace that promotion. Otherwise it would queue behind it, so the advice is Abort.
 */
export function duringRollout(finding: Draft, facts: StageFacts): Candidates {
  if (facts.yieldsToRollback) {
    return [...afterFailure(finding, facts, 'investigate'), 'abort'];
  }
  // Advise Investigate first if the running promotion is a rollback, or if the
  // failure may have another cause. Aborting would end neither outage.
  const isElsewhere =
    isRollbackPromotion(facts.promotion) ||
    assessFinding(finding, facts)?.nothingElse;
  return [isElsewhere && 'investigate', 'abort'];
}

/**
 * Leads with Roll back only if that is justified.
 *
 * @param repeat - the action that tries again, or Investigate if there is none
 */
export function afterFailure(
  finding: Draft,
  facts: StageFacts,
  repeat: ActionKind,
): Candidates {
  const assessed = assessFinding(finding, facts);
  if (!assessed) {
    return [repeat, 'rollBack'];
  }
  const { failure, betterWayBack, nothingElse, recentRelease } = assessed;
  // Ignore whether the rollback would be refused. `evaluateAction` checks that
  // later, and names what it needs.
  if (!findDoubt({ ...assessed, possible: undefined })) {
    return [
      facts.rollbackDueAt !== undefined && 'awaitRollback',
      'rollBack',
      repeat,
    ];
  }
  if (nothingElse?.code === 'otherVersion') {
    // After a promotion that stopped partway, the way back is the promoted version.
    const isPartway = currentIds(facts).includes(wayBack(facts)?.freight ?? '');
    // A change after the failure began may be an attempt to end it.
    const isLater = nothingElse.at > failure.since;
    return [isLater && 'investigate', !isPartway && 'restore', 'rollBack'];
  }
  if (nothingElse?.code === 'deleted') {
    // Resources were deleted. A redeployment recreates them only if the first
    // deployment has succeeded, so advise it only then.
    const { deploy } = facts.runs.find(it => !hasPassed(it.deploy)) ?? {};
    return deploy === 'Failed'
      ? ['promoteAgain', 'rollBack']
      : [deploy ? 'checkTargets' : 'redeploy'];
  }
  const isElsewhere =
    failure.isOlder ||
    (betterWayBack?.code === 'wayBackFailing' && failure.checks.length > 0) ||
    recentRelease?.code === 'rollback' ||
    (nothingElse && nothingElse.code !== 'readOnlyTask');
  return [
    failure.state !== 'blocked' && isElsewhere ? 'investigate' : repeat,
    recentRelease?.code === 'rollback' && 'promoteServing',
    betterWayBack?.code === 'wayBackFailing' ? 'chooseVersion' : 'rollBack',
  ];
}

/**
 * Advice after a promotion that stopped partway. A step can fail for reasons unrelated to
 * the version, so Retry comes first, unless a deployment or health check fails or a
 * rollback is due.
 */
export function afterPartialPromotion(
  finding: Draft,
  facts: StageFacts,
): Candidates {
  const { triggers = [], checks = [] } =
    assessFinding(finding, facts)?.failure ?? {};
  return triggers.includes('deployment') ||
    checks.length > 0 ||
    facts.rollbackDueAt
    ? [...afterFailure(finding, facts, 'retry'), 'retry']
    : ['retry', 'rollBack'];
}

export function afterFailedTasks(
  finding: Draft,
  facts: StageFacts,
): Candidates {
  const rerun = finding.kind === 'tasksFailed' ? 'rerunTasks' : 'verifyAgain';
  const run = facts.runs.find(({ id }) => id === finding.runId);
  const phase = rerun === 'verifyAgain' ? 'verification' : 'promotionTasks';
  const runsOther = ({ state }: StageFacts['targets'][number]) =>
    !finding.freight.includes(state?.freight ?? finding.freight[0]);
  // Tasks wait until a target runs their version, so a rerun would not start.
  if (facts.targets.length > 0 && facts.targets.every(runsOther)) {
    return ['rollBack', 'promoteAgain'];
  }
  const repeat = run?.rerunnable?.includes(phase) ? rerun : 'promoteAgain';
  // Tasks also wait until the stage is healthy, so put the advice for the outage first.
  const [whileUnhealthy] = facts.health.some(({ downSince }) => downSince)
    ? afterFailure(
        { ...finding, kind: 'unhealthy' },
        facts,
        'investigate',
      ).filter(Boolean)
    : [];
  return [whileUnhealthy, ...afterFailure(finding, facts, repeat)];
}
