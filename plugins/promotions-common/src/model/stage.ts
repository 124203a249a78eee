import { z } from 'zod';
import { appliedChangeSchema } from './change';
import { Fields, flag, Schema, text, timestamp } from './fields';
import { measurementsSchema } from './measurements';
import { conditionWatchSchema, Repeat, Stage } from './pipeline';
import { progressFields } from './problem';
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
    .describe('The freight that the revision matches, if known.'),
  value: text
    .optional()
    .describe(
      'What the version fields hold at the reported commit, if it matches no freight.',
    ),
  running: text
    .optional()
    .describe(
      'While the phase is not `Succeeded`, the freight that the target last deployed successfully, if known.',
    ),
  expected: text
    .optional()
    .describe(
      'The promoted freight that the target had received, if it now runs this revision instead.',
    ),
  imageMatch: z
    .enum(['confirmed', 'mixed', 'unconfirmed', 'overridden'])
    .optional()
    .describe(
      'How the images that the target lists compare with the freight. `mixed`: finished or terminating pods have another version. `overridden`: the manifests have this image instead of the expected one, which never ran. Absent if it lists none.',
    ),
  unhealthySince: timestamp
    .optional()
    .describe(
      'Set if the phase is `Failed` only because the applied revision is unhealthy: when that was first reported.',
    ),
  failedSince: timestamp
    .optional()
    .describe(
      'When the first attempt to apply the freight failed. Set until one has applied it.',
    ),
  diagnosis: z
    .object({
      notApplied: flag.describe(
        'The manifests could not be built, or were refused.',
      ),
      shared: flag.describe(
        'The failing workload may belong to another component.',
      ),
      restored: flag.describe(
        'The deployment tool has restored what ran before a failure.',
      ),
      changedResources: flag.describe(
        'The deployment tool has changed resources.',
      ),
      retryCommand: text.describe(
        'The command that makes the deployment tool try again, if promoting again does not.',
      ),
      announcesChanges: flag.describe(
        'The deployment tool reports each change as `Started` before its success.',
      ),
      checked: flag.describe(
        'The deployment tool has reported a health check of the workloads.',
      ),
      unchecked: text.describe(
        'What a success does not prove, and how to change that.',
      ),
      lastApplied: text.describe(
        'Freight that the target applied before this report, and that never became healthy.',
      ),
      assumed: flag.describe(
        'The target names no version, so the revision is the one that a step deployed.',
      ),
      hooks: z
        .enum(['failed', 'skipped'])
        .describe(
          'Set if a hook of the sync has failed, or a partial sync has run none.',
        ),
      noVersion: text.describe(
        'The revision only lists what runs: why it names no version.',
      ),
      chartOnly: text.describe(
        'The revision names only a chart: how to report an image instead.',
      ),
    })
    .partial()
    .optional()
    .describe('Details from the deployment tool.'),
  drift: flag.describe(
    'Whether the revision is unknown or was not promoted to this stage. With several origins, whether this is true for any of them.',
  ),
  at: timestamp.describe('The timestamp in the event, used to order events.'),
  receivedAt: timestamp.describe(
    'When the backend received the event. Resulting changes are timed from here.',
  ),
  url: text.optional(),
  message: text.optional(),
  sender: text.optional(),
};

/**
 * The state of a target as reported by a deployment event.
 *
 * @public
 */
export type TargetReport = Fields<typeof targetReportFields>;

/** @public */
export const originReportFields = { origin: text, ...targetReportFields };

/**
 * The latest report for one origin.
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
      'The latest report for each origin, if the stage requests several. Each event reports only one origin.',
    ),
  firstSighting: flag
    .optional()
    .describe(
      'In an external stage, set until the target reports a second version.',
    ),
  changes: z
    .array(appliedChangeSchema)
    .optional()
    .describe('The last changes that the target has reported, oldest first.'),
};

/**
 * The latest reported state of one target.
 *
 * @public
 */
export type TargetState = Fields<typeof targetStateFields>;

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
 * State of a task or phase, following Keptn's states.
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
      'Starts at 1, and increases with each redeployment, and each rerun of the verification or promotion tasks.',
    ),
  message: text.describe('What it is waiting for, or why it failed.'),
  startedAt: timestamp,
  finishedAt: timestamp.optional(),
  firstSucceededAt: timestamp
    .optional()
    .describe('When it first succeeded, if it was rerun afterwards.'),
  lastFailedAt: timestamp
    .optional()
    .describe(
      'When the last completed verification before this round failed, in this run or an earlier one. Absent if it passed.',
    ),
  verifyingSince: timestamp
    .optional()
    .describe(
      'When the verification of this round started. Its timeout is measured from here.',
    ),
  redeployment: z
    .object({
      promotionId: text,
      startedAt: timestamp.describe('When its steps started.'),
      at: timestamp.describe('When its steps ended.'),
      expectsReport: flag.describe(
        'Whether the run waits for targets that already had the version to report again.',
      ),
    })
    .optional()
    .describe(
      'The later promotion of the same freight that restarted the run.',
    ),
  recovery: z
    .object({
      failure: text
        .optional()
        .describe('Set if its pods have also failed the deployment.'),
      targets: z.array(text).optional().describe('Where its pods have failed.'),
      rolledOutSince: timestamp.optional(),
    })
    .optional()
    .describe(
      'Set if its pods have failed or crashed, until it has stayed rolled out, with pods, for a minute.',
    ),
  abortedBy: text.optional().describe('Who aborted the run.'),
  environment: text
    .optional()
    .describe('The environment that its tasks can access.'),
  ...progressFields,
};

/**
 * The deployment, verification and promotion tasks that follow once freight is
 * current in a stage.
 *
 * @public
 */
export type StageRun = Fields<typeof stageRunFields>;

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
    .describe('The promotion that deployed the freight.'),
  phase: taskPhaseSchema,
  round: z.number().describe('See `round` of the run.'),
  position: z.number().describe('Zero-based index in its phase.'),
  name: text.describe('Id of its definition.'),
  title: text.optional(),
  uses: z.array(text).describe('Kinds of its steps.'),
  blocking: flag,
  state: taskStateSchema,
  message: text.optional().describe('Human-readable status.'),
  cause: text
    .optional()
    .describe(
      'Once its steps have ended, `message` without the names of steps.',
    ),
  createdAt: timestamp,
  startedAt: timestamp.optional(),
  finishedAt: timestamp.optional(),
  abortRequestedBy: text.optional(),
  readOnly: text
    .optional()
    .describe(
      "Why it cannot write to its environment's resources, and how to authorize it. Absent if it can.",
    ),
  measurements: measurementsSchema
    .optional()
    .describe('Set if the task has `repeat`.'),
};

/**
 * One task of a stage run.
 *
 * @public
 */
export type StageTask = Fields<typeof stageTaskFields>;

export const stageTaskSchema: Schema<StageTask> = z.object(stageTaskFields);

/** The part of a pipeline that a task stores at its creation. */
export interface TaskPlan {
  /**
   * Its `promotion.steps` has one definition for each step record of the task.
   */
  stage: Stage;
  /**
   * Whether the task can still use its secrets although it is read-only. Set if the task is
   * authorized, and an unmet requirement only suspends its writes.
   */
  keepsSecrets?: boolean;
  repeat?: Repeat;
  trace?: TraceContext;
}

/**
 * The tasks that last passed the decision of a stage, with a promotion or a
 * rerun. Only they can write to the resources of the stage's environment.
 *
 * @public
 */
export interface TaskAuthorization {
  stage: string;
  origin: string;
  /**
   * Absent between an upgrade and the next backend start. Until then, nothing
   * is authorized.
   */
  environment?: string;
  /** The freight that `inputs` was computed for. */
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
      "Conditions that the promotion's steps added, watched while the freight is current.",
    ),
  adoptedFrom: z
    .array(
      z.object({
        target: text.optional(),
        repository: text,
        branch: text,
        commit: text,
      }),
    )
    .optional()
    .describe(
      'Present if it was adopted after a restore: the commits that wrote it. Empty if the targets reported it.',
    ),
  external: z
    .object({
      firstSighting: flag
        .optional()
        .describe(
          'Whether the stage already ran it when Promotions began to watch. That is no deployment.',
        ),
      rolledBack: text
        .optional()
        .describe('Id of the newer freight that it has rolled back.'),
      commit: z
        .object({
          repository: text,
          branch: text,
          commit: text,
          author: text.describe('As git has it, and so not verified.'),
          changeRequest: text.optional(),
        })
        .optional()
        .describe('The commit that set it, if git may be read.'),
      unmet: z
        .array(z.object({ gate: text, kind: text, message: text }))
        .optional()
        .describe(
          'The freezes, rejections and mandatory approvals that would have stopped a promotion.',
        ),
    })
    .optional()
    .describe('Present if another tool deployed it.'),
};

/** Freight that a stage runs. @public */
export type CurrentFreight = Fields<typeof currentFreightFields>;

export const currentFreightSchema: Schema<CurrentFreight> =
  z.object(currentFreightFields);

/** The longest earlier stay of freight in a stage where it is not yet verified. */
export interface EarlierStay {
  stage: string;
  freight: string;
  longestMs: number;
  /** ISO 8601 time at which it last left. */
  leftAt: string;
}

/** @public */
export const holdFields = {
  stage: text,
  origin: text,
  by: text,
  at: timestamp,
  reason: text.optional(),
  cause: z
    .literal('outsideChange')
    .optional()
    .describe('Set if a change outside Promotions paused the automation.'),
  after: z
    .enum(['rollback', 'outsideChange', 'train'])
    .optional()
    .describe(
      "Set if a train paused the automation, or a user's promotion did while recovering from this.",
    ),
  explicit: flag
    .optional()
    .describe(
      "Set if a user paused the automation directly. Another user's promotion does not end such a hold.",
    ),
};

/**
 * Stops automatic promotion of an origin's freight into a stage.
 *
 * @public
 */
export type Hold = Fields<typeof holdFields>;

export const holdSchema: Schema<Hold> = z.object(holdFields);
