import {
  compares,
  CONDITION_TYPE_HELP,
  CONDITION_TYPE_PATTERN,
  NAME_HELP,
  NAME_PATTERN,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { z } from 'zod';
import { durationField } from '../../../lib/durationField';

const name = z.string().regex(NAME_PATTERN, NAME_HELP);

/** As in condition gates; all that are given must hold. */
const comparisons = {
  equals: z.string().optional().describe('The status is this text'),
  notEquals: z
    .string()
    .optional()
    .describe('The status is reported and is not this text'),
  in: z
    .array(z.string())
    .min(1)
    .optional()
    .describe('The status is one of these texts'),
  matches: z
    .string()
    .optional()
    .describe('The whole status matches this RE2 pattern')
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

function isAsked(asked: Record<string, unknown>): boolean {
  return Object.keys(comparisons).some(key => asked[key] !== undefined);
}

const NOTHING_ASKED = {
  message:
    "It does not say what the status must be. Add one of `equals`, `notEquals`, `in` and `matches`, such as `equals: 'True'`.",
};

export const conditionConfig = z
  .strictObject({
    type: z
      .string()
      .regex(CONDITION_TYPE_PATTERN, CONDITION_TYPE_HELP)
      .describe('Name of the condition, such as `Healthy`'),
    stage: name
      .optional()
      .describe('Stage of the condition. Default: the stage of the promotion'),
    target: name
      .optional()
      .describe(
        'Target of the condition. Default: the stage and all its targets',
      ),
    ...comparisons,
    for: durationField(
      'How long this must have been the case without interruption.',
      {
        shortest: 0,
      },
    ).optional(),
    fresh: z
      .boolean()
      .default(false)
      .describe('Ignore reports from before the step started'),
    sameFreight: z
      .boolean()
      .default(false)
      .describe('Ignore reports about other freight'),
    failWhen: z
      .strictObject(comparisons)
      .refine(isAsked, NOTHING_ASKED)
      .optional()
      .describe('The step fails as soon as this is true for a status'),
  })
  .refine(isAsked, NOTHING_ASKED);
