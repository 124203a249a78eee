import { hasPassed } from '../../execution/lifecycle';
import { isPresentRollback } from '../../model/conditionTypes';
import { isRollbackPromotion } from '../../rules/rollbackMarks';
import { Check, currentIds, draft } from '../Draft';
import { releaseOf } from '../releases';

/** Reports an automatic rollback that waits for its grace period, or is not possible. */
export const checkAutoRollback: Check = ({ conditions }) => {
  const all = conditions.filter(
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
      needs: status === 'False' ? 'owners' : 'nobody',
    });
  });
};

/** Reports that the stage runs the version that it was rolled back to. */
export const checkRolledBack: Check = facts => {
  const { lastSuccess: last, runs, conditions } = facts;
  if (
    !last ||
    !isRollbackPromotion(last) ||
    !currentIds(facts).some(id => last.freight.includes(id)) ||
    runs.some(
      run => last.freight.includes(run.freight) && !hasPassed(run.deploy),
    )
  ) {
    return [];
  }
  // A user knows of their own rollback, and of one after which they resumed.
  const isOpen =
    last.rollbackOf !== undefined &&
    conditions.some(it => isPresentRollback(it) && it.status === 'True');
  return [
    draft('rolledBack', {
      ...releaseOf(last).subject,
      since: last.finishedAt,
      cause: {
        ...(last.trigger === 'person' && { by: last.requestedBy }),
        message: last.reason,
      },
      ...(isOpen ? { needs: 'owners' } : { tone: 'neutral' }),
    }),
  ];
};
