import { z } from 'zod';
import { durationField, stepIdField } from './fields';
import { stepSchema } from './steps';

/** Maximum number of tasks per phase. They run in parallel. */
const MAX_TASKS = 50;

/** For more retries, use a timeout instead. */
const MAX_RETRIES = 10;

const { uses, name, with: configuration } = stepSchema.shape;

const taskSchema = z
  .strictObject({
    uses,
    id: stepIdField(
      'Id of the task, unique in its phase. Default: `task-1` and so on.',
    ).optional(),
    name,
    with: configuration,
    blocking: z
      .boolean()
      .describe(
        'Whether the phase fails if the task fails. If false, a failure is only a warning. Default: true.',
      )
      .optional(),
    retry: z
      .strictObject({
        limit: z
          .int()
          .min(0)
          .max(MAX_RETRIES)
          .describe('Number of times a failed step is retried. Default: 0.')
          .optional(),
        timeout: durationField(
          'Timeout of each step, measured from its first start.',
          1000,
        ).optional(),
      })
      .describe('Retry limits.')
      .optional(),
  })
  .describe('A task: one step, or the steps of a bundle.');

const tasksField = (description: string) =>
  z.array(taskSchema).max(MAX_TASKS).describe(description);

export const failFastField = z
  .boolean()
  .describe(
    'Whether the first failure of a blocking task stops the other tasks. Set on the stage, it applies to both phases. Default: false.',
  )
  .optional();

export const verificationSchema = z
  .strictObject({
    timeout: durationField(
      'Timeout of the whole verification. Tasks that are still running then fail.',
      1000,
    ).optional(),
    failFast: failFastField,
    tasks: tasksField('Tasks, which run in parallel.'),
  })
  .describe('Tasks that must succeed before deployed freight is verified.');

export const promotionTasksField = tasksField(
  'Tasks that run in parallel once freight is verified.',
);

/**
 * A stage task as written in a document.
 *
 * @public
 */
export type TaskDocument = z.input<typeof taskSchema>;
