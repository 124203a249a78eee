import { z } from 'zod';
import { Fields, Schema, text, timestamp } from '../../model/fields';
import { fleetFilterFields } from './fleetFilter';
import { apiLimits, line } from './text';

/** @public */
export const ruleReachFields = {
  pipelines: z.number(),
  stages: z.number(),
  environments: z.array(text),
  items: z
    .array(
      z.object({
        id: text,
        entityRef: text,
        name: text,
        stages: z.array(text),
      }),
    )
    .describe('The first pipelines, sorted by name.'),
};

/**
 * The pipelines and stages that a freeze, policy or window applies to, limited
 * to those that the caller can read.
 *
 * @public
 */
export type RuleReach = Fields<typeof ruleReachFields>;

export const ruleReachSchema: Schema<RuleReach> = z.object(ruleReachFields);

const effectFields = {
  effects: z
    .array(
      z.object({
        kind: z
          .enum([
            'promote',
            'rollBack',
            'queue',
            'supersede',
            'blockMerge',
            'allowMerge',
            'check',
          ])
          .describe(
            'A promotion or rollback starts, a request only waits for its turn, or a pull request is closed, becomes a draft or can be merged. `check`: the version is promoted if its checks pass. Later versions may add values.',
          ),
        pipelineId: text,
        entityRef: text,
        stage: text,
        versions: z.array(text),
      }),
    )
    .optional()
    .describe('What happens at once, in the stages that you can read.'),
  unchecked: z
    .number()
    .optional()
    .describe(
      'Number of affected pipelines that `effects` omits, because there are too many.',
    ),
};

/** @public */
export const policyPreviewFields = {
  ...ruleReachFields,
  ...effectFields,
  warnings: z
    .array(text)
    .optional()
    .describe('The settings of the draft that other policies decide.'),
};

/**
 * The stages that a policy would apply to, and what it would change.
 *
 * @public
 */
export type PolicyPreview = Fields<typeof policyPreviewFields>;

export const policyPreviewSchema: Schema<PolicyPreview> =
  z.object(policyPreviewFields);

/** @public */
export const freezePreviewFields = {
  ...ruleReachFields,
  ...effectFields,
  missed: z
    .array(text)
    .describe('Selected entities in which no stage would be frozen.'),
  skipped: z
    .array(
      z.object({ entityRef: text, stage: text, environment: text.optional() }),
    )
    .optional()
    .describe(
      'Stages that are not frozen because they have no environment or another one, although they are named like a selected environment or like a stage in one. At most 100.',
    ),
};

/**
 * The pipelines and stages that a freeze applies to, and the effects of saving
 * or ending it.
 *
 * @public
 */
export type FreezePreview = Fields<typeof freezePreviewFields>;

export const freezePreviewSchema: Schema<FreezePreview> =
  z.object(freezePreviewFields);

/** @public */
export const calendarQueryFields = {
  ...fleetFilterFields,
  month: z
    .string()
    .regex(/^2\d{3}-(0[1-9]|1[0-2])$/, 'must be a month such as 2026-12')
    .optional()
    .describe('Month, such as `2026-12`. Defaults to the current month.'),
  timeZone: line(apiLimits.name)
    .optional()
    .describe(
      'IANA time zone that determines day boundaries. Defaults to UTC.',
    ),
};

/**
 * Selects a month and a subset of the fleet.
 *
 * @public
 */
export type CalendarQuery = Fields<typeof calendarQueryFields>;

const span = {
  from: timestamp,
  to: timestamp.describe('End time, exclusive.'),
};

/** @public */
export const calendarRuleFields = {
  kind: z
    .enum(['freeze', 'open', 'closed'])
    .describe(
      'The state during the spans. A window gate is `open` if it has `allow`, and `closed` if it has only `deny`.',
    ),
  name: text.describe('For identical gates, the name of the first.'),
  title: text.optional().describe('Display name of a freeze.'),
  reason: text.optional(),
  endedAt: timestamp
    .optional()
    .describe('When the freeze was ended or replaced.'),
  policies: z.array(text).describe('Policies that make the gate mandatory.'),
  timeZones: z.array(text).describe('Time zones of its schedules.'),
  spans: z
    .array(z.object(span))
    .describe('Time spans within the month, in ascending order.'),
  cutAt: timestamp
    .optional()
    .describe(
      'Set if there are too many spans. Spans from this time on are omitted.',
    ),
  reach: ruleReachSchema,
};

/** A freeze, or all gates with the same windows. @public */
export type CalendarRule = Fields<typeof calendarRuleFields>;

const rule: Schema<CalendarRule> = z.object(calendarRuleFields);

/** @public */
export const plannedReleaseFields = {
  promotionId: text,
  pipelineId: text,
  entityRef: text,
  stage: text,
  version: text,
  at: timestamp,
};

/**
 * A requested promotion that is only waiting for a known time.
 *
 * @public
 */
export type PlannedRelease = Fields<typeof plannedReleaseFields>;

const planned: Schema<PlannedRelease> = z.object(plannedReleaseFields);

/** @public */
export const calendarDayFields = {
  date: text,
  ...span,
  deployments: z
    .number()
    .describe('Number of deployments, including rollbacks.'),
  failures: z.number().describe('Number of failed deployments.'),
  planned: z.number(),
  plannedItems: z.array(planned).describe('The first 100 planned releases.'),
};

/** The releases of one day. @public */
export type CalendarDay = Fields<typeof calendarDayFields>;

const day: Schema<CalendarDay> = z.object(calendarDayFields);

/** @public */
export const calendarFields = {
  timeZone: text,
  days: z.array(day),
  rules: z
    .array(rule)
    .describe(
      'Up to 200 rules: freezes first, then the windows that apply to the most stages.',
    ),
  moreRules: z.number().describe('Number of omitted rules.'),
};

/** Windows, freezes and releases of one month. @public */
export type Calendar = Fields<typeof calendarFields>;

export const calendarSchema: Schema<Calendar> = z.object(calendarFields);
