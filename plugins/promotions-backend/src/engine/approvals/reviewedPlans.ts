import { ConflictError } from '@backstage/errors';
import {
  Decision,
  Freight,
  MemberDecision,
  Promotion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  contentOf,
  currentFacts,
  currentPlan,
  displayVersion,
  isOpen,
  isStepApprovalId,
  memberDecisions,
  PipelineSnapshot,
  planChanges,
  releasePlan,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Store } from '../../database/Store';
import { findFreight, findMembers, findStage } from '../lookup';
import { readFacts, withPinnedInputs } from '../work/facts';
import { ofPromotion } from '../work/work';

/** Requirements that cannot be overridden, and what to do instead. */
export const AVAILABILITY: Record<string, string> = {
  origin: 'It cannot be bypassed.',
  rejected: 'Withdraw the rejection.',
  upstream: 'Clear the version for the stage.',
  soak: 'Clear the version for the stage.',
};

/** Whether a user may approve or override a requirement of the decision. */
function isReviewable(decision: Decision): boolean {
  return memberDecisions(decision)
    .flatMap(({ requirements }) => requirements)
    .some(
      ({ kind, status }) =>
        kind === 'approval' ||
        (isOpen({ status }) && !Object.hasOwn(AVAILABILITY, kind)),
    );
}

/** Splits the `plan` of a decision or request into one digest per member. */
export function digestsIn(plan: string | undefined): string[] {
  return plan?.split(',') ?? [];
}

/** Returns the current plans of the freight, in the format of `plan`. */
export function planOfMembers(
  snapshot: PipelineSnapshot,
  stage: Stage,
  ids: string[],
): string {
  return ids
    .map(id => currentPlan(snapshot, stage, findFreight(snapshot, id)).digest)
    .join(',');
}

/**
 * A single digest covers only `freight`, as when an approver reviews one member of a set.
 *
 * @throws ConflictError if a reviewed plan is not the current one
 */
export function assertPlanUnchanged(
  snapshot: PipelineSnapshot,
  request: { stage: string; freight: string; with?: string[]; plan?: string },
): void {
  const reviewed = digestsIn(request.plan);
  if (reviewed.length === 0) {
    return;
  }
  const stage = findStage(snapshot, request.stage);
  const members =
    reviewed.length > 1
      ? findMembers(snapshot, stage, request)
      : [findFreight(snapshot, request.freight)];
  const changed = members.find(
    member => !reviewed.includes(currentPlan(snapshot, stage, member).digest),
  );
  if (changed) {
    throw planChangedError(stage, changed);
  }
}

export function planChangedError(stage: Stage, freight: Freight): Error {
  return new ConflictError(
    `The plan of ${displayVersion(freight)} for ${
      stage.name
    } has changed since you viewed it. Review it and try again.`,
  );
}

/**
 * Adds the digest for approvals and overrides. Lists of decisions omit it,
 * because it costs a hash for each freight.
 */
export function withPlanDigest(
  snapshot: PipelineSnapshot,
  decision: Decision,
): Decision {
  const stage = findStage(snapshot, decision.stage);
  // With several origins, another member of its set may need the override.
  if (stage.freight.length < 2 && !isReviewable(decision)) {
    return decision;
  }
  const ids = memberDecisions(decision).map(({ freight }) => freight);
  const ofMember = <T extends MemberDecision>(member: T): T => {
    const others = ids.filter(id => id !== member.freight);
    const plan = planOfMembers(snapshot, stage, [member.freight, ...others]);
    return { ...member, plan };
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
    id => snapshot.freight.find(item => item.id === id) ?? [],
  );
  const runningPlanChanges = planChanges(
    contentOf(releasePlan(stage, currentFacts(snapshot, stage, members))),
    contentOf(releasePlan(work.plan.stage, facts)),
  );
  return runningPlanChanges.length > 0
    ? { ...decision, requirements: [{ ...requirement, runningPlanChanges }] }
    : decision;
}
