import { z } from 'zod';
import * as gates from '../api/schemas/gates';
import { Fields, flag, json, Schema, text, texts, timestamp } from './fields';
import { Gate, TimeWindow } from './gates';

/** @public */
export const ruleScopeFields = {
  entities: json
    .optional()
    .describe('Filter predicate of the catalog; all entities if absent.'),
  stages: z
    .array(text)
    .describe(
      'Names of stages, in which `*` and `?` are wildcards; at least one.',
    ),
  labels: texts.describe('Labels that the stage must have, with their values.'),
  environments: z
    .array(text)
    .optional()
    .describe(
      'Names of environments that the stage may belong to. Default: any or none.',
    ),
};

/**
 * Which stages of which entities an administrator's rule is about.
 *
 * @public
 */
export type RuleScope = Fields<typeof ruleScopeFields>;

const id = text.describe('ULID; of one in the configuration `config:<name>`.');

const origin = {
  source: z.enum(['configuration', 'database']),
  createdBy: text.optional(),
  createdAt: timestamp.optional(),
  updatedBy: text
    .optional()
    .describe('Who changed it last; who made it, where nobody has.'),
  updatedAt: timestamp.optional(),
};

const warnings = z
  .array(text)
  .optional()
  .describe(
    'Possible mistakes, such as a name that matches nothing. Only returned by the calls that list, create and replace rules.',
  );

/** @public */
export const gateSchema: Schema<Gate> = gates.gateSchema;

/** @public */
export const policyFields = {
  id,
  name: text,
  description: text.optional(),
  ...ruleScopeFields,
  autoPromotion: flag
    .optional()
    .describe('Left out: it says nothing about automatic promotion.'),
  autoRollback: flag
    .optional()
    .describe('Left out: it says nothing about automatic rollback.'),
  rollbackGracePeriod: z
    .number()
    .optional()
    .describe(
      'Milliseconds that a failure must last before an automatic rollback. Defaults to one minute.',
    ),
  gates: z.array(gateSchema),
  position: z
    .number()
    .describe('Order among those of the database: lower first, then by age.'),
  warnings,
  ...origin,
};

/**
 * An administrator's rule: what may promote or go back on its own, and which
 * gates every matching stage has, whatever its document says. Of several that
 * say something about automatic promotion, the first that matches decides; so
 * it is for rollback. Gates of all that match are mandatory. Those of the
 * configuration come first, in its order.
 *
 * @public
 */
export type Policy = Fields<typeof policyFields>;

/** @public */
export const policySchema: Schema<Policy> = z.object(policyFields);

const timeWindow: Schema<TimeWindow> = gates.timeWindowSchema;

/** @public */
export const freezeSelectionFields = {
  entityRefs: z.array(text).optional(),
  owners: z
    .array(text)
    .optional()
    .describe('What they own is meant in addition to `entityRefs`.'),
  environments: z
    .array(text)
    .optional()
    .describe('A stage without an environment counts under its own name.'),
};

/** What a freeze is narrowed to, in the terms of the fleet. @public */
export type FreezeSelection = Fields<typeof freezeSelectionFields>;

const selection: Schema<FreezeSelection> = z.object(freezeSelectionFields);

/** Which stages of which entities a freeze is about. @public */
export type FreezeScope = RuleScope & { selection?: FreezeSelection };

/** @public */
export const freezeFields = {
  id,
  name: text,
  reason: text,
  ...ruleScopeFields,
  selection: selection.optional(),
  windows: z.array(timeWindow),
  warnings,
  ...origin,
};

/**
 * Keeps freight out of all matching stages while one of its windows is open.
 *
 * @public
 */
export type Freeze = Fields<typeof freezeFields>;

/** @public */
export const freezeSchema: Schema<Freeze> = z.object(freezeFields);

/**
 * A gate that a policy adds to a stage.
 *
 * @public
 */
export interface MandatoryGate {
  policy: string;
  gate: Gate;
}
