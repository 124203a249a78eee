import { hasPassed } from '../execution/lifecycle';
import { hasRolloutFailed } from '../execution/steps/landing';
import { ActionKind } from '../model';
import { isRollbackPromotion } from '../rules/rollbackMarks';
import { currentIds, Draft } from './Draft';
import { findSuspectsOf } from './evidence';
import { findDoubtAboutWayBack, wayBack } from './possibleActions';
import { StageFacts } from './stageFacts';
import { blamesRelease, describeFutileRollback } from './suspects';

export type Candidates = ReadonlyArray<ActionKind | false | undefined>;

export function whileDown(finding: Draft, facts: StageFacts): Candidates {
  const mayPass =
    finding.kind !== 'unhealthy' &&
    finding.needs === 'nobody' &&
    finding.dueAt !== undefined;
  const actions = afterHealthLoss(finding, facts);
  return [mayPass && actions[0] !== 'revertCommit' && 'watch', ...actions];
}

export function afterHealthLoss(finding: Draft, facts: StageFacts): Candidates {
  return addressSuspect(finding, facts, 'investigate');
}

/** A rollback would queue behind a promotion that does more than wait. */
export function duringRollout(finding: Draft, facts: StageFacts): Candidates {
  const actions = afterHealthLoss(finding, facts);
  if (facts.yieldsToRollback) {
    return [...actions, 'abort'];
  }
  // Aborting a rollback ends no outage.
  return [
    actions[0] === 'revertCommit'
      ? 'revertCommit'
      : isRollbackPromotion(facts.promotion) && 'investigate',
    'abort',
  ];
}

/**
 * Leads with the action for the first suspect. Roll back is second unless that
 * is the version.
 *
 * @param otherwise - the action if no suspect suggests one
 */
export function addressSuspect(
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
          ...(facts.rollbackDueAt ? ['awaitRollback' as const] : []),
          'rollBack',
          otherwise,
        ];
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
export function afterPartialPromotion(
  finding: Draft,
  facts: StageFacts,
): Candidates {
  const isFailing =
    isDown(facts) ||
    hasRolloutFailed(facts.lastInterrupted?.landing?.rollout) ||
    facts.targets.some(({ state }) => state?.phase === 'Failed');
  return (isFailing || facts.rollbackDueAt) &&
    blamesRelease(findSuspectsOf(finding, facts))
    ? addressSuspect(finding, facts, 'retry')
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
  // Tasks wait until a target runs their version.
  if (facts.targets.length > 0 && facts.targets.every(runsOther)) {
    return ['rollBack', 'promoteAgain'];
  }
  return [
    ...(isDown(facts)
      ? afterHealthLoss({ ...finding, kind: 'unhealthy' }, facts).slice(0, 1)
      : ['awaitRollback' as const]),
    run?.rerunnable?.includes(phase) ? rerun : 'promoteAgain',
    'rollBack',
  ];
}

function isDown({ health }: StageFacts): boolean {
  return health.some(({ downSince }) => downSince);
}
