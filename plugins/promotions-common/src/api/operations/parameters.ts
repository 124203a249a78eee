import { z } from 'zod';
import { REPORTED_CONDITIONS } from '../../document/names';
import {
  administrationId,
  conditionType,
  freightRef,
  id,
  storedConditionType,
  name,
  pipelineRef,
  apiLimits,
} from '../schemas/text';

export const pipelineParams = z.strictObject({ id: pipelineRef });

export const freightParams = z.strictObject({
  id: pipelineRef,
  freight: freightRef,
});

export const promotionParams = z.strictObject({ promotionId: id });

export const runParams = z.strictObject({ runId: id });

export const taskParams = z.strictObject({ taskId: id });

export const stageParams = z.strictObject({ id: pipelineRef, stage: name });

export const holdParams = z.strictObject({
  id: pipelineRef,
  stage: name,
  origin: name,
});

export const overrideParams = z.strictObject({
  id: pipelineRef,
  overrideId: id,
});

export const conditionParams = z.strictObject({
  id: pipelineRef,
  stage: name,
  type: storedConditionType,
});

/** Like {@link conditionParams}, but excludes reserved condition types. */
export const reportedConditionParams = z.strictObject({
  ...conditionParams.shape,
  type: conditionType.refine(type => !REPORTED_CONDITIONS.includes(type), {
    message: 'is reserved by Promotions; use another type',
  }),
});

export const freezeParams = z.strictObject({ freezeId: administrationId });

export const policyParams = z.strictObject({ policyId: administrationId });

export const environmentParams = z.strictObject({
  environmentId: administrationId,
});

export const trainParams = z.strictObject({ trainId: id });

export const idempotencyHeaders = z.object({
  'idempotency-key': z
    .string()
    .max(apiLimits.idempotencyKey)
    .regex(/^[\x21-\x7e]+$/, {
      message: 'must consist of visible ASCII characters',
    })
    .optional(),
});
