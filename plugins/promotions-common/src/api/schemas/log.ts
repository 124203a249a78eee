import { z } from 'zod';
import { Fields, flag, Schema, text, timestamp } from '../../model/fields';
import { limit, pageFields } from './page';
import { apiLimits } from './text';

/** @public */
export const logLineFields = {
  id: text,
  step: z.number().describe('Index of the step in its promotion or task.'),
  attempt: z.number(),
  at: timestamp,
  level: z.enum(['debug', 'info', 'warn', 'error']),
  message: text,
};

/**
 * One log line of a step.
 *
 * @public
 */
export type LogLine = Fields<typeof logLineFields>;

const logLine: Schema<LogLine> = z.object(logLineFields);

/** @public */
export const logQueryFields = {
  step: z.coerce
    .number()
    .int()
    .min(0)
    .max(apiLimits.steps)
    .optional()
    .describe('Zero-based step index. Defaults to all steps.'),
  limit: limit(apiLimits.logLines),
  cursor: pageFields.cursor,
  wait: z.coerce
    .number()
    .min(0)
    .max(apiLimits.logWait)
    .optional()
    .describe(
      'Maximum number of seconds to wait for a new line or for the work to end.',
    ),
};

/**
 * Selects lines of a log.
 *
 * @public
 */
export type LogQuery = Fields<typeof logQueryFields>;

/** @public */
export const logPageFields = {
  items: z.array(logLine),
  cursor: text.optional(),
  ended: flag.describe(
    'Whether the work has ended and there are no more lines.',
  ),
};

/**
 * Log lines, oldest first. Until `ended` is true, repeat the request with
 * `cursor` to get more.
 *
 * @public
 */
export type LogPage = Fields<typeof logPageFields>;

export const logPageSchema: Schema<LogPage> = z.object(logPageFields);
