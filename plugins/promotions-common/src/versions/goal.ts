/** The options that apply if a promotion is a rollback. */
interface RollbackTerms {
  /** Whether the versions that it replaces are marked as rolled back. */
  marksReplaced: boolean;
  /** Whether it proceeds although the version was removed at its source. */
  acceptsWithdrawn: boolean;
}

/** The requested treatment of the versions that the stage has. */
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
