import {
  FreightWithStatus,
  InboxItem,
  Promotion,
  Requirement,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  decideStepApproval,
  readGiven,
  replacedVersion,
  setForApprovers,
  stageGates,
  StepApproval,
  stepApprovals,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { withRequestStates } from '../../planner/pass/requests';
import { refusalOf, stepRefusalOf } from '../approvals/approvalRefusals';
import { queryPipeline } from '../changePipeline';
import { Actor } from '../callers';
import { approvalDecision } from './approvalDecision';
import { pipelineName } from './getRun';
import { findFreight, findStage, otherMembers, withoutStatus } from '../lookup';
import { withRunningPlan } from '../approvals/reviewedPlans';
import { PipelineAccess } from '../PipelineAccess';
import { EngineSnapshot } from '../administration/rules';

/**
 * Returns the pipeline's open approvals that the actor can give: for pending
 * promotions, candidates for automatic promotion, and running steps.
 *
 * @param stages - the stages in which the actor may approve
 * @param overrideIn - the stages whose requests for an override are included
 */
export async function inboxOf(
  access: PipelineAccess,
  pipelineId: string,
  stages: string[],
  actor: Actor,
  overrideIn: string[] = [],
): Promise<InboxItem[]> {
  const items = await queryPipeline(access, pipelineId, stored => {
    if (stored.summary.state === 'Archived') {
      return [];
    }
    const now = access.now();
    const snapshot = withRequestStates(stored, now);
    const approvals = inboxIn(snapshot, stages, actor, now);
    return Promise.all(
      withOverrideRequests(approvals, snapshot, overrideIn, now).map(
        async item => ({
          ...item,
          decision: await withRunningPlan(
            access.store,
            snapshot,
            item.promotion,
            item.decision,
          ),
        }),
      ),
    );
  });
  return items ?? [];
}

/** Like {@link inboxOf}, for a snapshot that is already loaded. */
export function inboxIn(
  snapshot: EngineSnapshot,
  stages: string[],
  actor: Actor,
  now: Date,
): InboxItem[] {
  return [
    ...gateItems(snapshot, stages, actor, now),
    ...stepItems(snapshot, stages, actor, now),
  ];
}

/** A promotion that also needs the actor's approval stays one item. */
function withOverrideRequests(
  approvals: InboxItem[],
  snapshot: EngineSnapshot,
  stages: string[],
  now: Date,
): InboxItem[] {
  const items = [...approvals];
  for (const promotion of snapshot.promotions) {
    const { state, requirements: overridable } = promotion.request ?? {};
    if (state !== 'needsOverride' || !stages.includes(promotion.stage)) {
      continue;
    }
    const stage = findStage(snapshot, promotion.stage);
    const freight = findFreight(snapshot, promotion.freight[0]);
    const index = items.findIndex(it => it.promotion?.id === promotion.id);
    if (index >= 0) {
      items[index] = { ...items[index], overridable };
    } else {
      items.push({
        pipeline: pipelineName(snapshot.summary),
        stage: stage.name,
        ...releaseContents(snapshot, stage, freight, promotion.freight),
        promotion,
        gates: [],
        overridable,
        decision: approvalDecision(snapshot, stage, freight, now, undefined),
      });
    }
  }
  return items;
}

function gateItems(
  snapshot: EngineSnapshot,
  stages: string[],
  actor: Actor,
  now: Date,
): InboxItem[] {
  return waitingFreight(snapshot, stages).flatMap(({ stage, freight }) => {
    const decision = approvalDecision(snapshot, stage, freight, now, undefined);
    const gates = decision.requirements
      .filter(request =>
        canApproveGate(snapshot, stage, freight, request, actor),
      )
      .map(({ id }) => id);
    return gates.length === 0
      ? []
      : [
          {
            pipeline: pipelineName(snapshot.summary),
            stage: stage.name,
            ...releaseContents(
              snapshot,
              stage,
              freight,
              setForApprovers(snapshot, stage, freight.id),
            ),
            promotion: snapshot.promotions.find(
              promotion =>
                promotion.phase === 'Pending' &&
                promotion.stage === stage.name &&
                promotion.freight.includes(freight.id),
            ),
            gates,
            decision,
          },
        ];
  });
}

/** Approvals requested by steps, regardless of the stage's current gates. */
function stepItems(
  snapshot: EngineSnapshot,
  stages: string[],
  actor: Actor,
  now: Date,
): InboxItem[] {
  return stepApprovals(snapshot).flatMap(request => {
    const stage = snapshot.pipeline.stages.find(s => s.name === request.stage);
    const freight = snapshot.freight.find(f => f.id === request.freight);
    const decision = decideStepApproval(snapshot, request, now);
    const promotion = promotionOf(snapshot, request);
    return stage &&
      freight &&
      stages.includes(stage.name) &&
      canApproveStep(
        snapshot,
        request,
        freight,
        decision.requirements[0],
        actor,
      )
      ? [
          {
            pipeline: pipelineName(snapshot.summary),
            stage: stage.name,
            ...releaseContents(snapshot, stage, freight, promotion?.freight),
            promotion,
            gates: [request.gate.name],
            decision,
          },
        ]
      : [];
  });
}

/**
 * For a task, returns the promotion that brought the freight, if it is still in
 * the snapshot.
 */
export function promotionOf(
  { tasks, promotions }: EngineSnapshot,
  { work }: StepApproval,
): Promotion | undefined {
  const promotionId =
    work.kind === 'promotion'
      ? work.id
      : tasks.find(({ id }) => id === work.id)?.promotionId;
  return promotions.find(({ id }) => id === promotionId);
}

function canApproveStep(
  snapshot: EngineSnapshot,
  request: StepApproval,
  freight: FreightWithStatus,
  requirement: Requirement,
  actor: Actor,
): boolean {
  return (
    waitsFor(requirement, actor.ref) &&
    stepRefusalOf(snapshot, request, freight, {
      actor,
      decision: 'approve',
    }) === undefined
  );
}

/**
 * Returns the freight that was waiting at an approval gate in the last pass.
 */
function waitingFreight(
  snapshot: EngineSnapshot,
  stages: string[],
): Array<{ stage: Stage; freight: FreightWithStatus }> {
  const ofSteps = new Set(stepApprovals(snapshot).map(({ gate }) => gate.name));
  const pairs = new Map(
    snapshot.waits
      .filter(
        wait =>
          wait.kind === 'approval' &&
          stages.includes(wait.stage) &&
          !ofSteps.has(wait.gate),
      )
      .map(wait => [JSON.stringify([wait.stage, wait.freight]), wait]),
  );
  return [...pairs.values()].flatMap(wait => {
    const stage = snapshot.pipeline.stages.find(s => s.name === wait.stage);
    const freight = snapshot.freight.find(f => f.id === wait.freight);
    return stage && freight ? [{ stage, freight }] : [];
  });
}

function canApproveGate(
  snapshot: EngineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  requirement: Requirement,
  actor: Actor,
): boolean {
  const { id, kind } = requirement;
  if (kind !== 'approval' || !waitsFor(requirement, actor.ref)) {
    return false;
  }
  const gate = stageGates(snapshot, stage).find(each => each.id === id)?.gate;
  return (
    gate?.kind === 'approval' &&
    refusalOf(snapshot, stage, freight, gate, {
      actor,
      decision: 'approve',
    }) === undefined
  );
}

function waitsFor({ status, approval }: Requirement, user: string): boolean {
  return (
    status === 'Waiting' &&
    approval?.creator !== user &&
    !approval?.approvals.some(({ by }) => by === user)
  );
}

function releaseContents(
  snapshot: EngineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  set: string[] | undefined,
): Pick<
  InboxItem,
  'freight' | 'replaces' | 'replacesValue' | 'unchanged' | 'with'
> {
  const given = readGiven(snapshot, stage);
  const [own, ...others] = [
    freight,
    ...otherMembers(snapshot, set, freight.id),
  ].map(member => {
    const replaced = replacedVersion(given, member, snapshot.freight);
    const unchanged = replaced?.id === member.id || undefined;
    return {
      freight: withoutStatus(member),
      replaces: replaced && !unchanged ? withoutStatus(replaced) : undefined,
      unchanged,
    };
  });
  return {
    ...own,
    ...(!own.replaces && { replacesValue: given.value }),
    ...(others.length > 0 && { with: others }),
  };
}
