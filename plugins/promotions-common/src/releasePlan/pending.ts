import { Decision, Promotion, Stage } from '../model';
import { planDefinition } from './releasePlan';

/**
 * Decides which plan a pending promotion runs.
 *
 * - `requested`: the one that it stored. The document is unchanged, or no
 *   approval or override is involved.
 * - `current`: the document's, because a mandatory gate or an override covers
 *   it, or a policy requested the promotion.
 * - `none`: the plan changed, and only the document's own gates cover it. Its
 *   editor chooses those approvers, so they cannot stand in for the requester.
 *
 * @public
 */
export function planToRun(
  stage: Stage,
  { planDigest, trigger }: Promotion,
  decision: Decision,
): 'requested' | 'current' | 'none' {
  const reviews = [decision, ...(decision.with ?? [])]
    .flatMap(({ requirements }) => requirements)
    .filter(({ kind, override }) => kind === 'approval' || override?.plan);
  if (reviews.length === 0 || planDigest === planDefinition(stage).digest) {
    return 'requested';
  }
  const isIndependent = reviews.some(
    ({ policy, override }) => policy !== undefined || override,
  );
  // A policy would request the current plan anyway.
  if (isIndependent || trigger === 'policy') {
    return 'current';
  }
  // Earlier versions stored no digest, and always ran the requested plan.
  return planDigest === undefined ? 'requested' : 'none';
}
