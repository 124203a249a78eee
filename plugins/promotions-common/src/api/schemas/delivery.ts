import { z } from 'zod';
import { Fields, flag, Schema, text, timestamp } from '../../model/fields';
import { fleetFilterFields } from './fleetFilter';
import { pageFields } from './page';
import { id, instant } from './text';

/** @public */
export const deploymentFields = {
  promotionId: text,
  pipelineId: text,
  entityRef: text,
  stage: text,
  environment: text,
  final: flag.describe('Its pipeline ended in the stage at that time.'),
  freight: text,
  version: text,
  at: timestamp.describe('When the steps of its promotion had succeeded.'),
  kind: z
    .enum(['change', 'repeat', 'rollback'])
    .describe(
      '`rollback`: older than what it replaced. `repeat`: it, or newer freight, was live in the stage before.',
    ),
  liveAt: timestamp
    .optional()
    .describe('When enough targets ran it and were healthy.'),
  committedAt: timestamp
    .optional()
    .describe('The oldest known commit that it brought to the stage.'),
  leadTimeMs: z.number().optional().describe('From `committedAt` to `liveAt`.'),
  failure: z
    .enum(['deployment', 'verification', 'rolledBack'])
    .optional()
    .describe('What went wrong first.'),
  restoreTimeMs: z
    .number()
    .optional()
    .describe('From `at` until the stage passed its verification again.'),
  archived: flag.describe('Its promotion is no longer at `/promotions/{id}`.'),
};

/** Freight that a promotion brought into a stage. @public */
export type Deployment = Fields<typeof deploymentFields>;

/** @public */
export const deploymentSchema: Schema<Deployment> = z.object(deploymentFields);

/** @public */
export const deliveryFilterFields = {
  ...fleetFilterFields,
  pipelineId: id.optional(),
  final: z
    .stringbool()
    .optional()
    .describe('`true`: only the stages in which their pipelines end.'),
  from: instant.optional().describe('Default: 30 days before `to`.'),
  to: instant
    .optional()
    .describe(
      'Not included; at most 731 days after `from`. Default: the end of today in UTC.',
    ),
};

/** A part of the fleet in a range of time. @public */
export type DeliveryFilter = Fields<typeof deliveryFilterFields>;

/** @public */
export const deploymentQueryFields = {
  ...deliveryFilterFields,
  failed: z
    .stringbool()
    .optional()
    .describe('Only those that did, or did not.'),
  rollbacks: z
    .stringbool()
    .optional()
    .describe('`true`: only rollbacks; `false`: none, as in the metrics.'),
  sort: z
    .enum(['newest', 'oldest', 'leadTime', 'restoreTime'])
    .optional()
    .describe(
      'Default: `newest`. By a duration: the slowest first, those without one last.',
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
    .describe('Default: `environment`.'),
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
  deployments: z.number().describe('Without rollbacks, as all that follows.'),
  deploymentsPerDay: z.number().describe('Of the days that have begun.'),
  leadTime: durations.describe(
    '`unknown`: changes that went live without the time of a new commit.',
  ),
  failures: z.number(),
  failureRate: z.number().optional().describe('From 0 to 1.'),
  restoreTime: durations.describe('`unknown`: not restored yet.'),
  rollbacks: z.number(),
};

/** The four delivery metrics of some deployments. @public */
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
      'Days in a range of up to 45 days, weeks up to 200 days, else four weeks.',
    ),
  groups: z
    .array(z.object({ key: text.optional(), ...deliveryFiguresFields }))
    .describe(
      'Most deployments first. Without `key`: what has no owner or system.',
    ),
};

/** @public */
export type DeliveryMetrics = Fields<typeof deliveryMetricsFields>;

/** @public */
export const deliveryMetricsSchema: Schema<DeliveryMetrics> = z.object(
  deliveryMetricsFields,
);
