import { z } from 'zod';
import { durationField, nameField } from './fields';

const STRATEGIES = ['Any', 'OneOf', 'All', 'Majority'] as const;

const availabilityStrategySchema = z
  .union([
    z.enum(STRATEGIES),
    z.strictObject({
      quorum: z
        .int()
        .describe('Number of stages that must have verified the version.'),
    }),
    z.strictObject({
      percentage: z
        .number()
        .describe(
          'Minimum percentage of the stages that must have verified the version.',
        ),
    }),
  ])
  .describe(
    'How many of `stages` must have verified the version: `Any` (default, the same as `OneOf`), `All`, `Majority` (more than half), a quorum or a percentage.',
  );

const sourcesSchema = z
  .strictObject({
    direct: z
      .boolean()
      .describe(
        'Whether a version can enter directly from its origin, without passing an upstream stage. Default: false.',
      )
      .optional(),
    stages: z
      .array(nameField('Name of a stage.'))
      .describe('Upstream stages that verify the version first.')
      .optional(),
    availabilityStrategy: availabilityStrategySchema.optional(),
    requiredSoakTime: durationField(
      'How long a version must have stayed in the upstream stages.',
    ).optional(),
    selection: z
      .enum(['NewestFreight', 'MatchUpstream'])
      .describe(
        'Which version policies promote: the newest eligible one (default), or the current version of the only upstream stage.',
      )
      .optional(),
  })
  .describe('Where versions of this origin come from.');

export const freightRequestSchema = z
  .strictObject({
    origin: nameField('Name of the origin.'),
    sources: sourcesSchema.optional(),
  })
  .describe(
    'Versions of one origin. Without `sources`, they come from the previous stage, or directly from the origin in the first stage.',
  );
