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
    .describe('The first of the pipelines, by name.'),
};

/** What a freeze or window applies to, as far as the caller sees it. @public */
export type RuleReach = Fields<typeof ruleReachFields>;

const reach: Schema<RuleReach> = z.object(ruleReachFields);

/** @public */
export const freezePreviewFields = {
  ...ruleReachFields,
  missed: z
    .array(text)
    .describe('Selected entities of which no stage would be frozen.'),
};

/** What a freeze would apply to now. @public */
export type FreezePreview = Fields<typeof freezePreviewFields>;

/** @internal */
export const freezePreviewSchema: Schema<FreezePreview> =
  z.object(freezePreviewFields);

/** @public */
export const calendarQueryFields = {
  ...fleetFilterFields,
  month: z
    .string()
    .regex(/^2\d{3}-(0[1-9]|1[0-2])$/, 'must be a month such as 2026-12')
    .optional()
    .describe('Such as `2026-12`. Default: the present one.'),
  timeZone: line(apiLimits.name)
    .optional()
    .describe('In which days begin and end, by its IANA name. Default: UTC.'),
};

/** One month of a part of the fleet. @public */
export type CalendarQuery = Fields<typeof calendarQueryFields>;

const span = { from: timestamp, to: timestamp.describe('Not included.') };

/** @public */
export const calendarRuleFields = {
  kind: z
    .enum(['freeze', 'open', 'closed'])
    .describe(
      'What holds during the spans. A window gate is `open` if it has `allow`, and `closed` if it has only `deny`.',
    ),
  name: text.describe('Of equal gates, that of the first.'),
  reason: text.optional(),
  endedAt: timestamp
    .optional()
    .describe('When somebody ended or replaced the freeze.'),
  policies: z.array(text).describe('Those that make the gate mandatory.'),
  timeZones: z.array(text).describe('Those of its schedules.'),
  spans: z.array(z.object(span)).describe('Within the month, ascending.'),
  cutAt: timestamp
    .optional()
    .describe('It changes too often: spans from then on are left out.'),
  reach,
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

/** A requested promotion that waits for nothing but a known time. @public */
export type PlannedRelease = Fields<typeof plannedReleaseFields>;

const planned: Schema<PlannedRelease> = z.object(plannedReleaseFields);

/** @public */
export const calendarDayFields = {
  date: text,
  ...span,
  deployments: z.number().describe('Rollbacks included.'),
  failures: z.number().describe('How many of the deployments failed.'),
  planned: z.number(),
  plannedItems: z.array(planned).describe('The earliest 100.'),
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
    .describe('Freezes first, then the windows of the most stages; up to 200.'),
  moreRules: z.number().describe('How many are left out.'),
};

/** Windows, freezes and releases of one month. @public */
export type Calendar = Fields<typeof calendarFields>;

/** @internal */
export const calendarSchema: Schema<Calendar> = z.object(calendarFields);
