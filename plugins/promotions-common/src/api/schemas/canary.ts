import { z } from 'zod';
import { CANARY_ACTIONS } from '../../model/canary';
import { Fields, Schema } from '../../model/fields';
import { apiLimits, freightRef, line, name } from './text';

const objectName = line(apiLimits.reference).optional();

/** @public */
export const canaryActionFields = {
  action: z.enum(CANARY_ACTIONS),
  freight: freightRef.describe('The version that you saw it roll out.'),
  step: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe('The step that you saw. Required to continue a canary.'),
  revision: objectName.describe(
    'The revision of the Rollout that you saw. Changed settings also start a new one.',
  ),
  state: objectName.describe('The state that you saw.'),
  rollout: objectName.describe('Selects one of several Rollouts by name.'),
  application: objectName.describe('Selects it by its Application.'),
  target: name.optional().describe('Selects it by its target.'),
};

/** @public */
export type CanaryActionRequest = Fields<typeof canaryActionFields>;

export const canaryActionSchema: Schema<CanaryActionRequest> =
  z.strictObject(canaryActionFields);
