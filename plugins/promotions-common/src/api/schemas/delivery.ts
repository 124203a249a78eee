import { z } from 'zod';
import { Fields, flag, Schema, text, timestamp } from '../../model/fields';
import { fleetFilterFields } from './fleetFilter';
import { pageFields } from './page';
import { instant, pipelineRef } from './text';

/** @public */
export const deploymentFields = {
  promotionId: text.describe(
    'With `external`, the id of its entry in the change log instead.',
  ),
  external: flag.optional().describe('Whether another tool deployed it.'),
  pipelineId: text,
  entityRef: text,
  stage: text,
  environment: text,
  final: flag.describe(
    'Whether the stage was a final stage of its pipeline at the time.',
  ),
  freight: text,
  version: text,
  at: timestamp.describe(
    'When the steps of the promotion succeeded, or when they changed the stage if the version arrived or failed before that.',
  ),
  kind: z
    .enum(['change', 'repeat', 'rollback'])
    .describe(
      '`rollback`: the stage returned to older freight that it ran before, or a user requested a rollback. `repeat`: the freight was live in the stage before, and this is not a rollback.',
    ),
  liveAt: timestamp
    .optional()
    .describe(
      'When the required targets were running the freight and healthy.',
    ),
  committedAt: timestamp
    .optional()
    .describe(
      'Time of the oldest known commit that the deployment added to the stage.',
    ),
  leadTimeMs: z
    .number()
    .optional()
    .describe('Time from `committedAt` to `liveAt`.'),
  failure: z
    .enum(['deployment', 'verification', 'rolledBack'])
    .optional()
    .describe('The first failure.'),
  restoreTimeMs: z
    .number()
    .optional()
    .describe(
      'Time from the start of the failure until the stage passed verification again.',
    ),
  archived: flag.describe(
    'Whether the promotion was archived and is no longer available at `/promotions/{id}`.',
  ),
};

/**
 * A deployment of freight to a stage by a promotion.
 *
 * @public
 */
export type Deployment = Fields<typeof deploymentFields>;

export const deploymentSchema: Schema<Deployment> = z.object(deploymentFields);

/** @public */
export const deliveryFilterFields = {
  ...fleetFilterFields,
  pipelineId: pipelineRef.optional(),
  final: z
    .stringbool()
    .optional()
    .describe('If `true`, includes only the final stages of each pipeline.'),
  from: instant
    .optional()
    .describe('Start time. Defaults to 30 days before `to`.'),
  to: instant
    .optional()
    .describe(
      'End time, exclusive; at most 731 days after `from`. Defaults to the end of the current UTC day.',
    ),
};

/**
 * Selects a subset of the fleet and a time range.
 *
 * @public
 */
export type DeliveryFilter = Fields<typeof deliveryFilterFields>;

/** @public */
export const deploymentQueryFields = {
  ...deliveryFilterFields,
  failed: z
    .stringbool()
    .optional()
    .describe('`true` returns only failed deployments; `false` excludes them.'),
  rollbacks: z
    .stringbool()
    .optional()
    .describe(
      '`true` returns only rollbacks; `false` excludes them, as the metrics do.',
    ),
  sort: z
    .enum(['newest', 'oldest', 'leadTime', 'restoreTime'])
    .optional()
    .describe(
      'Defaults to `newest`. Durations sort longest first, and deployments without one last.',
    ),
  ...pageFields,
};

/** @public */
export type DeploymentQuery = Fields<typeof deploymentQueryFields>;

/** @public */
export const deliveryQueryFields = {
  ...deliveryFilterFields,
  groupBy: z
    .enum(['environment', 'owner', 'system'])
    .optional()
    .describe('Defaults to `environment`.'),
};

/** @public */
export type DeliveryQuery = Fields<typeof deliveryQueryFields>;

const durations = z.object({
  measured: z.number(),
  unknown: z.number(),
  medianMs: z.number().optional(),
  p90Ms: z.number().optional(),
});

/** @public */
export const deliveryFiguresFields = {
  deployments: z
    .number()
    .describe(
      'Number of deployments. This and the other metrics exclude rollbacks.',
    ),
  deploymentsPerDay: z
    .number()
    .describe('Average per day, ignoring future days.'),
  leadTime: durations.describe(
    '`unknown` counts changes that went live without a known commit time.',
  ),
  failures: z.number(),
  failureRate: z.number().optional().describe('From 0 to 1.'),
  restoreTime: durations.describe(
    '`unknown` counts failures that are not restored yet.',
  ),
  rollbacks: z.number(),
};

/**
 * The four delivery metrics for a set of deployments.
 *
 * @public
 */
export type DeliveryFigures = Fields<typeof deliveryFiguresFields>;

/** @public */
export const deliveryMetricsFields = {
  from: timestamp,
  to: timestamp,
  total: z.object(deliveryFiguresFields),
  periods: z
    .array(
      z.object({ from: timestamp, to: timestamp, ...deliveryFiguresFields }),
    )
    .describe(
      'Periods are one day for a range of up to 45 days, one week for up to 200 days, and otherwise four weeks.',
    ),
  groups: z
    .array(z.object({ key: text.optional(), ...deliveryFiguresFields }))
    .describe(
      'Sorted by number of deployments, descending. The group without `key` has no owner or system.',
    ),
};

/** @public */
export type DeliveryMetrics = Fields<typeof deliveryMetricsFields>;

export const deliveryMetricsSchema: Schema<DeliveryMetrics> = z.object(
  deliveryMetricsFields,
);
