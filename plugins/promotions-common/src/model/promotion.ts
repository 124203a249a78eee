import { z } from 'zod';
import { HeldVersions } from './desiredState';
import { decisionSchema } from './decision';
import { Fields, flag, jsonObject, Schema, text, timestamp } from './fields';
import { Freight } from './freight';
import { landingSchema } from './landing';
import { madeByStepsSchema } from './stepResults';
import { conditionWatchSchema, Stage } from './pipeline';
import { progressFields } from './problem';
import { releaseOutcomeSchema } from './release';
import { requestStatusSchema } from './request';
import { retryStartSchema } from './retry';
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
  revision: text.describe('A full commit hash, tag, digest or version.'),
  repository: text
    .optional()
    .describe('URL of the repository that contains it, without credentials.'),
  branch: text.optional(),
  unchanged: flag
    .optional()
    .describe(
      'Whether it already existed, so that no new deployment event is expected.',
    ),
};

/**
 * A revision that a step published, such as a pushed commit, a tag or an
 * applied resource. A deployment event that reports it refers to the promoted
 * freight.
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
  attempts: z.number().describe('Number of times its runner was started.'),
  consecutiveErrors: z
    .number()
    .describe(
      'Number of consecutive errors, compared with the error threshold.',
    ),
  unanswered: z
    .number()
    .optional()
    .describe(
      'Number of attempts since the runner last returned, in which the worker stopped or lost its lease. Defaults to 0.',
    ),
  startedAt: timestamp
    .optional()
    .describe('Time of the first start, from which timeouts are measured.'),
  finishedAt: timestamp.optional(),
  message: text.optional(),
  waitingFor: z
    .enum(['person', 'time', 'window'])
    .optional()
    .describe(
      'The expected wait that the last attempt reported: for a person, a known time, or a closed window of the deployment tool.',
    ),
  waitingSince: timestamp.optional().describe('Start of that wait.'),
  resumedAt: timestamp.optional().describe('End of the last expected wait.'),
  windowWaitMs: z
    .number()
    .optional()
    .describe(
      'Total duration of its finished waits for a window or a paused rollout.',
    ),
  errorCode: z
    .enum(['WorkDirLost'])
    .optional()
    .describe(
      '`WorkDirLost` if the last attempt failed because the working directory could not be built.',
    ),
  output: jsonObject.optional(),
  wakeAt: timestamp.optional().describe('Earliest time of the next attempt.'),
  target: text.optional().describe('The target that the step runs for.'),
  bundle: text.optional().describe('Id of the bundle that it belongs to.'),
  healthChecks: z
    .array(conditionWatchSchema)
    .optional()
    .describe(
      'Conditions to watch for as long as the freight is in the stage.',
    ),
  left: z
    .array(outsideRevision)
    .optional()
    .describe('Revisions that the step has written.'),
  reusedFrom: text
    .optional()
    .describe(
      'In a retry, the id of the earlier promotion that ran this step and has its log.',
    ),
};

/**
 * The stored state of one step of a promotion.
 *
 * @public
 */
export type StepRecord = Fields<typeof stepRecordFields>;

export const stepRecordSchema: Schema<StepRecord> = z.object(stepRecordFields);

/** A revision that a promotion published for a stage or target. */
export interface PromotedRevision extends OutsideRevision {
  promotionId: string;
  stage: string;
  /** The target. Absent for the whole stage. */
  target?: string;
  /** Id of the freight. */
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

/** The kind of actor that started a promotion. @public */
export type PromotionTrigger = z.infer<typeof promotionTriggerSchema>;

/** @public */
export const promotionFields = {
  id: text,
  pipelineId: text,
  stage: text,
  freight: z
    .array(text)
    .describe(
      'Ids of the freight, at most one per origin. They are promoted atomically.',
    ),
  phase: promotionPhaseSchema,
  message: text
    .optional()
    .describe('Why it failed, or what it is waiting for.'),
  cause: text
    .optional()
    .describe(
      'Once its steps have ended, `message` without the names of steps.',
    ),
  priority: z.number(),
  reason: text.optional(),
  trigger: promotionTriggerSchema,
  requestedBy: text.describe(
    'Entity ref of the requester, or `policy:<name>`.',
  ),
  createdAt: timestamp,
  startedAt: timestamp.optional(),
  finishedAt: timestamp.optional(),
  abortRequestedBy: text.optional(),
  abortedByPause: flag
    .optional()
    .describe(
      'Set if it was aborted because it is older than a pause of automation.',
    ),
  environment: text
    .optional()
    .describe('The environment of the stage when it was requested.'),
  planDigest: text
    .optional()
    .describe('Digest of the steps and tasks stored with the promotion.'),
  boundPlan: text
    .optional()
    .describe(
      'For a request that had to wait in an environment, the digest of the plan that its requester asked for or confirmed.',
    ),
  rollbackOf: text
    .optional()
    .describe(
      'For an automatic rollback, the id of the freight that failed. See `rollback` for details.',
    ),
  rollback: rollbackSchema
    .optional()
    .describe('Present if the promotion is a rollback.'),
  sourceHead: flag
    .optional()
    .describe(
      "Set if it renders the head of the source's branch, at its requester's choice.",
    ),
  sourceCommits: z
    .record(z.string(), z.string())
    .optional()
    .describe(
      'With `sourceHead`, the commits that it renders, by repository and branch. They were the heads at the request.',
    ),
  trainId: text.optional().describe('The train that it is a member of.'),
  trainTitle: text.optional(),
  retryOf: text.optional().describe('Id of the promotion that it retries.'),
  retryStart: retryStartSchema
    .optional()
    .describe(
      'Present in a retry. A pending retry is checked again when it starts.',
    ),
  wroteToEnvironment: flag
    .optional()
    .describe('Whether a step changed a resource that the environment owns.'),
  desiredState: z
    .enum(['Changed', 'Unknown'])
    .optional()
    .describe(
      'For an unsuccessful promotion, whether its steps had already changed the desired state of the stage. Absent if they had not.',
    ),
  landing: landingSchema
    .optional()
    .describe('Present once a step may have changed the stage.'),
  unchanged: flag
    .optional()
    .describe(
      'Set if its freight was already current and its steps changed nothing, so that `outcome` shows an earlier verification.',
    ),
  request: requestStatusSchema
    .optional()
    .describe('What it is waiting for. Only set while it is pending.'),
  ...progressFields,
  decision: decisionSchema.describe(
    'The decision that allowed the promotion. For a pending request, the decision at its creation.',
  ),
  outcome: releaseOutcomeSchema
    .optional()
    .describe(
      'The state of the whole release, set in API responses. `phase` covers only the steps.',
    ),
  made: madeByStepsSchema
    .optional()
    .describe(
      'The commits that its steps pushed, and their change requests. Only set when listing promotions.',
    ),
};

/**
 * One attempt to move freight into one stage.
 *
 * @public
 */
export type Promotion = Fields<typeof promotionFields>;

export const promotionSchema: Schema<Promotion> = z.object(promotionFields);

/**
 * The part of a pipeline that a promotion stores at its creation. It is
 * replaced if the requester confirms a newer plan, or as `planToRun` decides.
 */
export interface PromotionPlan {
  /** Its `promotion.steps` has one definition for each step record. */
  stage: Stage;
  /** Ids of the stage's freight from the same origins. Updated at the start. */
  replaces: string[];
  /** The actual version at the start, if that was not `replaces`. */
  actual?: HeldVersions;
  /** In a retry, the promotions that ran its reused steps. */
  reusedFrom?: Promotion[];
  trace?: TraceContext;
}

/** Limited so that the ids of a set fit in one database index entry. */
export const MAX_SET_SIZE = 20;

/** The inputs of a promotion's expressions. */
export interface PromotionFacts {
  pipeline: { id: string; name: string; entityRef: string };
  entity: Record<string, unknown>;
  /**
   * The promoted freight, followed by the stage's current freight of other
   * origins.
   */
  freight: Freight[];
}
