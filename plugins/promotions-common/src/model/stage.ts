import { z } from 'zod';
import { Fields, flag, Schema, text, timestamp } from './fields';
import { conditionWatchSchema, Stage } from './pipeline';
import { TraceContext } from './promotion';

/** @public */
export const targetPhaseSchema = z.enum(['Started', 'Succeeded', 'Failed']);

/** @public */
export type TargetPhase = z.infer<typeof targetPhaseSchema>;

/** @public */
export const targetReportFields = {
  revision: text,
  phase: targetPhaseSchema,
  freight: text
    .optional()
    .describe('The freight that the revision names, if it is known.'),
  running: text
    .optional()
    .describe(
      'While the phase is not `Succeeded`: the freight that the target last deployed successfully, if it is known.',
    ),
  drift: flag.describe(
    'The revision is unknown, or was not promoted to this stage. With several origins: so it is for anything that the target has.',
  ),
  at: timestamp.describe('The instant within the signed event: orders events.'),
  receivedAt: timestamp.describe(
    "By this side's clock: what followed from it counts from here.",
  ),
  url: text.optional(),
  message: text.optional(),
  sender: text.optional(),
};

/**
 * What a deployment event said about a target.
 *
 * @public
 */
export type TargetReport = Fields<typeof targetReportFields>;

/** @public */
export const originReportFields = { origin: text, ...targetReportFields };

/**
 * The newest report about freight of one origin.
 *
 * @public
 */
export type OriginReport = Fields<typeof originReportFields>;

const originReport: Schema<OriginReport> = z.object(originReportFields);

/** @public */
export const targetStateFields = {
  stage: text,
  target: text,
  ...targetReportFields,
  reports: z
    .array(originReport)
    .optional()
    .describe(
      'The newest of each origin, in a stage that requests several: such a target has freight of each of them, and hears of one at a time.',
    ),
};

/**
 * The newest that was reported about one target.
 *
 * @public
 */
export type TargetState = Fields<typeof targetStateFields>;

/** @public */
export const targetStateSchema: Schema<TargetState> =
  z.object(targetStateFields);

/** @public */
export const taskStateSchema = z.enum([
  'Pending',
  'Progressing',
  'Succeeded',
  'Warning',
  'Failed',
  'Unknown',
  'Deprecated',
]);

/**
 * States of a task and of a phase, as Keptn has them.
 *
 * @public
 */
export type TaskState = z.infer<typeof taskStateSchema>;

/** @public */
export const runStateSchema = z.enum([
  'Progressing',
  'Succeeded',
  'Failed',
  'Superseded',
]);

/** @public */
export type RunState = z.infer<typeof runStateSchema>;

/** @public */
export const stageRunFields = {
  id: text,
  stage: text,
  freight: text,
  promotionId: text.optional(),
  state: runStateSchema,
  deploy: taskStateSchema,
  verification: taskStateSchema,
  promotionTasks: taskStateSchema,
  round: z
    .number()
    .describe(
      '1, raised each time that verification or promotion tasks are run again.',
    ),
  message: text.describe('One sentence: what it waits for or why it failed.'),
  startedAt: timestamp,
  finishedAt: timestamp.optional(),
  firstSucceededAt: timestamp
    .optional()
    .describe('When it first succeeded, where it was run again after that.'),
  verifyingSince: timestamp
    .optional()
    .describe(
      'When the verification of this round began; its timeout counts from here.',
    ),
  abortedBy: text.optional().describe('Who ended it before its tasks did.'),
  environment: text
    .optional()
    .describe('The environment that its tasks may reach.'),
};

/**
 * What follows once freight is current in a stage.
 *
 * @public
 */
export type StageRun = Fields<typeof stageRunFields>;

/** @public */
export const stageRunSchema: Schema<StageRun> = z.object(stageRunFields);

/** @public */
export const taskPhaseSchema = z.enum(['verification', 'promotionTasks']);

/** The phases of a stage run that consist of tasks. @public */
export type TaskPhase = z.infer<typeof taskPhaseSchema>;

/** @public */
export const stageTaskFields = {
  id: text,
  runId: text,
  stage: text,
  freight: text,
  promotionId: text
    .optional()
    .describe('The promotion that brought the freight.'),
  phase: taskPhaseSchema,
  round: z.number().describe('See `round` of the run.'),
  position: z.number().describe('Place in its phase, from 0.'),
  name: text.describe('Id of its definition.'),
  title: text.optional(),
  uses: z.array(text).describe('Kinds of its steps.'),
  blocking: flag,
  state: taskStateSchema,
  message: text.optional().describe('One sentence.'),
  createdAt: timestamp,
  startedAt: timestamp.optional(),
  finishedAt: timestamp.optional(),
  abortRequestedBy: text.optional(),
  readOnly: text
    .optional()
    .describe(
      'Why it may not write to the places of its environment, and how to authorize it. Absent if it may.',
    ),
};

/**
 * One task of a stage run.
 *
 * @public
 */
export type StageTask = Fields<typeof stageTaskFields>;

/** @public */
export const stageTaskSchema: Schema<StageTask> = z.object(stageTaskFields);

/**
 * The part of a pipeline that a task keeps as of its creation.
 *
 * @public
 */
export interface TaskPlan {
  /** Its `promotion.steps` are those of the task, one for each record. */
  stage: Stage;
  /** Set if it is authorized, and read-only only while writes are suspended. */
  keepsSecrets?: boolean;
  trace?: TraceContext;
}

/**
 * The tasks that last passed the decision of a stage, with a promotion or a
 * rerun. Only they may write to the places of the stage's environment.
 *
 * @public
 */
export interface TaskAuthorization {
  stage: string;
  origin: string;
  /** Absent from the upgrade until the backend starts; authorizes nothing then. */
  environment?: string;
  /** The freight whose values `inputs` fixes. */
  freight?: string;
  /** The stage at that time, without the steps of its promotion. */
  definition: Stage;
  /** Digests of the values that the tasks read, by expression. */
  inputs?: Record<string, string>;
}

/** @public */
export const currentFreightFields = {
  stage: text,
  origin: text,
  freight: text,
  since: timestamp,
  promotionId: text.optional(),
  healthChecks: z
    .array(conditionWatchSchema)
    .optional()
    .describe(
      'What the steps of its promotion ask to be watched while it is there.',
    ),
};

/** Freight that a stage runs. @public */
export type CurrentFreight = Fields<typeof currentFreightFields>;

/** @public */
export const currentFreightSchema: Schema<CurrentFreight> =
  z.object(currentFreightFields);

/**
 * How long freight was in a stage before, at the longest, while it was not
 * verified there.
 *
 * @public
 */
export interface EarlierStay {
  stage: string;
  freight: string;
  longestMs: number;
  /** ISO 8601: when it left last. */
  leftAt: string;
}

/** @public */
export const holdFields = {
  stage: text,
  origin: text,
  by: text,
  at: timestamp,
  reason: text.optional(),
};

/**
 * Keeps a policy from promoting an origin's freight into a stage.
 *
 * @public
 */
export type Hold = Fields<typeof holdFields>;

/** @public */
export const holdSchema: Schema<Hold> = z.object(holdFields);
