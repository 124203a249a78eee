import {
  APPROVAL_STEP,
  STEPS_THAT_WAIT_FOR_MERGE,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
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
  promotions = [],
  targets,
}: PipelineChanges): string[] {
  const hasNewBlockers = promotions.some(
    ({ before, after }) =>
      !isDeepStrictEqual(
        before?.progress?.mergeBlockers,
        after?.progress?.mergeBlockers,
      ),
  );
  return [
    ...(hasNewBlockers ? STEPS_THAT_WAIT_FOR_MERGE : []),
    ...(approvals ? [WAITING_STEPS.approval] : []),
    ...(conditions ? [WAITING_STEPS.condition] : []),
    ...(targets ? [WAITING_STEPS.deployment] : []),
  ];
}
