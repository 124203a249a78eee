import {
  ConflictError,
  InputError,
  NotAllowedError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  Approval,
  ApprovalGate,
  ApproveRequest,
  Decision,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  currentPlan,
  displayVersion,
  findApproval,
  findStepApproval,
  firstObjection,
  hasApprovalExpired,
  setNameIn,
  StageGate,
  StepApproval,
  withEnvironment,
  withPlan,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { withApproval } from '../../../planner/pass/state/facts';
import {
  approversUnavailable,
  refusalOf,
  stepRefusalOf,
} from '../../approvals/approvalRefusals';
import { changePipeline } from '../../changePipeline';
import { approvalDecision } from '../../queries/approvalDecision';
import { Actor } from '../../callers';
import { promotionOf } from '../../queries/inbox';
import {
  assertActive,
  assertRequested,
  findFreight,
  findGate,
  findPermittedStage,
  freightNamed,
  otherMembers,
} from '../../lookup';
import { digestsIn, planChangedError } from '../../approvals/reviewedPlans';
import { PipelineAccess } from '../../PipelineAccess';
import { EngineSnapshot } from '../../administration/rules';

/**
 * Approves or rejects freight at an approval gate or a running approval step.
 * Consequences, such as the start of a waiting promotion, happen in the same
 * write.
 *
 * @returns the updated decision
 * @throws InputError for an unknown stage, freight or gate, or a gate that
 * takes no approvals
 * @throws NotAllowedError for a service, a user who is not an approver, or a
 * forbidden self-approval
 * @throws ConflictError if the plan has changed, the freight can never enter
 * the stage, the step is waiting on a different set, or the pipeline is
 * archived
 * @throws ServiceUnavailableError if the approvers cannot be resolved
 */
export async function approve(
  access: PipelineAccess,
  pipelineId: string,
  request: ApproveRequest,
  actor: Actor,
): Promise<Decision> {
  if (actor.kind === 'service') {
    throw new NotAllowedError(
      `Only users can approve, and ${actor.ref} is a service. Use user credentials.`,
    );
  }
  const { decision } = request;
  const comment = request.comment?.trim() || undefined;
  return changePipeline(
    access,
    pipelineId,
    async (snapshot, now) => {
      const stage = findPermittedStage(snapshot, request.stage, actor);
      const freight = findFreight(snapshot, request.freight);
      const key = {
        stage: stage.name,
        freight: freight.id,
        gate: request.gate,
        by: actor.ref,
      };
      const stepApproval = findStepApproval(snapshot, key);
      const gate =
        stepApproval?.gate ??
        asApproval(stage, findGate(snapshot, stage, request.gate));
      assertActive(snapshot);
      if (!stepApproval) {
        // A running promotion keeps the document from when it was created.
        assertRequested(stage, freight);
      }
      const unavailable = approversUnavailable(snapshot, gate);
      if (unavailable) {
        throw new ServiceUnavailableError(unavailable);
      }
      const vote = { actor, decision };
      const refused = stepApproval
        ? stepRefusalOf(snapshot, stepApproval, freight, vote)
        : refusalOf(snapshot, stage, freight, gate, vote);
      if (refused) {
        throw new NotAllowedError(refused);
      }
      if (stepApproval && request.with) {
        assertSameSet(snapshot, stepApproval, request.with);
      }
      const current = approvalDecision(
        snapshot,
        stage,
        freight,
        now,
        stepApproval,
      );
      const plan =
        decision === 'approve' && !stepApproval
          ? currentPlan(snapshot, stage, freight)
          : undefined;
      const ownPlan = plan?.digest ?? current.plan;
      if (
        decision === 'approve' &&
        request.plan !== undefined &&
        !digestsIn(request.plan).some(digest => digest === ownPlan)
      ) {
        throw planChangedError(stage, freight);
      }
      const previous = findApproval(snapshot, key);
      if (
        previous?.stage === stage.name &&
        previous.decision === decision &&
        previous.comment === comment &&
        previous.plan === plan?.digest &&
        !hasApprovalExpired(gate, previous, now) &&
        !(stepApproval && previous.at < stepApproval.since)
      ) {
        return { result: current };
      }
      const at = now.toISOString();
      const approval: Approval = {
        ...key,
        decision,
        at,
        comment,
        ...(plan && { plan: plan.digest }),
      };
      const after = withApproval(
        plan ? withPlan(snapshot, plan) : snapshot,
        withEnvironment(snapshot, approval),
      );
      const result = approvalDecision(after, stage, freight, now, stepApproval);
      const subject = `${displayVersion(freight)} for ${stage.name}`;
      return {
        next: appendTimeline(after, {
          at,
          kind: decision === 'approve' ? 'gate.approved' : 'gate.rejected',
          actor: actor.ref,
          stage: stage.name,
          freight: freight.id,
          message: `${
            decision === 'approve' ? 'Approved' : 'Rejected'
          } ${subject} ${
            stepApproval ? 'at the step' : 'under the requirement'
          } ${stepApproval?.step ?? request.gate}.${
            comment ? ` ${comment}` : ''
          }`,
          data: { gate: request.gate, comment, decision: result },
        }),
        result,
        complete: planned => ({
          ...result,
          requirements: result.requirements.map(it =>
            it.id === request.gate
              ? { ...it, message: it.message + outcomeOf(at, planned) }
              : it,
          ),
        }),
      };
    },
    { freight: [request.freight] },
  );
}

/**
 * Returns a sentence on whether the rejection made at `at` has aborted a
 * running promotion. Empty if it affects none.
 */
function outcomeOf(at: string, snapshot: EngineSnapshot): string {
  const rejected = snapshot.promotions.find(
    it => it.phase === 'Running' && firstObjection(snapshot, it)?.at === at,
  );
  if (!rejected) {
    return '';
  }
  return rejected.abortRequestedBy
    ? ' Its running promotion is aborted.'
    : ' Its running promotion has already changed the stage, and continues. Abort it or roll back.';
}

/**
 * A step's approval is keyed by the first member of the set, which may have
 * been promoted again with other members since the user reviewed it.
 *
 * @throws ConflictError
 */
function assertSameSet(
  snapshot: EngineSnapshot,
  stepApproval: StepApproval,
  reviewed: string[],
): void {
  const set = promotionOf(snapshot, stepApproval)?.freight ?? [
    stepApproval.freight,
  ];
  const others = otherMembers(snapshot, set, stepApproval.freight);
  const named = reviewed.map(name => freightNamed(snapshot, name));
  if (
    others.length !== named.length ||
    !others.every(other => named.includes(other))
  ) {
    throw new ConflictError(
      `The step now requests approval for ${setNameIn(
        snapshot,
        set,
      )}. Review it again before you decide.`,
    );
  }
}

/** @throws InputError */
function asApproval(stage: Stage, { id, gate, kind }: StageGate): ApprovalGate {
  if (gate?.kind !== 'approval') {
    throw new InputError(
      `gate: ${id} of ${stage.name} is ${
        gate ? `a ${kind} requirement` : 'a freeze'
      }, which takes no approvals.`,
    );
  }
  return gate;
}
