import {
  Decision,
  MemberDecision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  contentOf,
  currentFacts,
  currentPlan,
  isStepApprovalId,
  PipelineSnapshot,
  planChanges,
  releasePlan,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Store } from '../store/Store';
import { readFacts, withPinnedInputs } from './work/facts';
import { ofPromotion } from './work/work';

/**
 * Adds the digest that an approver sends back. Lists of decisions omit it,
 * because it costs a hash for each freight.
 */
export function withPlanDigest(
  snapshot: PipelineSnapshot,
  decision: Decision,
): Decision {
  const ofMember = <T extends MemberDecision>(member: T): T => {
    const stage = snapshot.pipeline.stages.find(s => s.name === member.stage);
    const freight =
      member.requirements.some(({ kind }) => kind === 'approval') &&
      snapshot.freight.find(({ id }) => id === member.freight);
    return stage && freight
      ? { ...member, plan: currentPlan(snapshot, stage, freight).digest }
      : member;
  };
  return {
    ...ofMember(decision),
    ...(decision.with && { with: decision.with.map(ofMember) }),
  };
}

/**
 * Adds to the decision of a promotion's step how the running plan differs from
 * the current one. Otherwise an approver would review a document that has been
 * changed since the start.
 */
export async function withRunningPlan(
  store: Store,
  snapshot: PipelineSnapshot,
  promotion: Promotion | undefined,
  decision: Decision,
): Promise<Decision> {
  const [requirement] = decision.requirements;
  const stage = snapshot.pipeline.stages.find(s => s.name === decision.stage);
  const stored =
    promotion?.phase === 'Running' &&
    isStepApprovalId(requirement.id) &&
    (await store.getPromotion(promotion.id));
  if (!stage || !stored) {
    return decision;
  }
  const work = ofPromotion(stored);
  const facts = withPinnedInputs(await readFacts(store, work));
  const members = work.freight.flatMap(
    id => snapshot.freight.find(one => one.id === id) ?? [],
  );
  const runningPlanChanges = planChanges(
    contentOf(releasePlan(stage, currentFacts(snapshot, stage, members))),
    contentOf(releasePlan(work.plan.stage, facts)),
  );
  return runningPlanChanges.length > 0
    ? { ...decision, requirements: [{ ...requirement, runningPlanChanges }] }
    : decision;
}
