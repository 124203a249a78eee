import { APPROVAL_STEP } from '@promotions/backstage-plugin-promotions-common/engine';
import { PipelineChanges } from '../database/Store';

/** Kinds of steps that wait for something of their pipeline. */
export const WAITING_STEPS = {
  approval: APPROVAL_STEP,
  condition: 'wait-for-condition',
  deployment: 'wait-for-deployment',
} as const;

/** Which of them the changes may concern. */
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
