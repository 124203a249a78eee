import { findSuperseded } from '../execution/steps/superseding';
import { isLiveRequest, Promotion } from '../model';
import {
  isRollbackPromotion,
  rolledBackBy,
} from '../versions/rollbackPromotion';
import { setNameIn } from '../versions';
import { aboutPromotion, Draft } from './Draft';
import { Advice } from './possibleActions';
import { StageFacts } from './stageFacts';

/**
 * Whether a running promotion is still releasing a version that a rollback removes.
 *
 * @param rolledBack - IDs of the freight that the rollback removes
 */
export function isReleasingRolledBack(
  running: Promotion | undefined,
  rolledBack: readonly string[],
): running is Promotion {
  return (
    running !== undefined &&
    running.abortRequestedBy === undefined &&
    !isRollbackPromotion(running) &&
    running.freight.some(id => rolledBack.includes(id))
  );
}

/**
 * Finds a requested rollback that is queued behind the promotion that it undoes.
 * There is none if the rollback will replace that promotion by itself, as it does
 * once a hook has finished.
 */
export function findQueuedRollback(facts: StageFacts): Promotion | undefined {
  const { promotion, queue, yieldsToRollback, isHookRunning } = facts;
  return yieldsToRollback || isHookRunning
    ? undefined
    : queue.find(
        it =>
          isLiveRequest(it) &&
          isReleasingRolledBack(promotion, rolledBackBy(it)) &&
          !findSuperseded(facts, it.freight, it),
      );
}

/**
 * Advises to abort the promotion that a rollback is queued behind. Waiting would
 * only let a release finish that is about to be undone.
 *
 * @param finding - gets the advice only if it reports one of the two promotions
 */
export function abortForRollback(
  { kind, promotionId }: Draft,
  facts: StageFacts,
): Advice | undefined {
  const { promotion: running } = facts;
  const rollback = findQueuedRollback(facts);
  if (!running || !rollback) {
    return undefined;
  }
  // A rollback that needs a decision keeps that as its first action.
  const isSubject =
    promotionId === running.id ||
    (promotionId === rollback.id && kind === 'rollbackRequested');
  const name = setNameIn(facts, rollback.freight);
  const next = ` The rollback to ${name} cannot start until it has ended.`;
  return isSubject
    ? { kind: 'abort', ...aboutPromotion(running), values: { next } }
    : undefined;
}
