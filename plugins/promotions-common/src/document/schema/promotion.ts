import { z } from 'zod';
import { anyMapField } from './fields';
import { stepsField } from './steps';
import { STRATEGIES, strategyConditions, strategyFields } from './strategies';

export const promotionSchema = z
  .strictObject({
    vars: anyMapField(
      'Values that the steps can use as `vars.<name>`.',
    ).optional(),
    steps: stepsField('The steps, in their order.').optional(),
    strategy: z
      .enum(STRATEGIES)
      .describe('Short form for common steps. Use either this or `steps`.')
      .optional(),
    ...strategyFields,
    manual: z
      .boolean()
      .describe(
        'Whether only people, and no policies, promote into this stage. Default: false.',
      )
      .optional(),
    together: z
      .boolean()
      .describe(
        'Whether policies promote the new freight of all origins in one promotion, or none of it. Default: false.',
      )
      .optional(),
    forEachTarget: z
      .boolean()
      .describe(
        'Whether the steps run for each target in turn. They can use `target`. Default: false.',
      )
      .optional(),
  })
  .meta({
    description: 'How freight is promoted into the stage.',
    ...strategyConditions,
  });

/** How freight is promoted, as people write it. @public */
export type PromotionDocument = z.input<typeof promotionSchema>;
