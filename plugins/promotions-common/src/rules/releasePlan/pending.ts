import { Decision, PipelineSnapshot, Promotion, Stage } from '../../model';
import { planDefinition } from './releasePlan';
import { hasPlanChanged, isAutomaticPromotion } from './requests';

export type PlanToRun = 'requested' | 'current' | 'none';

/**
 * Decides which plan a pending promotion runs.
 *
 * - `requested`: the one that it stored.
 * - `current`: the document's.
 * - `none`: the plan has changed, and a user has to confirm it.
 */
export function planToRun(
  snapshot: PipelineSnapshot,
  stage: Stage,
  promotion: Promotion,
  decision: Decision,
): PlanToRun {
  if (promotion.rollback?.planOf !== undefined) {
    return 'requested';
  }
  if (hasPlanChanged(snapshot, promotion)) {
    return 'none';
  }
  if (promotion.planDigest === planDefinition(stage).digest) {
    return 'requested';
  }
  return promotion.environment !== undefined && isAutomaticPromotion(promotion)
    ? 'current'
    : planAfterEdit(promotion, decision);
}

/**
 * Decides which plan runs if the document was edited after the request, and the request is not
 * bound to a plan: its stage has no environment, or the edit came before the binding.
 *
 * With a mandatory approval gate or an override, the current plan runs without the requester's
 * confirmation. The document's own gates are not enough, because its editor chooses their
 * approvers.
 */
function planAfterEdit(
  { planDigest, trigger }: Promotion,
  decision: Decision,
): PlanToRun {
  const reviews = [decision, ...(decision.with ?? [])]
    .flatMap(({ requirements }) => requirements)
    .filter(({ kind, override }) => kind === 'approval' || override?.plan);
  if (reviews.length === 0) {
    return 'requested';
  }
  const isIndependent = reviews.some(
    ({ policy, override }) => policy !== undefined || override,
  );
  // A policy would request the current plan anyway.
  if (isIndependent || trigger === 'policy') {
    return 'current';
  }
  // Without a stored digest, nothing shows that the plan has changed.
  return planDigest === undefined ? 'requested' : 'none';
}
