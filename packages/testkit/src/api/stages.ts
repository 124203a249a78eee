import {
  ApprovalGate,
  Gate,
  Pipeline,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import { approvalGate, linearPipeline } from '../engine/pipelines';
import { aPolicy } from '../engine/rules';

export { stageAfter as declared } from '../engine/pipelines';

/** An approval gate that any permitted user may approve, even the requester. */
export function openApprovalGate(
  name: string,
  overrides: Partial<ApprovalGate> = {},
): Gate {
  return approvalGate(name, { preventSelfApproval: false, ...overrides });
}

/** A configured policy that promotes to every stage automatically. */
export function autoPromotionPolicy(
  name: string,
  overrides: Partial<Policy> = {},
): Policy {
  return aPolicy(name, { autoPromotion: true, ...overrides });
}

/** dev → staging → prod, where prod has the label `risk: high`. */
export function threeStagePipeline(): Pipeline {
  const pipeline = linearPipeline();
  pipeline.stages[2].labels = { risk: 'high' };
  return pipeline;
}
