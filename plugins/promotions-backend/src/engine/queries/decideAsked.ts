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
} from '@promotions/backstage-plugin-promotions-common/engine';
import { withPlanDigest } from '../approvals/reviewedPlans';

/**
 * The decision that somebody is asked about. Of nobody in particular: for who
 * asked for it, where somebody did.
 *
 * @param asked - by a step, where it is about that
 */
export function decideAsked(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  now: Date,
  asked: StepApproval | undefined,
): Decision {
  return asked
    ? decideStepApproval(snapshot, asked, now)
    : withPlanDigest(
        snapshot,
        decideForApprovers({ snapshot, stage, freight, now }),
      );
}
