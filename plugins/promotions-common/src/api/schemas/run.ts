import { z } from 'zod';
import {
  stageRunFields,
  stageTaskFields,
  stageTaskSchema,
  stepRecordSchema,
  taskPhaseSchema,
} from '../../model';
import { Fields, flag, Schema } from '../../model/fields';
import { pipelineNameSchema } from './pipeline';

/** @public */
export const stageRunDetailsFields = {
  ...stageRunFields,
  pipeline: pipelineNameSchema,
  tasks: z
    .array(stageTaskSchema)
    .describe(
      'Tasks of all rounds, newest round first, then by phase and position.',
    ),
  permissions: z.object({
    rerun: z
      .array(taskPhaseSchema)
      .describe(
        'Phases that the caller can rerun now. Empty if there are none.',
      ),
    abort: flag.describe(
      'Whether the run can be aborted and the caller has permission to do so.',
    ),
  }),
};

/**
 * One stage run with its tasks.
 *
 * @public
 */
export type StageRunDetails = Fields<typeof stageRunDetailsFields>;

export const stageRunDetailsSchema: Schema<StageRunDetails> = z.object(
  stageRunDetailsFields,
);

/** @public */
export const taskDetailsFields = {
  ...stageTaskFields,
  pipeline: pipelineNameSchema,
  steps: z.array(stepRecordSchema),
};

/**
 * One task with its steps.
 *
 * @public
 */
export type TaskDetails = Fields<typeof taskDetailsFields>;

export const taskDetailsSchema: Schema<TaskDetails> =
  z.object(taskDetailsFields);

/** @public */
export const rerunRequestFields = {
  phase: taskPhaseSchema.optional().describe('Defaults to `verification`.'),
};

/**
 * Selects what to rerun: the verification followed by the promotion tasks, or
 * only the promotion tasks.
 *
 * @public
 */
export type RerunRequest = Fields<typeof rerunRequestFields>;

export const rerunRequestSchema: Schema<RerunRequest> =
  z.strictObject(rerunRequestFields);
