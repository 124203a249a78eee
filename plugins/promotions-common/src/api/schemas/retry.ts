import { z } from 'zod';
import { decisionSchema, retryStartSchema } from '../../model';
import { Fields, flag, Schema, text } from '../../model/fields';
import { createPromotionFields } from './promotion';

/** @public */
export const retryPromotionFields = {
  reason: createPromotionFields.reason.describe(
    'Defaults to the reason of the retried promotion.',
  ),
  request: createPromotionFields.request,
  requestOverride: createPromotionFields.requestOverride,
  override: createPromotionFields.override,
  force: createPromotionFields.force,
  plan: createPromotionFields.plan,
};

/** @public */
export type RetryPromotionRequest = Fields<typeof retryPromotionFields>;

export const retryPromotionSchema: Schema<RetryPromotionRequest> =
  z.strictObject(retryPromotionFields);

/** @public */
export const retryPreviewFields = {
  permitted: flag.describe('Whether the caller may promote to the stage.'),
  existing: text
    .optional()
    .describe(
      'Id of the promotion that a retry would return instead of creating one.',
    ),
  conflict: text
    .optional()
    .describe(
      'Why it cannot be retried whatever the decision, such as a newer version in the stage.',
    ),
  decision: decisionSchema
    .optional()
    .describe('Absent with `existing` or `conflict`.'),
  start: retryStartSchema
    .optional()
    .describe('Present if the retry can be started or requested.'),
  overriders: z
    .array(text)
    .optional()
    .describe(
      'Present if the retry would request an override: the groups and users who are notified.',
    ),
};

/** The effect of retrying a promotion now. @public */
export type RetryPreview = Fields<typeof retryPreviewFields>;

export const retryPreviewSchema: Schema<RetryPreview> =
  z.object(retryPreviewFields);
