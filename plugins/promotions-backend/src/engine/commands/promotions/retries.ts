import { ConflictError } from '@backstage/errors';
import {
  Promotion,
  Rollback,
} from '@promotions/backstage-plugin-promotions-common';
import {
  NewPromotion,
  PipelineSnapshot,
  rolledBackBy,
  whyNotRetryable,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { currentRetryPlan } from '../../retryPlans';
import { PipelineAccess } from '../../PipelineAccess';

/** @throws ConflictError */
export function assertRetryable(
  snapshot: PipelineSnapshot,
  failed: Promotion,
): void {
  const conflict = whyNotRetryable(snapshot, failed);
  if (conflict) {
    throw new ConflictError(conflict);
  }
}

/**
 * A retry is a rollback only if the failed promotion was one. It does not copy
 * `evidence`, the facts on which a policy acted, because a user requests the retry.
 */
export function rollbackOfRetry(failed: Promotion): Rollback | undefined {
  const from = rolledBackBy(failed);
  const { undo } = failed.rollback ?? {};
  return from.length > 0 || failed.rollback
    ? { from, ...(undo && { undo }) }
    : undefined;
}

/**
 * Links a new promotion to the failed one, and adds the steps that it reuses.
 *
 * @throws ConflictError if it would start a job that may still be running
 */
export async function asRetry(
  access: PipelineAccess,
  snapshot: PipelineSnapshot,
  fresh: NewPromotion,
  failed: Promotion,
  now: Date,
): Promise<NewPromotion> {
  const retry = { ...fresh.promotion, retryOf: failed.id };
  const { start, reuse, refusal } = await currentRetryPlan(
    access,
    snapshot,
    retry,
    now,
  );
  if (refusal) {
    throw new ConflictError(refusal);
  }
  const promotion = { ...retry, retryStart: start };
  if (!reuse) {
    return { ...fresh, promotion };
  }
  const hasWritten = reuse.from.some(earlier => earlier.wroteToEnvironment);
  return {
    promotion: {
      ...promotion,
      ...(hasWritten && { wroteToEnvironment: true }),
    },
    plan: { ...fresh.plan, reusedFrom: reuse.from },
    steps: reuse.steps,
  };
}
