import { z } from 'zod';
import { Fields, Schema, text, timestamp } from './fields';

/** @public */
export const failureKindSchema = z.enum([
  'promotion',
  'deployment',
  'verification',
  'tasks',
  'health',
  'rollback',
]);

/**
 * The part of a release that failed.
 *
 * @public
 */
export type FailureKind = z.infer<typeof failureKindSchema>;

/** @public */
export const stageFailureFields = {
  freight: text,
  at: timestamp,
  promotionId: text.optional(),
  runId: text.optional(),
  what: failureKindSchema.describe(
    '`promotion` and `deployment`: the freight failed to deploy. `tasks`: a blocking promotion task failed. `health`: it was rolled back because it became unhealthy. `rollback`: it was rolled back on request.',
  ),
  message: text.describe('Human-readable cause.'),
  url: text.optional().describe('Link to details.'),
};

/**
 * Freight whose latest attempt in a stage failed.
 *
 * @public
 */
export type StageFailure = Fields<typeof stageFailureFields>;

export const stageFailureSchema: Schema<StageFailure> =
  z.object(stageFailureFields);
