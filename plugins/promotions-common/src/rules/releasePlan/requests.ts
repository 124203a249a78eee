import { freightById } from '../lookup/lists';
import { PipelineSnapshot, PlanChange, Promotion, Stage } from '../../model';
import { partChanges, withPlan } from './binding';
import { planChanges } from './changes';
import { readsEditableOrigins } from './inputs';
import {
  currentFacts,
  planDefinition,
  ReleasePlan,
  releasePlan,
} from './releasePlan';

/** Whether a policy chose the promotion, and would choose it with any plan. */
export function isAutomaticPromotion(promotion: Promotion): boolean {
  return promotion.trigger === 'policy' && promotion.rollbackOf === undefined;
}

/**
 * Returns the plan that the promotion would have if it were requested now.
 * Versions of other origins pass their own decisions, so they count only if the
 * stage reads values of them that users can edit.
 */
function planOfRequest(
  snapshot: PipelineSnapshot,
  { stage: name, freight: ids }: Promotion,
): ReleasePlan | undefined {
  const stage = snapshot.pipeline.stages.find(s => s.name === name);
  const members = ids.flatMap(
    id => freightById(snapshot.freight).get(id) ?? [],
  );
  if (!stage || members.length < ids.length) {
    return undefined;
  }
  const facts = currentFacts(snapshot, stage, members);
  const freight = readsEditableOrigins(stage) ? facts.freight : members;
  return releasePlan(stage, { ...facts, freight });
}

/**
 * Binds each request that waits in an environment to the current plan, unless
 * it is bound already. One that starts at once has its inputs pinned instead.
 */
export function withRequestsBound<S extends PipelineSnapshot>(snapshot: S): S {
  return snapshot.promotions.filter(isUnbound).reduce((next, unbound) => {
    const plan = planOfRequest(snapshot, unbound);
    if (!plan) {
      return next;
    }
    const promotions = next.promotions.map(item =>
      item === unbound ? { ...item, boundPlan: plan.digest } : item,
    );
    return { ...withPlan(next, plan), promotions };
  }, snapshot);
}

function isUnbound(promotion: Promotion): boolean {
  const { phase, environment, boundPlan, rollback } = promotion;
  return (
    phase === 'Pending' &&
    environment !== undefined &&
    boundPlan === undefined &&
    rollback?.planOf === undefined &&
    !isAutomaticPromotion(promotion)
  );
}

/** Whether a request is bound to another plan than the current one. */
export function hasPlanChanged(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
): boolean {
  return (
    promotion.boundPlan !== undefined &&
    promotion.boundPlan !== planOfRequest(snapshot, promotion)?.digest
  );
}

/**
 * Lists what has changed since a promotion was requested.
 *
 * @param requested - The copy of the stage that the promotion stores.
 */
export function changesSinceRequest(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  requested: Stage,
): PlanChange[] {
  const plan = planOfRequest(snapshot, promotion);
  if (!plan) {
    return [];
  }
  const [, inputs] = promotion.boundPlan?.split('.') ?? [];
  return [
    ...planChanges(planDefinition(requested).content, plan.definition.content),
    ...partChanges(snapshot, inputs, plan.inputs),
  ];
}
