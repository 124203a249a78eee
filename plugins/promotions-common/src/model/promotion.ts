import { z } from 'zod';
import { decisionSchema } from './decision';
import { Fields, flag, jsonObject, Schema, text, timestamp } from './fields';
import { madeByStepsSchema } from './made';
import { conditionWatchSchema, Stage } from './pipeline';
import { releaseOutcomeSchema } from './release';
import { rollbackSchema } from './rollback';

/** @public */
export const promotionPhaseSchema = z.enum([
  'Pending',
  'Running',
  'Succeeded',
  'Failed',
  'Errored',
  'Aborted',
]);

/** @public */
export type PromotionPhase = z.infer<typeof promotionPhaseSchema>;

/** @public */
export const stepStateSchema = z.enum([
  'Pending',
  'Running',
  'Succeeded',
  'Skipped',
  'Aborted',
  'Failed',
  'Errored',
]);

/** @public */
export type StepState = z.infer<typeof stepStateSchema>;

/** @public */
export const outsideRevisionFields = {
  revision: text.describe(
    'Whole hash of a commit, a tag, a digest or a version.',
  ),
  repository: text
    .optional()
    .describe('Address of the repository that has it, without credentials.'),
  branch: text.optional(),
  unchanged: flag
    .optional()
    .describe('It was there before, so that nobody will report it anew.'),
};

/**
 * What a step has left outside: a commit that it pushed, a tag, something that
 * it applied. Who deploys it reports this name, and means what was promoted.
 *
 * @public
 */
export type OutsideRevision = Fields<typeof outsideRevisionFields>;

const outsideRevision: Schema<OutsideRevision> = z.object(
  outsideRevisionFields,
);

/** @public */
export const stepRecordFields = {
  index: z.number(),
  id: text,
  uses: text,
  name: text.optional(),
  state: stepStateSchema,
  attempts: z.number().describe('How often its runner has been started.'),
  consecutiveErrors: z
    .number()
    .describe('Failures in a row, compared with the error threshold.'),
  unanswered: z
    .number()
    .optional()
    .describe(
      'Starts since its runner last answered: those after which the process that ran it ended, or lost the work. Left out: none.',
    ),
  startedAt: timestamp
    .optional()
    .describe('The first start. Timeouts count from here.'),
  finishedAt: timestamp.optional(),
  message: text.optional(),
  output: jsonObject.optional(),
  wakeAt: timestamp.optional().describe('Not to be looked at again before.'),
  target: text.optional().describe('The target that it is run for.'),
  bundle: text.optional().describe('Id of the bundle that it belongs to.'),
  healthChecks: z
    .array(conditionWatchSchema)
    .optional()
    .describe(
      'What is watched from now on, for as long as its freight is in the stage.',
    ),
  left: z
    .array(outsideRevision)
    .optional()
    .describe('Revisions that the step has written.'),
};

/**
 * What is stored of one step of one promotion.
 *
 * @public
 */
export type StepRecord = Fields<typeof stepRecordFields>;

/** @public */
export const stepRecordSchema: Schema<StepRecord> = z.object(stepRecordFields);

/**
 * What a promotion has left outside, and for which place.
 *
 * @public
 */
export interface PromotedRevision extends OutsideRevision {
  promotionId: string;
  stage: string;
  /** The one target that it is for; all of the stage if absent. */
  target?: string;
  /** Id. */
  freight: string;
}

/**
 * The trace that work belongs to, as in W3C Trace Context.
 *
 * @public
 */
export interface TraceContext {
  traceparent: string;
  tracestate?: string;
}

/** @public */
export const promotionTriggerSchema = z.enum(['person', 'policy', 'service']);

/** What started a promotion. @public */
export type PromotionTrigger = z.infer<typeof promotionTriggerSchema>;

/** @public */
export const promotionFields = {
  id: text,
  pipelineId: text,
  stage: text,
  freight: z
    .array(text)
    .describe(
      'Ids of the freight, at most one of each origin. It goes together or not at all.',
    ),
  phase: promotionPhaseSchema,
  message: text
    .optional()
    .describe('One sentence: why it failed, or what it is waiting for.'),
  priority: z.number(),
  reason: text.optional(),
  trigger: promotionTriggerSchema,
  requestedBy: text.describe('Entity ref of the person, or `policy:<name>`.'),
  createdAt: timestamp,
  startedAt: timestamp.optional(),
  finishedAt: timestamp.optional(),
  abortRequestedBy: text.optional(),
  environment: text
    .optional()
    .describe('The environment of the stage when it was requested.'),
  planDigest: text
    .optional()
    .describe('Identifies the steps and tasks that it stores.'),
  rollbackOf: text
    .optional()
    .describe(
      'Of an automatic rollback: id of the freight that failed. `rollback` has the details.',
    ),
  rollback: rollbackSchema
    .optional()
    .describe('Present if the promotion is meant to take the stage back.'),
  wroteToEnvironment: flag
    .optional()
    .describe('True if a step changed a place that the environment owns.'),
  desiredState: z
    .enum(['Changed', 'Unknown'])
    .optional()
    .describe(
      'Of a promotion that ended without success: whether its steps had already changed what the stage should run. Absent if they had not.',
    ),
  decision: decisionSchema.describe(
    'The decision that let it in; of a request, the one at its creation.',
  ),
  outcome: releaseOutcomeSchema
    .optional()
    .describe(
      'How the whole release goes or ended, in answers of the API; `phase` is about its steps alone.',
    ),
  made: madeByStepsSchema
    .optional()
    .describe(
      'The commits that its steps pushed, and their change requests. Only in the list of promotions.',
    ),
};

/**
 * One attempt to move freight into one stage.
 *
 * @public
 */
export type Promotion = Fields<typeof promotionFields>;

/** @public */
export const promotionSchema: Schema<Promotion> = z.object(promotionFields);

/** @public */
export interface PromotionWithSteps extends Promotion {
  steps: StepRecord[];
}

/**
 * The part of a pipeline that a promotion stores at its creation. It is
 * replaced at the start if approvals or overrides cover a newer plan.
 *
 * @public
 */
export interface PromotionPlan {
  /** Its `promotion.steps` are those of the promotion, one for each record. */
  stage: Stage;
  /** Ids of the freight that the stage ran of the same origin. */
  replaces: string[];
  trace?: TraceContext;
}
