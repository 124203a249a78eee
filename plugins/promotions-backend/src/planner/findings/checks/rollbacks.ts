import {
  hasPassed,
  MAX_RELEASE_AGE_MS,
  newestStartedFirst,
  sentence,
  firstSentence,
  withCause,
  toMillis,
  isPresentRollback,
  isRollbackPromotion,
  rolledBackBy,
  aboutPromotion,
  Check,
  currentIds,
  draft,
  objectionIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { RollbackEvidence } from '@promotions/backstage-plugin-promotions-common';

/** Reports an automatic rollback that waits for its grace period, or is not possible. */
export const checkAutoRollback: Check = facts => {
  const all = facts.conditions.filter(
    it => isPresentRollback(it) && it.status !== 'True',
  );
  // Each member of a set has a condition with the same message.
  return [...new Set(all.map(({ message }) => message))].map(message => {
    const members = all.filter(it => it.message === message);
    const [{ status, observedAt }] = members;
    return draft(status === 'False' ? 'rollbackRefused' : 'rollbackDue', {
      freight: members.flatMap(({ freight }) => freight ?? []),
      since: observedAt,
      cause: { message },
      // Name the failed promotion, because the advice for a refused rollback can be to retry it.
      ...(status === 'False' && { promotionId: facts.lastInterrupted?.id }),
    });
  });
};

/** Reports that the stage runs the version that it was rolled back to. */
export const checkRolledBack: Check = facts => {
  const { lastSuccess: last, runs, conditions } = facts;
  if (
    !last ||
    !isRollbackPromotion(last) ||
    isRollbackPromotion(facts.promotion) ||
    !currentIds(facts).some(id => last.freight.includes(id)) ||
    runs.some(
      run => last.freight.includes(run.freight) && !hasPassed(run.deploy),
    )
  ) {
    return [];
  }
  // Only an automatic rollback needs attention, and only until a user resumes
  // automation. Users already know of a rollback that they requested.
  const isOpen =
    last.rollbackOf !== undefined &&
    conditions.some(it => isPresentRollback(it) && it.status === 'True');
  return [
    draft('rolledBack', {
      ...aboutPromotion(last),
      since: last.finishedAt,
      cause: {
        ...(last.trigger === 'person'
          ? { by: last.requestedBy }
          : { brief: describeEvidence(last.rollback?.evidence) }),
        message: facts.unrestored
          ? [last.reason && sentence(last.reason), facts.unrestored]
              .filter(Boolean)
              .join(' ')
          : last.reason,
      },
      ...(!isOpen && { needs: 'nobody', tone: 'neutral' }),
    }),
  ];
};

/** Omits the version and the stage, which the card already names. */
function describeEvidence(evidence: RollbackEvidence | undefined) {
  const { cause, condition, detail = '' } = evidence ?? {};
  return cause === 'health'
    ? withCause('It was unhealthy', condition?.message)
    : firstSentence(detail) || undefined;
}

/** Reports that a rollback was called off, and nothing speaks against its version any more. */
export const checkCalledOff: Check = (facts, now) => {
  const [last] = [...facts.promotions].sort(newestStartedFirst);
  const { rollback, finishedAt } = last ?? {};
  if (!rollback?.calledOff || !finishedAt) {
    return [];
  }
  const freight = rolledBackBy(last).filter(id =>
    currentIds(facts).includes(id),
  );
  return freight.length > 0 &&
    now - toMillis(finishedAt) < MAX_RELEASE_AGE_MS &&
    !objectionIn(facts, freight)
    ? [
        draft('rollbackCalledOff', {
          freight,
          since: finishedAt,
          cause: { message: 'Only a rejection keeps it from other stages' },
        }),
      ]
    : [];
};
