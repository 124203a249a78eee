import { workloadSchema } from './serving';
import { z } from 'zod';
import { canarySchema } from './canary';
import { appliedChangeSchema } from './change';
import { Fields, flag, Schema, text, timestamp } from './fields';

const diagnosis = z.object({
  health: z
    .enum(['healthy', 'unhealthy', 'notReady', 'noResponse'])
    .optional()
    .describe(
      'While the status is `Unknown`, the health of what the target runs, if the source knows it.',
    ),
  outage: text
    .optional()
    .describe(
      'The shared system that cannot be read, such as `Cluster main`. The same for all stages that use it.',
    ),
  changes: z
    .array(appliedChangeSchema)
    .optional()
    .describe('The last changes that were applied, oldest first.'),
  resources: z
    .array(text)
    .optional()
    .describe('The resources that fail, such as `CronJob report`.'),
  canaries: z
    .array(canarySchema)
    .optional()
    .describe('The Argo Rollouts that have not finished.'),
  missing: flag
    .optional()
    .describe('Whether a resource that was deployed no longer exists.'),
  leftovers: z
    .array(text)
    .optional()
    .describe(
      'Workloads that still run although git no longer has them, such as `Deployment web`.',
    ),
  leftoverImages: z
    .array(text)
    .optional()
    .describe(
      'Beside `leftovers`, the images of pods that the last sync did not apply.',
    ),
  sourceError: z
    .boolean()
    .optional()
    .describe(
      'Set if the deployment tool cannot build the manifests, and so misses deleted resources.',
    ),
  notApplied: flag
    .optional()
    .describe('Set if the deployment tool has failed to apply its source.'),
  unexpectedImages: z
    .array(text)
    .optional()
    .describe(
      'Images that a failing workload uses, but that were not applied.',
    ),
  shared: flag
    .optional()
    .describe('Whether the failing workload may belong to another component.'),
  unreadWorkloads: text
    .optional()
    .describe(
      'Why the source cannot read some workloads or their pods, and how to change that.',
    ),
  unchecked: text
    .optional()
    .describe(
      'Why `True` says nothing about the workloads, and how to change that.',
    ),
});

/** @public */
export const conditionFields = {
  type: text,
  stage: text,
  target: text
    .optional()
    .describe(
      'The target that the condition applies to. Absent for the whole stage.',
    ),
  status: text.describe(
    'Free text; `True`, `False` and `Unknown` by convention.',
  ),
  reason: text.optional(),
  message: text.optional(),
  lastKnownStatus: text
    .optional()
    .describe('While its probe fails, the status that it last reported.'),
  diagnosis: diagnosis
    .optional()
    .describe(
      'Details from the source. While the status is `True`, only `changes`, `leftovers`, `leftoverImages`, `sourceError`, `notApplied`, `unchecked` and `unreadWorkloads`.',
    ),
  workloads: z
    .array(workloadSchema)
    .optional()
    .describe(
      "The long-running workloads that the source sees. A stage's `serving` interprets them.",
    ),
  healthyUntil: timestamp
    .optional()
    .describe(
      'When it stopped being healthy. Absent while it is healthy, and if it never was.',
    ),
  downSince: timestamp
    .optional()
    .describe('When it was first seen to fail since it was last healthy.'),
  unhealthySince: timestamp
    .optional()
    .describe('When it was first unhealthy since it was last healthy.'),
  source: text.describe(
    'The reporter, such as `promotions`, `probe:http` or `sender:<name>`.',
  ),
  url: text.optional(),
  freight: text
    .optional()
    .describe('Id of the freight that the condition applies to.'),
  observedAt: timestamp.describe('Time of the last report.'),
  lastTransitionAt: timestamp.describe('Time of the last change of `status`.'),
  expiresAt: timestamp
    .optional()
    .describe(
      'When the condition becomes `Unknown` unless it is reported again. If absent, it does not expire.',
    ),
};

/**
 * An observed state of a stage or one of its targets.
 *
 * @public
 */
export type Condition = Fields<typeof conditionFields>;

export const conditionSchema: Schema<Condition> = z.object(conditionFields);

/** @public */
export const conditionTransitionFields = {
  id: text.describe('A ULID, which sorts by time.'),
  at: timestamp,
  from: text
    .optional()
    .describe('The previous status. Absent for the first report.'),
  to: text,
  reason: text.optional(),
  message: text.optional(),
  source: text,
  freight: text.optional(),
};

/**
 * One change of the status of a condition.
 *
 * @public
 */
export type ConditionTransition = Fields<typeof conditionTransitionFields>;

export const conditionTransitionSchema: Schema<ConditionTransition> = z.object(
  conditionTransitionFields,
);
