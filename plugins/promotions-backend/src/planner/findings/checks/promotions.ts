import {
  failureCause,
  hasRolloutFailed,
  supersededBy,
  ENGINE_ACTOR,
  FindingKind,
  targetHealth,
  driftedTargets,
  outsideChangeIn,
  stopReason,
  isRollbackPromotion,
  aboutPromotion,
  Check,
  currentIds,
  draft,
  StageFacts,
  objectionDuring,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';

export const checkRunningPromotion: Check = ({ promotion, activity }) => {
  if (!promotion) {
    return [];
  }
  const progress = isRollbackPromotion(promotion) ? 'rollingBack' : 'promoting';
  const kind = promotion.abortRequestedBy ? 'aborting' : progress;
  return [
    draft(kind, {
      ...aboutPromotion(promotion),
      since: promotion.startedAt ?? promotion.createdAt,
      cause: { message: activity },
    }),
  ];
};

/** Reports the promotions that did not succeed, until something makes up for them. */
export const checkEndedPromotions: Check = facts => {
  const { lastAttempt, lastInterrupted } = facts;
  const interrupted =
    lastInterrupted && !isUndone(facts, lastInterrupted)
      ? lastInterrupted
      : undefined;
  // If a retry fails before it changes anything, the changes of the first attempt
  // remain. Report only the retry, but as having failed partway.
  const isRepeated =
    interrupted && lastAttempt && hasSameFreight(interrupted, lastAttempt);
  return [lastAttempt, isRepeated ? undefined : interrupted]
    .flatMap(it => (it && isUnresolved(facts, it) ? it : []))
    .flatMap(promotion => {
      const isPartway =
        promotion.id === interrupted?.id ||
        Boolean(isRepeated && isUnresolved(facts, interrupted));
      const kind = kindOf(facts, promotion, isPartway);
      const isSettled = kind === 'aborted' || supersededBy(promotion);
      // After a failed rollback, or a promotion that the engine aborted for an
      // objection, the original problem remains, so the owners must act.
      const isOpen =
        (isRollbackPromotion(promotion) && promotion.phase !== 'Aborted') ||
        promotion.abortRequestedBy === ENGINE_ACTOR;
      const hasFailedInFinal =
        facts.isFinal && isPartway && promotion.phase !== 'Aborted';
      const needs = isOpen || hasFailedInFinal ? 'owners' : 'requester';
      return kind
        ? draft(kind, {
            ...aboutPromotion(promotion),
            since: promotion.finishedAt,
            cause: { message: failureCause(promotion) },
            needs: isSettled ? 'nobody' : needs,
          })
        : [];
    });
};

/** Reports a version that landed although an objection would have stopped it. */
export const checkNotStopped: Check = facts => {
  const { lastSuccess, lastInterrupted, desired = [] } = facts;
  const isInStage = (id: string) =>
    desired.length > 0 && desired.every(({ error }) => !error)
      ? desired.every(({ freight }) => freight.includes(id))
      : currentIds(facts).includes(id);
  const isLater = (lastSuccess?.id ?? '') < (lastInterrupted?.id ?? '');
  return [lastSuccess, isLater ? lastInterrupted : undefined]
    .flatMap(promotion => {
      const objection = objectionDuring(facts, promotion?.id);
      return objection && promotion?.freight.every(isInStage)
        ? draft('notStopped', {
            ...aboutPromotion(promotion),
            since: promotion.finishedAt,
            cause: { message: stopReason(objection) },
          })
        : [];
    })
    .slice(0, 1);
};

function kindOf(
  facts: StageFacts,
  promotion: Promotion,
  isPartway: boolean,
): FindingKind | undefined {
  if (promotion.phase === 'Aborted') {
    const isHarmless = !promotion.desiredState && !supersededBy(promotion);
    return isPartway
      ? 'abortedPartway'
      : (isHarmless && 'aborted') || undefined;
  }
  if (promotion.id === facts.lastInterrupted?.id && isDeployedLate(facts)) {
    return 'deployedLate';
  }
  if (isRollbackPromotion(promotion)) {
    return 'rollbackFailed';
  }
  if (!isPartway) {
    return 'promotionFailed';
  }
  if (
    promotion.landing?.rollout?.state === 'undone' &&
    facts.targets.length < 2
  ) {
    return 'deploymentUndone';
  }
  return hasReachedNoTarget(facts, promotion) ? 'notDeployed' : 'failedPartway';
}

function isUnresolved(facts: StageFacts, promotion: Promotion): boolean {
  const { phase, finishedAt = promotion.createdAt } = promotion;
  const { current, lastSuccess, promotion: running } = facts;
  return (
    phase !== 'Succeeded' &&
    !current.some(({ since }) => since > finishedAt) &&
    (lastSuccess?.finishedAt ?? '') <= finishedAt &&
    !(running && hasSameFreight(running, promotion)) &&
    !isDoneByHand(facts, promotion) &&
    !isOverwritten(facts, promotion)
  );
}

/** Whether the running promotion has changed git, after this one changed nothing. */
function isOverwritten(
  { promotion: running, desired = [] }: StageFacts,
  { desiredState }: Promotion,
): boolean {
  return (
    !desiredState &&
    desired.some(({ freight }) =>
      running?.freight.every(id => freight.includes(id)),
    )
  );
}

function hasSameFreight(a: Promotion, b: Promotion): boolean {
  return a.freight.every(id => b.freight.includes(id));
}

/** Whether a person has since made the change that the promotion failed to make. */
function isDoneByHand(
  facts: StageFacts,
  { freight, desiredState, createdAt }: Promotion,
): boolean {
  const held =
    outsideChangeIn(facts)?.freight ??
    (desiredState
      ? []
      : driftedTargets(facts)
          .filter(({ report }) => report.receivedAt > createdAt)
          .map(({ report }) => report.freight));
  const added = freight.filter(id => !currentIds(facts).includes(id));
  return added.length > 0 && added.every(id => held.includes(id));
}

/** Whether a person has reverted what the promotion wrote. */
function isUndone({ desired = [] }: StageFacts, { freight }: Promotion) {
  return desired.some(({ change }) =>
    change?.replaced.some(id => freight.includes(id)),
  );
}

/**
 * Whether every target has deployed the version of a failed promotion since,
 * and is healthy. A deployment tool retries after the step has given up.
 */
export function isDeployedLate(facts: StageFacts): boolean {
  const { lastInterrupted: failed, targets, health } = facts;
  if (!failed || failed.phase === 'Aborted' || !isUnresolved(facts, failed)) {
    return false;
  }
  const arrived = driftedTargets(facts).filter(
    ({ report: { phase, freight = '', receivedAt } }) =>
      phase === 'Succeeded' &&
      failed.freight.includes(freight) &&
      receivedAt > (failed.finishedAt ?? receivedAt),
  );
  return (
    arrived.length >= Math.max(targets.length, 1) &&
    !isUndone(facts, failed) &&
    health.every(it => targetHealth(it) === 'healthy')
  );
}

/** Whether git has the version, and every target still reports the earlier one. */
function hasReachedNoTarget(
  facts: StageFacts,
  { freight, landing }: Promotion,
) {
  const { targets, desired = [] } = facts;
  if (hasRolloutFailed(landing?.rollout)) {
    return false;
  }
  const earlier = currentIds(facts).filter(id => !freight.includes(id));
  return (
    desired.some(state => freight.every(id => state.freight.includes(id))) &&
    targets.length > 0 &&
    // If the failing workload may be another component's, the target has applied
    // the version, but cannot report a success.
    !facts.health.some(({ diagnosis }) => diagnosis?.shared) &&
    targets.every(
      ({ state }) =>
        state?.phase === 'Succeeded' &&
        !state.drift &&
        earlier.some(id => id === state.freight),
    )
  );
}
