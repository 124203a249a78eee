import { assertPlanUnchanged } from '../../approvals/reviewedPlans';
import { withGatesOverridden } from '../gates/overrideGates';
import { ResolvedSubmission } from './submission';
import { EngineSnapshot } from '../../administration/rules';

/**
 * Applies the request's overrides, if any. They last while the promotion is
 * open, because it may still wait for approvals, time or another promotion.
 *
 * @throws ConflictError if the plan is not the one that the caller reviewed
 */
export function withRequestedOverrides(
  { access, before, intent, actor, now }: ResolvedSubmission,
  promotionId: string,
): EngineSnapshot {
  const { stage, freight, reason = '', ifBlocked } = intent;
  assertPlanUnchanged(before, intent);
  if (ifBlocked.kind === 'refuse' || ifBlocked.kind === 'requestOverride') {
    return before;
  }
  const { maxDurationMs } = access.configured.overrides;
  const { next = before } = withGatesOverridden(before, {
    request: {
      stage,
      freight,
      with: intent.with,
      gates: ifBlocked.gates,
      reason,
      expiresAt: new Date(now.getTime() + maxDurationMs).toISOString(),
      promotionId,
    },
    actor,
    now,
    maxDurationMs,
    field: 'override',
  });
  return next;
}
