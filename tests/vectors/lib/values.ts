import { parseDuration } from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';

/** Value schemas that all suites share. */

/** The time of a case without `now`. */
export const DEFAULT_NOW = '2026-01-10T12:00:00.000Z';

/** Normalizes an ISO 8601 timestamp to UTC with milliseconds. */
export const instant = z
  .string()
  .refine(text => !Number.isNaN(Date.parse(text)), 'is not a timestamp')
  .transform(text => new Date(text).toISOString());

/** Parses a duration such as `1h30m` or `PT1H30M` to milliseconds. */
export const duration = z.string().transform((text, context) => {
  try {
    return parseDuration(text);
  } catch (error) {
    context.addIssue(error instanceof Error ? error.message : String(error));
    return z.NEVER;
  }
});

/** A version, which YAML may have parsed as a number. */
export const version = z
  .union([z.string(), z.number()])
  .transform(value => String(value));

/** A map by name. A null value stands for an empty object. */
export function byName<TValue extends z.ZodType>(value: TValue) {
  return z.record(
    z.string(),
    z.preprocess(given => given ?? {}, value),
  );
}
