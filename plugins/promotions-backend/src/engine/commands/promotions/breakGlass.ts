import { CreatePromotionRequest } from '@promotions/backstage-plugin-promotions-common';
import { Actor } from '../../callers';
import { EngineSnapshot, PipelineAccess } from '../../changePipeline';
import { assertPlanUnchanged } from '../../approvals/reviewedPlans';
import { withGatesOverridden } from '../gates/overrideGates';

/**
 * Applies the request's overrides, if any. They last while the promotion is
 * open, because it may still wait for approvals, time or another promotion.
 */
export function breakGlass(
  { configured }: PipelineAccess,
  snapshot: EngineSnapshot,
  options: {
    request: CreatePromotionRequest;
    actor: Actor;
    now: Date;
    promotionId: string;
  },
): EngineSnapshot {
  const { request, actor, now, promotionId } = options;
  const { stage, freight, override: gates, reason = '' } = request;
  assertPlanUnchanged(snapshot, request);
  if (!gates) {
    return snapshot;
  }
  const { maxDurationMs } = configured.overrides;
  const expiresAt = new Date(now.getTime() + maxDurationMs).toISOString();
  return (
    withGatesOverridden(snapshot, {
      request: {
        stage,
        freight,
        with: request.with,
        gates,
        reason,
        expiresAt,
        promotionId,
      },
      actor,
      now,
      maxDurationMs,
      field: 'override',
    }).next ?? snapshot
  );
}
