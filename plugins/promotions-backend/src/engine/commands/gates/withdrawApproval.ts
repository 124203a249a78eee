import { NotFoundError } from '@backstage/errors';
import { Decision } from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  findApproval,
  findStepApproval,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { withoutApproval } from '../../../planner/pass/state/facts';
import { changePipeline } from '../../changePipeline';
import { approvalDecision } from '../../queries/approvalDecision';
import { Actor } from '../../callers';
import { findFreight, findStage } from '../../lookup';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * Withdraws the caller's own approval or rejection, even if the gate has been
 * removed.
 *
 * @returns the updated decision
 * @throws NotFoundError if the caller has none
 */
export async function withdrawApproval(
  access: PipelineAccess,
  pipelineId: string,
  request: { stage: string; freight: string; gate: string },
  actor: Actor,
): Promise<Decision> {
  return changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      const stage = findStage(snapshot, request.stage);
      const freight = findFreight(snapshot, request.freight);
      const key = {
        stage: stage.name,
        freight: freight.id,
        gate: request.gate,
        by: actor.ref,
      };
      const approval = findApproval(snapshot, key);
      if (!approval) {
        throw new NotFoundError(
          `You have not approved or rejected ${displayVersion(
            freight,
          )} under the requirement ${request.gate} of ${stage.name}.`,
        );
      }
      const after = withoutApproval(snapshot, approval);
      const stepApproval = findStepApproval(snapshot, key);
      const result = approvalDecision(after, stage, freight, now, stepApproval);
      return {
        next: appendTimeline(after, {
          at: now.toISOString(),
          kind: 'gate.approvalWithdrawn',
          actor: actor.ref,
          stage: stage.name,
          freight: freight.id,
          message: `Withdrew the ${
            approval.decision === 'approve' ? 'approval' : 'rejection'
          } of ${displayVersion(freight)} for ${stage.name} ${
            stepApproval ? 'at the step' : 'under the requirement'
          } ${stepApproval?.step ?? request.gate}.`,
          data: { gate: request.gate, decision: result },
        }),
        result,
      };
    },
    { freight: [request.freight] },
  );
}
