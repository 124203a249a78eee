/** How a request wants a rollback to be made, if it turns out to be one. */
export interface RollbackTerms {
  /** Whether the versions that it replaces are marked as rolled back. */
  marksReplaced: boolean;
  /** Whether it proceeds although the version was removed at its source. */
  acceptsWithdrawn: boolean;
}

/** What a request wants to happen to the versions that the stage has. */
export type PromotionGoal =
  /** Fails rather than replace a newer version. */
  | { kind: 'forwardOnly' }
  /** Is a rollback if the stage returns to an older version that it ran before. */
  | ({ kind: 'promoteOrReturn' } & RollbackTerms)
  /** Is a rollback from whatever the stage has, even from an older version. */
  | ({ kind: 'rollBack' } & RollbackTerms);

/** Converts the fields `rollback`, `mark` and `force` of a request. */
export function toGoal(fields: {
  rollback?: boolean;
  mark?: boolean;
  force?: boolean;
}): PromotionGoal {
  if (fields.rollback === false) {
    return { kind: 'forwardOnly' };
  }
  return {
    kind: fields.rollback ? 'rollBack' : 'promoteOrReturn',
    marksReplaced: fields.mark !== false,
    acceptsWithdrawn: fields.force === true,
  };
}
