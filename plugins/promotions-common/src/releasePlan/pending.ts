import { fingerprint } from '../decision/fingerprint';
import { Decision, Promotion, Stage } from '../model';
import { planDefinition } from './releasePlan';

/**
 * Returns the `planDigest` of a promotion that is requested now: the digest of
 * the stage's definition, and that of its approval gates.
 */
export function requestDigest(stage: Stage): string {
  const gates = stage.gates.filter(({ kind }) => kind === 'approval');
  return `${planDefinition(stage).digest}.${fingerprint(gates)}`;
}

/**
 * Decides which plan a pending promotion runs.
 *
 * - `requested`: the one that it stored. The document is unchanged, or no
 *   approval or override is involved.
 * - `current`: the document's, because approvals and overrides cover that one.
 * - `none`: the document changed both the plan and its approvers. Neither the
 *   requester nor an independent approver has agreed to the new plan.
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
  if (reviews.length === 0) {
    return 'requested';
  }
  const [definition, gates] = requestDigest(stage).split('.');
  // Earlier versions stored no digest.
  const [requested, requestedGates = gates] = planDigest?.split('.') ?? [];
  if (requested === definition) {
    return 'requested';
  }
  const isIndependent =
    requestedGates === gates ||
    reviews.some(({ policy, override }) => policy !== undefined || override);
  // A policy would request the current plan anyway.
  return isIndependent || trigger === 'policy' ? 'current' : 'none';
}
