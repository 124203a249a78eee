import { z } from 'zod';
import { gateSchema, MAX_GATES } from '../gates/schema';
import {
  anyMapField,
  conditionTypeField,
  durationField,
  labelsField,
  nameField,
} from './fields';
import { freightRequestSchema } from './freight';
import { promotionSchema } from './promotion';
import {
  failFastField,
  promotionTasksField,
  verificationSchema,
} from './tasks';

/** Minimum probe interval, in milliseconds. */
const MIN_INTERVAL = 1_000;
/** Milliseconds. */
const MIN_TIMEOUT = 100;

const linksField = (owner: string) =>
  z
    .array(
      z.strictObject({
        title: z.string().min(1).max(40).describe('Text of the link.'),
        url: z
          .string()
          .describe('An `http` or `https` URL, which can contain `${{ }}`.'),
      }),
    )
    .max(5)
    .describe(`Links to where the ${owner} runs, such as a dashboard.`)
    .optional();

const targetSchema = z
  .strictObject({
    name: nameField('Name of the target, as used in deployment events.'),
    labels: labelsField('Labels of the target.').optional(),
    links: linksField('target'),
  })
  .describe('A destination that the stage deploys to.');

const conditionSchema = z
  .strictObject({
    type: conditionTypeField('Name of the condition, such as `Healthy`.'),
    uses: z.string().describe('Condition source, such as `http`.'),
    with: anyMapField(
      'Configuration of the source. `${{ }}` contains a CEL expression over `freight`, `stage`, `target`, `pipeline`, `entity` and `secrets`.',
    ).optional(),
    target: nameField(
      'Target of the condition. Default: the whole stage.',
    ).optional(),
    every: durationField(
      'How often the source is polled. Default: 30s.',
      MIN_INTERVAL,
    ).optional(),
    timeout: durationField(
      'Timeout of one poll. Default: 10s.',
      MIN_TIMEOUT,
    ).optional(),
    ttl: durationField(
      'How long the last result is valid. After that, the condition is `Unknown`. Default: ten times `every`, at least 10m.',
      MIN_INTERVAL,
    ).optional(),
  })
  .describe('A condition of the stage that is polled.');

export const stageSchema = z
  .strictObject({
    name: nameField('Name of the stage, unique in the pipeline.'),
    description: z.string().describe('Human-readable description.').optional(),
    labels: labelsField(
      'Labels of the stage, for use in policies and expressions.',
    ).optional(),
    links: linksField('stage'),
    environment: nameField(
      'Environment that the stage belongs to, if it cannot be inferred from its steps.',
    ).optional(),
    freight: z
      .array(freightRequestSchema)
      .max(50)
      .describe(
        'Versions that the stage takes. Default: every origin, from the previous stage, or directly in the first stage. An empty list means no versions.',
      )
      .optional(),
    targets: z
      .array(targetSchema)
      .max(200)
      .describe('The destinations that the stage deploys to.')
      .optional(),
    requiredTargets: z
      .union([
        z.enum(['any', 'all'], {
          error: 'Expected `any`, `all`, or a whole number of targets.',
        }),
        z.int().min(1),
      ])
      .describe(
        'How many targets must report success: `any` (default), `all`, or a number.',
      )
      .optional(),
    healthy: z
      .array(conditionTypeField('Name of a condition.'))
      .max(50)
      .describe(
        'Names of conditions that must be `True` before a version counts as deployed.',
      )
      .optional(),
    conditions: z
      .array(conditionSchema)
      .max(100)
      .describe('Conditions to poll.')
      .optional(),
    gates: z
      .array(gateSchema)
      .max(MAX_GATES)
      .describe(
        'Requirements in addition to availability. All of them must be met.',
      )
      .optional(),
    promotion: promotionSchema.optional(),
    verification: verificationSchema.optional(),
    promotionTasks: promotionTasksField.optional(),
    failFast: failFastField,
    progressDeadline: durationField(
      'How long a release may make no progress before it is reported as stalled. Default: `promotions.releases.progressDeadline`, or 15m.',
      MIN_INTERVAL,
    ).optional(),
    healthGracePeriod: durationField(
      'How long a release may be unhealthy before it is reported as an incident. Default: the grace period of automatic rollback, `promotions.releases.healthGracePeriod`, or 1m.',
      MIN_INTERVAL,
    ).optional(),
  })
  .describe(
    'A stage that versions are promoted to. Without steps and targets, it is a control-flow stage, which versions only pass through.',
  );
