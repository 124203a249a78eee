import { APPROVAL_STEP } from '@promotions/backstage-plugin-promotions-common/engine';
import { PipelineChanges } from '../database/Store';

/** Steps that wait for a change in their own pipeline. */
export const WAITING_STEPS = {
  approval: APPROVAL_STEP,
  condition: 'wait-for-condition',
  deployment: 'wait-for-deployment',
} as const;

/** Returns the kinds of waiting steps that the changes may unblock. */
export function wokenSteps({
  approvals,
  conditions,
  targets,
}: PipelineChanges): string[] {
  return [
    ...(approvals ? [WAITING_STEPS.approval] : []),
    ...(conditions ? [WAITING_STEPS.condition] : []),
    ...(targets ? [WAITING_STEPS.deployment] : []),
  ];
}
