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
  requiredReason,
} from './text';

/** @public */
export const approveFields = {
  stage: name,
  freight: freightRef,
  with: companions.describe(
    'For an approval step, which covers a whole set: the expected other members. The request fails if they differ. Ignored for gates.',
  ),
  gate: gateId.describe('Requirement id of the gate.'),
  decision: z.enum(['approve', 'reject']),
  comment: prose(apiLimits.reason).optional(),
  plan: reviewedPlan,
};

/** @public */
export type ApproveRequest = Fields<typeof approveFields>;

export const approveSchema: Schema<ApproveRequest> =
  z.strictObject(approveFields);

/** @public */
export const overrideRequestFields = {
  stage: name,
  freight: freightRef,
  with: companions.describe(
    'The other members of the set, which get the same overrides.',
  ),
  gates: z
    .array(gateId)
    .min(1)
    .max(apiLimits.gates)
    .describe('Requirement ids of the gates and freezes.'),
  reason: requiredReason,
  expiresAt: instant.describe(
    'Expiry time, within the configured maximum duration.',
  ),
  promotionId: text
    .min(1)
    .max(100)
    .optional()
    .describe(
      'Limits the override to this pending promotion of the freight. It ends with the promotion, and a later `expiresAt` than the maximum is shortened.',
    ),
  plan: reviewedPlan,
};

/** @public */
export type OverrideRequest = Fields<typeof overrideRequestFields>;

export const overrideRequestSchema: Schema<OverrideRequest> = z.strictObject(
  overrideRequestFields,
);

export const overridesSchema = z.array(overrideSchema);

/** @public */
export const inboxItemFields = {
  pipeline: pipelineNameSchema,
  stage: text,
  freight: freightSchema,
  replaces: freightSchema
    .optional()
    .describe('Other freight from the same origin that the stage runs.'),
  unchanged: z.boolean().optional().describe('Set if it runs `freight`.'),
  replacesValue: text.optional().describe('What it runs, if not a version.'),
  with: z
    .array(
      z.object({
        freight: freightSchema,
        replaces: freightSchema.optional(),
        unchanged: z.boolean().optional(),
      }),
    )
    .optional()
    .describe(
      'The other members of the set, and the freight that each replaces.',
    ),
  promotion: promotionSchema
    .optional()
    .describe(
      'The pending promotion. Absent if a policy would create the promotion.',
    ),
  gates: z
    .array(text)
    .describe(
      'Ids of the requirements that the caller can approve or reject now.',
    ),
  overridable: z
    .array(text)
    .optional()
    .describe(
      'Ids of the requirements that the promotion asks the caller to override. `gates` can then be empty.',
    ),
  decision: decisionSchema,
};

/**
 * A pending approval in an approver's inbox.
 *
 * @public
 */
export type InboxItem = Fields<typeof inboxItemFields>;

export const inboxItemSchema: Schema<InboxItem> = z.object(inboxItemFields);
