import { z } from 'zod';
import { Path } from '../../document/path';
import {
  conditionTypeField,
  durationField,
  nameField,
  patternField,
} from '../../document/schema/fields';

/** The ways in which a condition gate compares; all that are given must hold. */
export const COMPARISONS = ['equals', 'notEquals', 'in', 'matches'] as const;

/** Whether what stands at the path is compared with the status of a condition. */
export function isComparedStatus(path: Path): boolean {
  return COMPARISONS.some(comparison =>
    path.some(
      (part, index) => part === 'condition' && path[index + 1] === comparison,
    ),
  );
}

export const conditionGateSchema = z
  .strictObject({
    stage: nameField('Stage of the condition.'),
    environment: nameField(
      'Environment that the stage must have deployed its version to. Use it in policies, because any stage can take any name.',
    ).optional(),
    type: conditionTypeField('Name of the condition, such as `Healthy`.'),
    target: nameField(
      'Target of the condition. Default: the whole stage.',
    ).optional(),
    equals: z
      .string()
      .describe('The gate is met while the status is this text.')
      .optional(),
    notEquals: z
      .string()
      .describe(
        'The gate is met while the status is reported and is not this text.',
      )
      .optional(),
    in: z
      .array(z.string())
      .min(1, {
        error:
          'The list is empty, so nothing meets the gate. Name at least one status.',
      })
      .describe('The gate is met while the status is one of these texts.')
      .optional(),
    matches: patternField(
      'The gate is met while this RE2 pattern matches the whole status.',
    ).optional(),
    for: durationField(
      'How long this must have been the case without interruption.',
    ).optional(),
    sameFreight: z
      .boolean()
      .describe(
        'Whether to ignore reports about other freight. Default: false.',
      )
      .optional(),
  })
  .describe(
    'Requires a certain status of a condition. The gate is not met if the condition was never reported.',
  );
