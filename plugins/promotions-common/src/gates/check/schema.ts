import { z } from 'zod';
import {
  anyMapField,
  durationField,
  expressionField,
} from '../../document/schema/fields';
import { checkScope } from '../../expression';

export const checkGateSchema = z
  .strictObject({
    uses: z.string().describe('Condition source, such as `http`.'),
    with: anyMapField(
      'Configuration of the source. `${{ }}` contains a CEL expression over `freight`, `stage`, `pipeline`, `entity`, `conditions`, `upstream` and `secrets`.',
    ).optional(),
    expect: expressionField(
      'CEL expression that is true if the gate is met, over `response` and `status` of the answer and the names of expression gates. Default: the status must be `True`.',
      checkScope,
    ).optional(),
    ttl: durationField(
      'How long an answer is valid. Default: 5m.',
      1000,
    ).optional(),
    timeout: durationField(
      'Time limit for one answer. Default: 10s.',
      100,
    ).optional(),
    giveUpAfter: durationField(
      'Time without an answer after which the gate is not met. Default: 1h.',
      1000,
    ).optional(),
  })
  .describe(
    'Checks an external system, as soon as all earlier requirements are met.',
  );
