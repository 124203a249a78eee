import { z } from 'zod';
import {
  decisionSchema,
  freightSchema,
  overrideSchema,
  promotionSchema,
} from '../../model';
import { Fields, Schema, text } from '../../model/fields';
import { pipelineNameSchema } from './pipeline';
import {
  apiLimits,
  companions,
  freightRef,
  gateId,
  instant,
  name,
  prose,
  reviewedPlan,
  why,
} from './text';

/** @public */
export const approveFields = {
  stage: name,
  freight: freightRef,
  with: companions.describe(
    'For a step, which asks once about a whole set: refuse it unless these are the other members. At a gate it has no effect.',
  ),
  gate: gateId.describe(
    'Id of the requirement: the gate that is decided about.',
  ),
  decision: z.enum(['approve', 'reject']),
  comment: prose(apiLimits.reason).optional(),
  plan: reviewedPlan,
};

/** @public */
export type ApproveRequest = Fields<typeof approveFields>;

/** @public */
export const approveSchema: Schema<ApproveRequest> =
  z.strictObject(approveFields);

/** @public */
export const overrideRequestFields = {
  stage: name,
  freight: freightRef,
  with: companions.describe(
    'The other members of its set, for which the same is overridden.',
  ),
  gates: z
    .array(gateId)
    .min(1)
    .max(apiLimits.gates)
    .describe('Ids of requirements: gates and freezes.'),
  reason: why,
  expiresAt: instant.describe(
    'At most as far ahead as the configuration allows.',
  ),
  plan: reviewedPlan,
};

/** @public */
export type OverrideRequest = Fields<typeof overrideRequestFields>;

/** @public */
export const overrideRequestSchema: Schema<OverrideRequest> = z.strictObject(
  overrideRequestFields,
);

/** @public */
export const overridesSchema = z.array(overrideSchema);

/** @public */
export const inboxItemFields = {
  pipeline: pipelineNameSchema,
  stage: text,
  freight: freightSchema,
  replaces: freightSchema
    .optional()
    .describe('What the stage runs of the same origin.'),
  with: z
    .array(
      z.object({ freight: freightSchema, replaces: freightSchema.optional() }),
    )
    .optional()
    .describe(
      'The other members of its set, which ship with it, and what each replaces.',
    ),
  promotion: promotionSchema
    .optional()
    .describe('The pending promotion; absent where a policy would promote.'),
  gates: z
    .array(text)
    .describe('Ids of the requirements that the caller may decide about now.'),
  decision: decisionSchema,
};

/**
 * Something that waits for approval, as one who may approve it sees it.
 *
 * @public
 */
export type InboxItem = Fields<typeof inboxItemFields>;

/** @public */
export const inboxItemSchema: Schema<InboxItem> = z.object(inboxItemFields);
