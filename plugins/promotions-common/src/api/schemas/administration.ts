import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { JsonValue } from '@backstage/types';
import { z } from 'zod';
import { FreezeSelection, ROLLBACK_TRIGGERS } from '../../model/administration';
import { OwnedPlaces } from '../../model/environment';
import { Fields, flag, Schema } from '../../model/fields';
import { jsonOf, labels } from './metadata';
import {
  apiLimits,
  entityRef,
  instant,
  line,
  name,
  prose,
  requiredReason,
} from './text';

/** Only the size is limited here; the engine validates the content. */
const scopeInput = {
  entities: jsonOf<JsonValue>({
    bytes: apiLimits.predicateBytes,
    depth: apiLimits.metadataDepth,
  })
    .optional()
    .describe('Catalog filter predicate. Defaults to all entities.'),
  stages: z
    .array(line(apiLimits.name))
    .min(1)
    .max(apiLimits.scope)
    .optional()
    .describe(
      'Stage names, with `*` and `?` as wildcards. Defaults to all stages.',
    ),
  labels: labels
    .optional()
    .describe('Labels that the stage must have, with their values.'),
  environments: z
    .array(name)
    .min(1)
    .max(apiLimits.scope)
    .optional()
    .describe(
      'The stage must belong to one of these environments. By default, the environment is ignored.',
    ),
};

const draft = z
  .strictObject({
    replaces: line(apiLimits.reason)
      .optional()
      .describe('Id of the rule that is being edited.'),
    fields: jsonOf<object>({
      bytes: apiLimits.gates * apiLimits.metadataBytes,
      depth: apiLimits.metadataDepth + 2,
    }).describe(
      'The other fields of the request that would save it. A name and a reason are optional.',
    ),
  })
  .optional()
  .describe(
    'The rest of the rule. Without it, or if it is invalid, the preview lists no effects.',
  );

export const policyScopeRequestSchema = z.strictObject({
  ...scopeInput,
  draft,
});

const expectedUpdatedAt = instant
  .optional()
  .describe(
    'Only for a replacement: the `updatedAt` that you last read, or `createdAt` if it is absent. The request fails with 409 if it has changed since.',
  );

/** @public */
export const policyRequestFields = {
  name,
  description: prose(apiLimits.reason).optional(),
  ...scopeInput,
  autoPromotion: flag
    .optional()
    .describe(
      'Optional. If omitted, the policy does not affect automatic promotion.',
    ),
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
    .describe(
      'Optional. If omitted, the policy does not affect automatic rollback.',
    ),
  rollbackOn: z
    .array(z.enum(ROLLBACK_TRIGGERS))
    .min(1, 'must name at least one kind of failure. Omit it to select all')
    .max(apiLimits.scope)
    .optional()
    .describe(
      'The kinds of failure that start an automatic rollback. `steps` is any other step that fails after the stage was changed. Requires `autoRollback`. Defaults to all.',
    ),
  rollbackGracePeriod: z
    .union([z.string().max(50), z.number()])
    .optional()
    .describe(
      'How long a failure must last before an automatic rollback: a duration such as `5m`, or milliseconds. Defaults to one minute.',
    ),
  overwriteOutsideChanges: flag
    .optional()
    .describe(
      'Whether automation may overwrite changes made outside Promotions, instead of pausing. Requires `autoPromotion: true` or `autoRollback: true`. Default: false.',
    ),
  gates: z
    .array(
      jsonOf<unknown>({
        bytes: apiLimits.metadataBytes,
        depth: apiLimits.metadataDepth,
      }),
    )
    .max(apiLimits.gates)
    .optional()
    .describe('Gates as in a pipeline document, each with a name.'),
  position: z
    .number()
    .int()
    .min(-apiLimits.position)
    .max(apiLimits.position)
    .optional()
    .describe(
      'Order among the policies in the database, lowest first. Defaults to 0.',
    ),
  expectedUpdatedAt,
};

/**
 * Request to create or replace a policy.
 *
 * @public
 */
export type PolicyRequest = Fields<typeof policyRequestFields>;

export const policyRequestSchema: Schema<PolicyRequest> =
  z.strictObject(policyRequestFields);

/** @public */
export const timeWindowInputSchema = z.union([
  z.strictObject({
    schedule: z
      .string()
      .describe('Start, as a cron expression with five fields.'),
    duration: z.string().describe('Duration, such as `8h`.'),
    timeZone: z
      .string()
      .describe('IANA time zone name. Defaults to UTC.')
      .optional(),
  }),
  z.strictObject({
    from: z
      .string()
      .describe('Start time. If omitted, the window has always been open.')
      .optional(),
    to: z
      .string()
      .describe('End time. If omitted, the window never closes.')
      .optional(),
  }),
]);

/**
 * A time window, in the format of a `window` gate.
 *
 * @public
 */
export type TimeWindowInput = z.infer<typeof timeWindowInputSchema>;

/**
 * Used only for the OpenAPI document. The engine validates windows with the
 * rules of `window` gates.
 */
const { $schema, ...windowShape } = z.toJSONSchema(timeWindowInputSchema);

const anyWindow = jsonOf<TimeWindowInput>({
  bytes: apiLimits.windowBytes,
  depth: 2,
}).meta(windowShape);

const fullRef = entityRef.transform((ref, context) => {
  try {
    return stringifyEntityRef(parseEntityRef(ref));
  } catch {
    context.addIssue('must be an entity reference, such as group:default/web');
    return z.NEVER;
  }
});

/** Rejects an empty list, which could mean either all or none. */
const selectionList = (value: z.ZodType<string, string>, max: number) =>
  z
    .array(value)
    .min(1, 'must not be empty. Omit it instead')
    .max(max, `must have at most ${max} entries. Create several freezes`)
    .optional();

/** Normalizes entity references to their full, lowercase form. */
export const freezeSelectionInputSchema: Schema<FreezeSelection> =
  z.strictObject({
    entityRefs: selectionList(fullRef, apiLimits.freezeEntities),
    owners: selectionList(fullRef, apiLimits.scope),
    environments: selectionList(name, apiLimits.scope),
  });

const freezeScopeInput = {
  ...scopeInput,
  selection: freezeSelectionInputSchema
    .optional()
    .describe(
      'Limits the freeze to the `entityRefs` and the entities of the `owners`, in the `environments`. A stage without an environment is matched by its own name.',
    ),
};

/** @public */
export const freezeScopeRequestFields = { ...freezeScopeInput, draft };

/**
 * The entities and stages that a freeze applies to.
 *
 * @public
 */
export type FreezeScopeRequest = Fields<typeof freezeScopeRequestFields>;

export const freezeScopeRequestSchema: Schema<FreezeScopeRequest> =
  z.strictObject(freezeScopeRequestFields);

/** @public */
export const freezeRequestFields = {
  name,
  title: line(apiLimits.title)
    .optional()
    .describe('Display name, such as `Year end`. Defaults to `name`.'),
  reason: requiredReason,
  ...freezeScopeInput,
  windows: z.array(anyWindow).min(1).max(apiLimits.windows),
  expectedUpdatedAt,
};

/**
 * Request to create or replace a freeze.
 *
 * @public
 */
export type FreezeRequest = Fields<typeof freezeRequestFields>;

export const freezeRequestSchema: Schema<FreezeRequest> =
  z.strictObject(freezeRequestFields);

/** Only the size is limited here; the engine validates the content. */
const places = jsonOf<Partial<OwnedPlaces>>({
  bytes: apiLimits.predicateBytes,
  depth: apiLimits.metadataDepth,
});

/** @public */
export const environmentRequestFields = {
  name,
  title: line(apiLimits.name).optional(),
  description: prose(apiLimits.reason).optional(),
  color: line(7).optional().describe('Hex color, such as `#c62828`.'),
  entityRef: entityRef
    .optional()
    .describe('Catalog entity that represents the environment.'),
  owners: z
    .array(entityRef)
    .max(apiLimits.scope)
    .optional()
    .describe('Groups and users who release to the environment.'),
  owns: places
    .optional()
    .describe(
      'Resources that only its stages can access: `repositories`, `hosts`, `clusters`, `secrets`, `topics`, `targets` and `senders`, as in the configuration.',
    ),
  position: z
    .number()
    .int()
    .min(-apiLimits.position)
    .max(apiLimits.position)
    .optional()
    .describe(
      'Order among the environments in the database, the strictest last. Configured environments are always stricter. Defaults to 0.',
    ),
  expectedUpdatedAt,
};

/**
 * Request to create or replace an environment.
 *
 * @public
 */
export type EnvironmentRequest = Fields<typeof environmentRequestFields>;

export const environmentRequestSchema: Schema<EnvironmentRequest> =
  z.strictObject(environmentRequestFields);
