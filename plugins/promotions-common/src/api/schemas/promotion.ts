import { z } from 'zod';
import {
  decisionSchema,
  freightSchema,
  planChangeSchema,
  promotionFields,
  promotionSchema,
  requestStatusFields,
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
  seen: z
    .array(freightRef)
    .optional()
    .describe(
      'The current and incoming freight of the stage, as you last saw it. The request fails if it would replace, or queue behind, other freight from the same origin. If the requested freight has arrived since, the outcome is `existing`.',
    ),
  rollback: flag
    .optional()
    .describe(
      "If true, the promotion is a rollback from the stage's current or incoming freight. If false, it is not, and the request fails if the stage has a newer version. By default, a return to older freight that the stage ran before is a rollback.",
    ),
  mark: flag
    .optional()
    .describe(
      'If false, a return to an older version only deploys it. It has the requirements and the pause of a rollback, but marks no version and stops no promotion.',
    ),
  force: flag
    .optional()
    .describe(
      'Required for a rollback, even without `rollback`, if the freight is withdrawn and the stage has no copy of it.',
    ),
  sourceHead: flag
    .optional()
    .describe(
      "Renders the head of the source's branch, instead of the commit that was tested with the version. It has no effect if the version names a commit of the source.",
    ),
  outsideTrain: flag
    .optional()
    .describe(
      'Confirms a promotion to a stage that is in an open train with another version. A rollback needs no confirmation.',
    ),
  dryRun: flag
    .optional()
    .describe(
      'Returns the decision and the `effect` without storing anything.',
    ),
  expect: z
    .enum(['start', 'wait'])
    .optional()
    .describe(
      'The `effect` of the dry run. The request fails if it would now have the other one.',
    ),
  request: flag
    .optional()
    .describe(
      'If the freight has to wait and no requirement is Unmet, creates a Pending promotion instead of failing.',
    ),
  requestOverride: flag
    .optional()
    .describe(
      'If a rollback, retry or restore needs an override, creates a Pending promotion that requests it, even if the verdict is Blocked.',
    ),
  override: z
    .array(gateId)
    .min(1)
    .max(apiLimits.gates)
    .optional()
    .describe(
      'Ids of gates and freezes to override for this promotion. Requires `reason` and the `promotions.gate.override` permission. If the request still fails, nothing is overridden.',
    ),
  plan: reviewedPlan,
};

/** @public */
export type CreatePromotionRequest = Fields<typeof createPromotionFields>;

export const createPromotionSchema: Schema<CreatePromotionRequest> =
  z.strictObject(createPromotionFields);

/** @public */
export const createPromotionResponseFields = {
  outcome: z
    .enum(['created', 'existing', 'dryRun'])
    .describe(
      '`existing`: a promotion of the freight is already pending or running in the stage, or the freight has arrived since `seen`.',
    ),
  promotion: promotionSchema.optional(),
  decision: decisionSchema,
  effect: z
    .object({
      kind: z
        .enum(['start', 'wait', 'none', 'refuse'])
        .describe(
          '`none`: the promotion exists, and stays as it is. Only a dry run returns `refuse`.',
        ),
      state: requestStatusFields.state.optional(),
      message: text,
      marks: z
        .array(text)
        .optional()
        .describe('Ids of the freight that it marks as rolled back.'),
      stops: z
        .array(
          z.object({
            promotionId: text,
            stage: text,
            freight: z.array(text),
            pullRequest: text.optional().describe('URL of the one it closes.'),
          }),
        )
        .optional()
        .describe(
          'The promotions of that freight that it stops in the other stages that you can view.',
        ),
      pauses: z
        .boolean()
        .optional()
        .describe('Set if it pauses automatic promotion to the stage.'),
      supersedes: text
        .optional()
        .describe('Id of the running promotion that it replaces.'),
    })
    .optional()
    .describe('What the request does, or would do.'),
  overriders: z
    .array(text)
    .optional()
    .describe(
      'Present if the promotion requests an override, or would with `requestOverride`: the groups and users who are notified.',
    ),
  steps: z
    .array(
      z.object({
        id: text,
        uses: text,
        name: text.optional(),
        target: text.optional(),
        clonesSource: flag
          .optional()
          .describe('Set if `sourceHead` can affect it.'),
      }),
    )
    .describe('Steps that run, or would run.'),
};

/** @public */
export type CreatePromotionResponse = Fields<
  typeof createPromotionResponseFields
>;

export const createPromotionResponseSchema: Schema<CreatePromotionResponse> =
  z.object(createPromotionResponseFields);

/** @public */
export const declineFields = {
  comment: prose(apiLimits.reason).optional(),
};

/** @public */
export type DeclineRequest = Fields<typeof declineFields>;

export const declineSchema: Schema<DeclineRequest> =
  z.strictObject(declineFields);

/** @public */
export const promotionDetailsFields = {
  ...promotionFields,
  steps: z.array(stepRecordSchema),
  passedOver: z
    .array(text)
    .optional()
    .describe('Ids of failed steps that did not stop the promotion.'),
  pipeline: pipelineNameSchema,
  run: stageRunSchema
    .optional()
    .describe(
      'The stage run that followed the steps, or the existing one if the freight was already current.',
    ),
  tasks: z
    .array(stageTaskSchema)
    .describe('Tasks of the current round of the run.'),
  freightDetails: z.array(freightSchema),
  replaces: z
    .array(freightSchema)
    .describe(
      'The freight from the same origins that the stage ran when the promotion started, or runs while it is pending.',
    ),
  replacesValue: text.optional().describe('What it ran, if not a version.'),
  returnedFrom: z
    .array(text)
    .optional()
    .describe(
      'Ids of the freight that it rolled back without recording a `rollback`, because it predates that field or followed an upstream stage.',
    ),
  asks: z
    .array(decisionSchema)
    .optional()
    .describe(
      'Approvals that its steps are requesting, each as a decision with one requirement.',
    ),
  planChange: z
    .object({ plan: text, changes: z.array(planChangeSchema) })
    .optional()
    .describe(
      'Present if the promotion waits because its plan has changed. To confirm the changes, request the promotion again with this `plan`.',
    ),
  permissions: z.object({
    abort: flag,
    confirm: flag.optional().describe('Absent unless it is outdated.'),
    approve: flag.optional().describe('Absent if no approval is requested.'),
  }),
};

/** @public */
export type PromotionDetails = Fields<typeof promotionDetailsFields>;

export const promotionDetailsSchema: Schema<PromotionDetails> = z.object(
  promotionDetailsFields,
);
