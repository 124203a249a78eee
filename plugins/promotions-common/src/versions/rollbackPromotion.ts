import { Promotion } from '../model';

/**
 * Returns the ids of the freight that a promotion rolls back; none if it is not
 * a rollback. A stored promotion can have only `rollbackOf`.
 */
export function rolledBackBy({ rollback, rollbackOf }: Promotion): string[] {
  return rollback?.from ?? (rollbackOf === undefined ? [] : [rollbackOf]);
}

/** Returns the ids of the freight that a promotion marks. A train also takes back versions that are not bad. */
export function markedBy(promotion: Promotion): string[] {
  return promotion.rollback?.undo?.marks === false
    ? []
    : rolledBackBy(promotion);
}

export function isRollbackPromotion(promotion: Promotion | undefined): boolean {
  return promotion !== undefined && rolledBackBy(promotion).length > 0;
}

export function promotionNoun(promotion: Promotion | undefined) {
  return isRollbackPromotion(promotion) ? 'rollback' : 'promotion';
}

/**
 * Like `promotionName`, for callers that format the names themselves.
 *
 * @param promotion - Undefined if none has been requested yet.
 */
export function promotionPhrase(
  promotion: Promotion | undefined,
  versions: string,
  stage: string | undefined,
): string {
  return isRollbackPromotion(promotion)
    ? `rollback of ${stage} to ${versions}`
    : `promotion of ${versions} to ${stage}`;
}
