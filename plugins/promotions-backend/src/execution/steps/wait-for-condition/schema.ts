import {
  compares,
  CONDITION_TYPE_HELP,
  CONDITION_TYPE_PATTERN,
  NAME_HELP,
  NAME_PATTERN,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { durationField } from '@promotions/backstage-plugin-promotions-node';

const name = z.string().regex(NAME_PATTERN, NAME_HELP);

/** The comparisons of condition gates. All that are set must match. */
const comparisons = {
  equals: z.string().optional().describe('The status must equal this value'),
  notEquals: z
    .string()
    .optional()
    .describe('The status must be reported and differ from this value'),
  in: z
    .array(z.string())
    .min(1)
    .optional()
    .describe('The status must be one of these values'),
  matches: z
    .string()
    .optional()
    .describe('RE2 pattern that the whole status must match')
    .superRefine((pattern, context) => {
      try {
        compares('', { matches: pattern });
      } catch (error) {
        context.addIssue({
          code: 'custom',
          message: error instanceof Error ? error.message : String(error),
        });
      }
    }),
};

function hasComparison(fields: Record<string, unknown>): boolean {
  return Object.keys(comparisons).some(key => fields[key] !== undefined);
}

const NO_COMPARISON = {
  message:
    "No expected status. Add `equals`, `notEquals`, `in` or `matches`, such as `equals: 'True'`.",
};

export const conditionConfig = z
  .strictObject({
    type: z
      .string()
      .regex(CONDITION_TYPE_PATTERN, CONDITION_TYPE_HELP)
      .describe('Condition type, such as `Healthy`'),
    stage: name
      .optional()
      .describe('Stage of the condition. Defaults to the current stage'),
    target: name
      .optional()
      .describe(
        'Target of the condition. Defaults to the stage and all its targets',
      ),
    ...comparisons,
    for: durationField('How long the status must match without interruption.', {
      shortest: 0,
    }).optional(),
    fresh: z
      .boolean()
      .default(false)
      .describe('Whether to ignore reports from before the step started'),
    sameFreight: z
      .boolean()
      .default(false)
      .describe('Whether to ignore reports about other versions'),
    failWhen: z
      .strictObject(comparisons)
      .refine(hasComparison, NO_COMPARISON)
      .optional()
      .describe(
        'Comparisons (`equals`, `notEquals`, `in`, `matches`) that fail the step as soon as a status matches them',
      ),
  })
  .refine(hasComparison, NO_COMPARISON);
