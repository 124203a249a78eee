import { z } from 'zod';
import { ExpressionScope } from '../../expression';
import {
  anyMapField,
  durationField,
  expressionField,
  stepIdField,
} from './fields';

/** Maximum number of steps in one list. */
const MAX_STEPS = 100;

/** The available variables depend on the step's position; see `checkSteps`. */
const baseScope: ExpressionScope = {
  functions: ['always', 'success', 'failure', 'aborted', 'status'],
};

export const stepSchema = z
  .strictObject({
    uses: z
      .string()
      .describe(
        'Kind of step, such as `git-clone`, or `task:<name>` for a bundle in `spec.tasks`.',
      ),
    id: stepIdField(
      'Id that later steps use to read its outputs, as `outputs.<id>`. Default: `step-1` and so on.',
    ).optional(),
    name: z.string().describe('Display name.').optional(),
    with: anyMapField(
      'Configuration of the step, or parameters of the bundle. `${{ }}` contains a CEL expression.',
    ).optional(),
    if: expressionField(
      'CEL expression. The step runs only if it is true. It implies `success()`, unless it calls a status function.',
      baseScope,
    ).optional(),
    continueOnError: z
      .boolean()
      .describe(
        'Whether the promotion continues, and can succeed, if this step fails. Default: false.',
      )
      .optional(),
    retry: z
      .strictObject({
        errorThreshold: z
          .int()
          .min(1)
          .describe('Number of consecutive errors after which the step fails.')
          .optional(),
        timeout: durationField(
          'Timeout, measured from the first start of the step.',
          1000,
        ).optional(),
      })
      .describe('Retry limits.')
      .optional(),
  })
  .describe('One action of a promotion or task.');

export const stepsField = (description: string) =>
  z.array(stepSchema).max(MAX_STEPS).describe(description);

/** A step as written in a document. */
export type StepDocument = z.input<typeof stepSchema>;
