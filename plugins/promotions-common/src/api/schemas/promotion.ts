import { z } from 'zod';
import {
  decisionSchema,
  freightSchema,
  promotionFields,
  promotionSchema,
  stageRunSchema,
  stageTaskSchema,
  stepRecordSchema,
} from '../../model';
import { Fields, flag, Schema, text } from '../../model/fields';
import { pipelineNameSchema } from './pipeline';
import {
  apiLimits,
  companions,
  freightRef,
  gateId,
  name,
  prose,
  reviewedPlan,
} from './text';

/** @public */
export const createPromotionFields = {
  stage: name,
  freight: freightRef,
  with: companions,
  reason: prose(apiLimits.reason).optional(),
  replaces: freightRef
    .nullable()
    .optional()
    .describe(
      'Refuse it unless this is what the stage runs of the same origin; null: unless it runs nothing. Also refuse it while other freight of the origin, or of one in `with`, is being promoted there.',
    ),
  seen: z
    .array(freightRef)
    .optional()
    .describe(
      'All that the stage ran, or that was on its way there, when you looked. Refuse to replace, or to queue behind, other freight of the same origin; where the freight has arrived since, answer `existing`.',
    ),
  rollback: flag
    .optional()
    .describe(
      'True: the promotion is a rollback from whatever the stage has or is receiving. False: refuse it if the stage has a newer version. By default, promoting an older version is a rollback.',
    ),
  dryRun: flag.optional().describe('Decide and answer, but create nothing.'),
  request: flag
    .optional()
    .describe(
      'Where it has to wait and nothing is Unmet, keep it Pending until it may start, instead of refusing it.',
    ),
  override: z
    .array(gateId)
    .min(1)
    .max(apiLimits.gates)
    .optional()
    .describe(
      'Ids of gates and freezes to override for it, for the same reason, which is then required. Needs `promotions.gate.override` too. Where it is refused all the same, nothing is overridden.',
    ),
  plan: reviewedPlan,
};

/** @public */
export type CreatePromotionRequest = Fields<typeof createPromotionFields>;

/** @public */
export const createPromotionSchema: Schema<CreatePromotionRequest> =
  z.strictObject(createPromotionFields);

/** @public */
export const createPromotionResponseFields = {
  outcome: z
    .enum(['created', 'existing', 'dryRun'])
    .describe(
      '`existing`: the freight is pending or running in the stage already, or has arrived there since `seen`.',
    ),
  promotion: promotionSchema.optional(),
  decision: decisionSchema,
  steps: z
    .array(
      z.object({
        id: text,
        uses: text,
        name: text.optional(),
        target: text.optional(),
      }),
    )
    .describe('Steps that run, or would run.'),
};

/** @public */
export type CreatePromotionResponse = Fields<
  typeof createPromotionResponseFields
>;

/** @public */
export const createPromotionResponseSchema: Schema<CreatePromotionResponse> =
  z.object(createPromotionResponseFields);

/** @public */
export const promotionDetailsFields = {
  ...promotionFields,
  steps: z.array(stepRecordSchema),
  passedOver: z
    .array(text)
    .optional()
    .describe('Ids of failed steps despite which the promotion went on.'),
  pipeline: pipelineNameSchema,
  run: stageRunSchema
    .optional()
    .describe('What followed once its steps had succeeded.'),
  tasks: z.array(stageTaskSchema).describe('Of the present round of the run.'),
  freightDetails: z.array(freightSchema),
  replaces: z
    .array(freightSchema)
    .describe('What the stage ran of the same origins when it was created.'),
  asks: z
    .array(decisionSchema)
    .optional()
    .describe(
      'What its steps ask people now, each as a decision of one requirement.',
    ),
  permissions: z.object({
    abort: flag,
    approve: flag.optional().describe('Left out where nothing is asked.'),
  }),
};

/** @public */
export type PromotionDetails = Fields<typeof promotionDetailsFields>;

/** @public */
export const promotionDetailsSchema: Schema<PromotionDetails> = z.object(
  promotionDetailsFields,
);
