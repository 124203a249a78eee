import {
  Decision,
  FreightWithStatus,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  decideForApprovers,
  decideStepApproval,
  PipelineSnapshot,
  StepApproval,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { withPlanDigest } from '../approvals/reviewedPlans';

/**
 * Returns the decision shown to approvers. It is evaluated for the promotion's
 * requester, if any, and not for the viewer.
 *
 * @param stepApproval - set if a step requests the approval
 */
export function approvalDecision(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  now: Date,
  stepApproval: StepApproval | undefined,
): Decision {
  return stepApproval
    ? decideStepApproval(snapshot, stepApproval, now)
    : withPlanDigest(
        snapshot,
        decideForApprovers({ snapshot, stage, freight, now }),
      );
}
