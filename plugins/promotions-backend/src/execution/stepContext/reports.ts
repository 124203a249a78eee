import {
  CONDITION_TYPE_HELP,
  CONDITION_TYPE_PATTERN,
  REPORTED_CONDITIONS,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  HealthCheck,
  OutsideRevision,
  StepCondition,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { formatIssues, toPlainJson } from '../../lib/plainJson';
import type { Mask } from '../secrets/Mask';

/** Maximum number of entries in each list of a result. */
const MAX_ENTRIES = 50;
const MAX_TEXT_LENGTH = 2_000;
/** In milliseconds. The same minimums apply in pipeline documents. */
const MIN_INTERVAL_MS = 1_000;
const MIN_TIMEOUT_MS = 100;

/** The only built-in condition type that steps may report. */
const STEP_CONDITION_TYPE = 'PullRequestOpen';

const reportedType = z
  .string()
  .regex(CONDITION_TYPE_PATTERN, CONDITION_TYPE_HELP)
  .refine(
    name => name === STEP_CONDITION_TYPE || !REPORTED_CONDITIONS.includes(name),
    {
      error: 'is reserved for Promotions',
    },
  );

const text = z
  .string()
  .transform(value => value.replaceAll('\0', '').slice(0, MAX_TEXT_LENGTH));

const conditions = z
  .array(
    z.strictObject({
      type: reportedType,
      status: text.pipe(z.string().min(1)),
      reason: text.optional(),
      message: text.optional(),
      url: z
        .url({ protocol: /^https?$/ })
        .max(MAX_TEXT_LENGTH)
        .optional(),
      target: z.string().optional(),
    }),
  )
  .max(MAX_ENTRIES);

const healthChecks = z
  .array(
    z
      .strictObject({
        type: reportedType,
        uses: z.string().min(1),
        with: z.record(z.string(), z.unknown()).optional(),
        target: z.string().optional(),
        every: z.int().min(MIN_INTERVAL_MS).optional(),
        timeout: z.int().min(MIN_TIMEOUT_MS).optional(),
        ttl: z.int().min(MIN_INTERVAL_MS).optional(),
        blocking: z.boolean().optional(),
        until: z.string().min(1).optional(),
        about: z.string().max(MAX_TEXT_LENGTH).optional(),
      })
      .refine(
        ({ every, ttl }) =>
          every === undefined || ttl === undefined || ttl >= every,
        { path: ['ttl'], error: 'must be at least as long as `every`' },
      ),
  )
  .max(MAX_ENTRIES);

/** Matches the user info, query and fragment of a URL. */
const CREDENTIALS = /^([a-z][a-z\d+.-]*:\/\/)[^/?#]*@|[?#].*$/gis;

const revisions = z
  .array(
    z.strictObject({
      revision: text.pipe(z.string().min(1)),
      repository: z
        .string()
        .transform(url => url.replace(CREDENTIALS, '$1'))
        .pipe(text)
        .optional(),
      branch: text.optional(),
      unchanged: z.boolean().optional(),
    }),
  )
  .max(MAX_ENTRIES);

/** @throws Error if the conditions are invalid */
export function parseConditions(
  value: unknown,
  uses: string,
): StepCondition[] | undefined {
  const parsed = conditions.optional().safeParse(value);
  if (!parsed.success) {
    throw new Error(
      `'${uses}' reported invalid conditions: ${formatIssues(parsed.error)}.`,
    );
  }
  return parsed.data;
}

/**
 * Validates the revisions that a step produced, and strips credentials from
 * their URLs.
 *
 * @throws Error if the revisions are invalid
 */
export function parseRevisions(
  value: unknown,
  uses: string,
): OutsideRevision[] | undefined {
  const parsed = revisions.optional().safeParse(value);
  if (!parsed.success) {
    throw new Error(
      `'${uses}' reported invalid revisions: ${formatIssues(parsed.error)}.`,
    );
  }
  return parsed.data;
}

/**
 * Validates health checks. They are stored, so a secret is rejected: masking it
 * would change what is checked.
 *
 * @throws TerminalError if the health checks are invalid
 */
export function parseHealthChecks(
  value: unknown,
  uses: string,
  mask: Pick<Mask, 'json'> | undefined,
): HealthCheck[] | undefined {
  const invalid = (reason: string) =>
    new TerminalError(`'${uses}' reported invalid health checks: ${reason}.`);
  const parsed = healthChecks.optional().safeParse(value);
  if (!parsed.success) {
    throw invalid(formatIssues(parsed.error));
  }
  if (!parsed.data) {
    return undefined;
  }
  let json: HealthCheck[];
  try {
    json = toPlainJson(parsed.data) as HealthCheck[];
  } catch (error) {
    throw invalid((error as Error).message);
  }
  if (mask && JSON.stringify(mask.json(json)) !== JSON.stringify(json)) {
    throw invalid('they contain a secret, which cannot be stored');
  }
  return json;
}
