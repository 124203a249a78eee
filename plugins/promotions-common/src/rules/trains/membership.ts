import {
  PipelineSnapshot,
  Promotion,
  Requirement,
  TrainMembership,
} from '../../model';
import { isRollbackPromotion } from '../../versions/rollbackPromotion';

type Memberships = Pick<PipelineSnapshot, 'trainMembers'>;

export function findMembership(
  { trainMembers }: Memberships,
  stage: string,
): TrainMembership | undefined {
  return trainMembers?.find(it => it.stage === stage);
}

/** Whether two lists have the same freight, in any order. */
export function isSameFreight(
  a: readonly string[],
  b: readonly string[],
): boolean {
  return a.length === b.length && a.every(id => b.includes(id));
}

/**
 * Whether a promotion must wait for its train's wave to open. Rollbacks never wait here: an
 * undo keeps its order by requesting each one only when its wave opens. A promotion whose stage
 * was renamed has no membership any more, and waits so that it cannot start out of order.
 */
export function lacksTurn(
  snapshot: Memberships,
  promotion: Promotion,
): boolean {
  const { trainId, hasTurn } = findMembership(snapshot, promotion.stage) ?? {};
  return (
    promotion.trainId !== undefined &&
    !promotion.rollback &&
    !isRollbackPromotion(promotion) &&
    !(trainId === promotion.trainId && hasTurn)
  );
}

/** Whether an open requirement can be met only at the member's turn. */
export function isMetAtTurn({ kind, details }: Requirement): boolean {
  return kind === 'lock' || details?.awaitsTrain === true;
}
