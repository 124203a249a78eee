import { z } from 'zod';
import { anyMapField } from './fields';
import { stepsField } from './steps';
import { STRATEGIES, strategyConditions, strategyFields } from './strategies';

export const promotionSchema = z
  .strictObject({
    vars: anyMapField(
      'Values that the steps can use as `vars.<name>`.',
    ).optional(),
    steps: stepsField('Steps to run, in order.').optional(),
    strategy: z
      .enum(STRATEGIES)
      .describe(
        'Shorthand for a common sequence of steps, or `external` if another tool deploys the stage. Use either this or `steps`.',
      )
      .optional(),
    ...strategyFields,
    manual: z
      .boolean()
      .describe(
        'Whether the stage allows only manual promotions, regardless of policies. Default: false.',
      )
      .optional(),
    forwardOnly: z
      .boolean()
      .describe(
        'Whether the stage only moves forward, as a database migration does. No policy or train rolls it back, and no rollback is offered. A user can still promote an earlier version. Default: false.',
      )
      .optional(),
    maxAutoChange: z
      .enum(['patch', 'minor'])
      .describe(
        'Largest version change that policies promote, relative to the version in the stage. Larger changes need a manual promotion. Default: any change.',
      )
      .optional(),
    together: z
      .boolean()
      .describe(
        'Whether policies promote the new versions of all origins atomically, in one promotion. Default: false.',
      )
      .optional(),
    forEachTarget: z
      .boolean()
      .describe(
        'Whether the steps run once per target, in order. They can then use `target`. Default: false.',
      )
      .optional(),
  })
  .meta({
    description: 'How a version is promoted into the stage.',
    ...strategyConditions,
  });

/**
 * Schema of `spec.promotion`. It omits `strategyConditions`, because it can mix
 * the keys of different strategies.
 */
export const sharedPromotionSchema = z
  .strictObject(promotionSchema.shape)
  .describe(
    'Defaults for the `promotion` of every stage. A stage inherits each key that it does not set and that applies to its strategy.',
  );

/** The `promotion` section of a stage as written. */
export type PromotionDocument = z.input<typeof promotionSchema>;
