import { z } from 'zod';
import { Fields, flag, json, Schema, text, texts, timestamp } from './fields';
import { Gate, gateSchema, timeWindowSchema } from './gates';

/** @public */
export const ruleScopeFields = {
  entities: json
    .optional()
    .describe('Catalog filter predicate. If absent, all entities match.'),
  stages: z
    .array(text)
    .describe('One or more stage names, with `*` and `?` as wildcards.'),
  labels: texts.describe('Labels that the stage must have, with their values.'),
  environments: z
    .array(text)
    .optional()
    .describe(
      'The stage must belong to one of these environments. By default, the environment is ignored.',
    ),
};

/**
 * The entities and stages that a policy or freeze applies to.
 *
 * @public
 */
export type RuleScope = Fields<typeof ruleScopeFields>;

const id = text.describe(
  'A ULID, or `config:<name>` if defined in the configuration.',
);

const auditFields = {
  source: z.enum(['configuration', 'database']),
  createdBy: text.optional(),
  createdAt: timestamp.optional(),
  updatedBy: text
    .optional()
    .describe('Who last updated it, or its creator if it was never updated.'),
  updatedAt: timestamp.optional(),
};

const warnings = z
  .array(text)
  .optional()
  .describe(
    'Possible mistakes, such as a name that matches nothing. Only returned by the operations that list, create and replace rules.',
  );

/** The kinds of failure that a policy can roll back on. */
export const ROLLBACK_TRIGGERS = [
  'deployment',
  'verification',
  'health',
  'steps',
] as const;

export type RollbackTrigger = (typeof ROLLBACK_TRIGGERS)[number];

/**
 * The triggers of a policy without `rollbackOn`. In a stage whose steps are what
 * deploys, `steps` counts too.
 */
export const DEFAULT_ROLLBACK_TRIGGERS: readonly RollbackTrigger[] = [
  'deployment',
  'verification',
  'health',
];

/** @public */
export const policyFields = {
  id,
  name: text,
  description: text.optional(),
  ...ruleScopeFields,
  autoPromotion: flag
    .optional()
    .describe('If absent, the policy does not affect automatic promotion.'),
  maxAutoChange: z
    .enum(['patch', 'minor'])
    .optional()
    .describe(
      'Largest version change that is promoted automatically, relative to the version in the stage. Requires `autoPromotion: true`. Default: any change.',
    ),
  allowIdleUpstream: flag
    .optional()
    .describe(
      'Whether to promote a version that was verified without pods, and has not run yet. Applies with `autoPromotion: true`. Default: false.',
    ),
  allowUnwatchedUpstream: flag
    .optional()
    .describe(
      'Whether to promote a version from a stage whose workloads nothing watches. Applies with `autoPromotion: true`. Default: false.',
    ),
  autoRollback: flag
    .optional()
    .describe('If absent, the policy does not affect automatic rollback.'),
  rollbackOn: z
    .array(z.enum(ROLLBACK_TRIGGERS))
    .optional()
    .describe(
      'The kinds of failure that start an automatic rollback. Defaults to `deployment`, `verification` and `health`, and also `steps` if the steps are what deploys.',
    ),
  rollbackGracePeriod: z
    .number()
    .optional()
    .describe(
      'Milliseconds that a failure must last before an automatic rollback. Defaults to one minute.',
    ),
  overwriteOutsideChanges: flag
    .optional()
    .describe(
      'Whether automation may overwrite changes made outside Promotions, instead of pausing. Requires `autoPromotion: true` or `autoRollback: true`. Default: false.',
    ),
  gates: z.array(gateSchema),
  position: z
    .number()
    .describe(
      'Order among the policies in the database: lowest first, then oldest first.',
    ),
  warnings,
  ...auditFields,
};

/**
 * An administrator's rule that enables automatic promotion or rollback, or adds
 * mandatory gates to matching stages. For automatic promotion and for rollback,
 * the first matching policy that sets the option wins. The gates of all
 * matching policies apply. Configured policies come first, in configuration
 * order.
 *
 * @public
 */
export type Policy = Fields<typeof policyFields>;

export const policySchema: Schema<Policy> = z.object(policyFields);

/** @public */
export const freezeSelectionFields = {
  entityRefs: z.array(text).optional(),
  owners: z
    .array(text)
    .optional()
    .describe('Their entities are included in addition to `entityRefs`.'),
  environments: z
    .array(text)
    .optional()
    .describe('A stage without an environment is matched by its own name.'),
};

/**
 * Limits a freeze to specific entities, owners and fleet environments.
 *
 * @public
 */
export type FreezeSelection = Fields<typeof freezeSelectionFields>;

const selection: Schema<FreezeSelection> = z.object(freezeSelectionFields);

/**
 * The entities and stages that a freeze applies to.
 *
 * @public
 */
export type FreezeScope = RuleScope & { selection?: FreezeSelection };

/** @public */
export const freezeFields = {
  id,
  name: text,
  title: text.optional().describe('Display name. Defaults to `name`.'),
  reason: text,
  ...ruleScopeFields,
  selection: selection.optional(),
  windows: z.array(timeWindowSchema),
  warnings,
  ...auditFields,
};

/**
 * Blocks promotions into all matching stages while one of its windows is open.
 *
 * @public
 */
export type Freeze = Fields<typeof freezeFields>;

export const freezeSchema: Schema<Freeze> = z.object(freezeFields);

/** A gate that a policy adds to a stage. */
export interface MandatoryGate {
  policy: string;
  gate: Gate;
}
