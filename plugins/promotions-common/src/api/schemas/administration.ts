import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { JsonValue } from '@backstage/types';
import { z } from 'zod';
import { FreezeSelection } from '../../model/administration';
import { OwnedPlaces } from '../../model/environment';
import { Fields, flag, Schema } from '../../model/fields';
import { jsonOf, labels } from './metadata';
import { apiLimits, entityRef, line, name, prose, why } from './text';

/** What the engine reads further than its size. */
const scopeInput = {
  entities: jsonOf<JsonValue>({
    bytes: apiLimits.predicateBytes,
    depth: apiLimits.metadataDepth,
  })
    .optional()
    .describe('Filter predicate of the catalog; all entities if absent.'),
  stages: z
    .array(line(apiLimits.name))
    .min(1)
    .max(apiLimits.scope)
    .optional()
    .describe(
      'Names of stages, in which `*` and `?` are wildcards; all if absent.',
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
      'Environments that the stage may belong to; any or none if absent.',
    ),
};

/** @public */
export const policyRequestFields = {
  name,
  description: prose(apiLimits.reason).optional(),
  ...scopeInput,
  autoPromotion: flag
    .optional()
    .describe('Left out: it says nothing about automatic promotion.'),
  autoRollback: flag
    .optional()
    .describe('Left out: it says nothing about automatic rollback.'),
  rollbackGracePeriod: z
    .union([z.string().max(50), z.number()])
    .optional()
    .describe(
      'How long a failure must last before an automatic rollback: a duration such as `5m`, or milliseconds. Defaults to one minute.',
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
      'Order among the policies of the database; lower first. Default: 0.',
    ),
};

/** What an administrator says about a policy. @public */
export type PolicyRequest = Fields<typeof policyRequestFields>;

/** @public */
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
      .describe('Time zone, by its IANA name. Default: UTC.')
      .optional(),
  }),
  z.strictObject({
    from: z
      .string()
      .describe('Start. Without it, the window has always been open.')
      .optional(),
    to: z
      .string()
      .describe('End. Without it, the window never closes.')
      .optional(),
  }),
]);

/** A span of time as in a `window` gate of a document. @public */
export type TimeWindowInput = z.infer<typeof timeWindowInputSchema>;

/**
 * The shape of a window, for the description of the API. What is wrong with one
 * is said by the engine, by the rules of `window` gates.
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
    context.addIssue('must be an entity reference, as in group:default/web');
    return z.NEVER;
  }
});

/** An empty list could mean all or none, so it is refused. */
const chosen = (value: z.ZodType<string, string>, most: number) =>
  z
    .array(value)
    .min(1, 'must not be empty. Leave it out instead')
    .max(most, `must have at most ${most} entries. Create several freezes`)
    .optional();

/** Gives entity references in full and in lower case. @public */
export const freezeSelectionInputSchema: Schema<FreezeSelection> =
  z.strictObject({
    entityRefs: chosen(fullRef, apiLimits.freezeEntities),
    owners: chosen(fullRef, apiLimits.scope),
    environments: chosen(name, apiLimits.scope),
  });

/** @public */
export const freezeScopeRequestFields = {
  ...scopeInput,
  selection: freezeSelectionInputSchema
    .optional()
    .describe(
      'Only the `entityRefs` and what the `owners` own, and only in the `environments`. Here, a stage without an environment counts under its own name.',
    ),
};

/** What a freeze is to apply to. @public */
export type FreezeScopeRequest = Fields<typeof freezeScopeRequestFields>;

/** @internal */
export const freezeScopeRequestSchema: Schema<FreezeScopeRequest> =
  z.strictObject(freezeScopeRequestFields);

/** @public */
export const freezeRequestFields = {
  name,
  reason: why,
  ...freezeScopeRequestFields,
  windows: z.array(anyWindow).min(1).max(apiLimits.windows),
};

/** What an administrator says about a freeze. @public */
export type FreezeRequest = Fields<typeof freezeRequestFields>;

/** @public */
export const freezeRequestSchema: Schema<FreezeRequest> =
  z.strictObject(freezeRequestFields);

/** What the engine reads further than its size. */
const places = jsonOf<Partial<OwnedPlaces>>({
  bytes: apiLimits.predicateBytes,
  depth: apiLimits.metadataDepth,
});

/** @public */
export const environmentRequestFields = {
  name,
  title: line(apiLimits.name).optional(),
  description: prose(apiLimits.reason).optional(),
  color: line(7).optional().describe('As in `#c62828`.'),
  entityRef: entityRef
    .optional()
    .describe('Entity of the catalog that stands for it.'),
  owners: z
    .array(entityRef)
    .max(apiLimits.scope)
    .optional()
    .describe('Groups and users who release there.'),
  owns: places
    .optional()
    .describe(
      'What only its stages reach: `repositories`, `hosts`, `clusters`, `secrets`, `topics`, `targets` and `senders`, as in the configuration.',
    ),
  position: z
    .number()
    .int()
    .min(-apiLimits.position)
    .max(apiLimits.position)
    .optional()
    .describe(
      'Order among the environments of the database; the strictest last. Those of the configuration are always stricter. Default: 0.',
    ),
};

/** What an administrator says about an environment. @public */
export type EnvironmentRequest = Fields<typeof environmentRequestFields>;

/** @public */
export const environmentRequestSchema: Schema<EnvironmentRequest> =
  z.strictObject(environmentRequestFields);
