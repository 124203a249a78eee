import { z } from 'zod';
import { durationField, nameField } from './fields';

export const STRATEGIES = ['Any', 'OneOf', 'All', 'Majority'] as const;

const availabilityStrategySchema = z
  .union([
    z.enum(STRATEGIES),
    z.strictObject({
      quorum: z
        .int()
        .describe('Number of stages that must have verified the freight.'),
    }),
    z.strictObject({
      percentage: z
        .number()
        .describe(
          'Minimum percentage of the stages that must have verified the freight.',
        ),
    }),
  ])
  .describe(
    'How many of `stages` must have verified the freight: `Any` (default, the same as `OneOf`), `All`, `Majority` (more than half), a quorum or a percentage.',
  );

const sourcesSchema = z
  .strictObject({
    direct: z
      .boolean()
      .describe(
        'Whether freight can enter directly from its origin, without passing an upstream stage. Default: false.',
      )
      .optional(),
    stages: z
      .array(nameField('Name of a stage.'))
      .describe('Upstream stages that verify the freight first.')
      .optional(),
    availabilityStrategy: availabilityStrategySchema.optional(),
    requiredSoakTime: durationField(
      'How long freight must have stayed in the upstream stages.',
    ).optional(),
    selection: z
      .enum(['NewestFreight', 'MatchUpstream'])
      .describe(
        'Which freight policies promote: the newest eligible freight (default), or the current freight of the only upstream stage.',
      )
      .optional(),
  })
  .describe('Where freight of this origin comes from.');

export const freightRequestSchema = z
  .strictObject({
    origin: nameField('Name of the origin.'),
    sources: sourcesSchema.optional(),
  })
  .describe(
    'Freight of one origin. Without `sources`, it comes from the previous stage, or directly from the origin in the first stage.',
  );
