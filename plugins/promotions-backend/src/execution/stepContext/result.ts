import {
  LONG_NUMBERS,
  withoutBackticks,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isTerminal,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { AttemptResult } from '../../planner/steps/transitions';
import { numberPositions } from '../../lib/longNumbers';
import { messageOf, shorten } from '../../lib/messageOf';
import { formatIssues, isPlainObject, toPlainJson } from '../../lib/plainJson';
import type { Mask } from '../secrets/Mask';
import { parseConditions, parseHealthChecks, parseRevisions } from './reports';
import { ParsedStepResult } from '../ParsedStepResult';

/** Default maximum size of a step's output, as JSON. */
const MAX_OUTPUT_BYTES = 64 * 1024;

const resultSchema = z.union([
  z.object({
    status: z.enum(['Succeeded', 'Skipped', 'Failed', 'Errored']),
    message: z.string().optional(),
    output: z.unknown().optional(),
    conditions: z.unknown().optional(),
    healthChecks: z.unknown().optional(),
    left: z.unknown().optional(),
    terminal: z.boolean().optional(),
    revised: z
      .array(
        z.object({
          step: z.string(),
          message: z.string(),
          output: z.record(z.string(), z.string()),
        }),
      )
      .optional(),
  }),
  z.object({
    status: z.literal('Running'),
    message: z.string().optional(),
    output: z.unknown().optional(),
    conditions: z.unknown().optional(),
    left: z.unknown().optional(),
    retryAfterMs: z.number().nonnegative(),
    waitingFor: z.enum(['person', 'time', 'window']).optional(),
    redoFrom: z.string().optional(),
  }),
]);

/**
 * Validates a runner's return value. The output must be JSON, match the
 * runner's schema and fit the size limit.
 *
 * @param mask - masks secrets before the message is truncated
 * @param protect - removes secrets from the output. Defaults to masking them
 * @throws Error if the result is invalid
 */
export function parseStepResult(
  value: unknown,
  runner: StepRunner,
  mask?: Pick<Mask, 'text' | 'json'>,
  maxOutputBytes: number = MAX_OUTPUT_BYTES,
  protect = (output: Record<string, unknown>) => mask?.json(output) ?? output,
): ParsedStepResult {
  const parsed = resultSchema.safeParse(value);
  if (!parsed.success) {
    throw new Error(
      `The runner of '${runner.uses}' did not return a valid result.`,
    );
  }
  const { message, output, conditions, left, ...rest } = parsed.data;
  const text = message && (mask?.text(message) ?? message);
  const json =
    output === undefined
      ? undefined
      : parseOutput(output, runner, maxOutputBytes);
  const positions = json && numberPositions.get(output as object);
  const reported = parseConditions(conditions, runner.uses);
  const revisions = parseRevisions(left, runner.uses);
  const common = {
    ...(text !== undefined && { message: shorten(withoutBackticks(text)) }),
    ...(json !== undefined && {
      output: {
        ...protect(json),
        ...(positions && { [LONG_NUMBERS]: positions }),
      },
    }),
    ...(reported && { conditions: mask?.json(reported) ?? reported }),
    ...(revisions && { left: mask?.json(revisions) ?? revisions }),
  };
  if (rest.status === 'Running') {
    return { ...rest, ...common };
  }
  const { healthChecks, revised, ...ended } = rest;
  const checks = parseHealthChecks(healthChecks, runner.uses, mask);
  return {
    ...ended,
    ...common,
    ...(checks && { healthChecks: checks }),
    ...(revised && { revised: mask?.json(revised) ?? revised }),
  };
}

function parseOutput(
  output: unknown,
  runner: StepRunner,
  maxBytes: number,
): Record<string, unknown> {
  const invalid = (reason: string) =>
    new Error(`The output of '${runner.uses}' ${reason}.`);
  let json: unknown;
  try {
    json = toPlainJson(output);
  } catch (error) {
    throw invalid((error as Error).message);
  }
  if (!isPlainObject(json)) {
    throw invalid('is not an object');
  }
  if (Buffer.byteLength(JSON.stringify(json)) > maxBytes) {
    throw invalid(`is larger than ${maxBytes / 1024} KiB`);
  }
  const checked = runner.schema.output?.safeParse(json);
  if (checked && !checked.success) {
    throw invalid(`does not match its schema: ${formatIssues(checked.error)}`);
  }
  return json;
}

/** Converts any thrown value to a result. */
export function resultOfError(error: unknown): AttemptResult {
  return {
    status: 'Errored',
    message: withoutBackticks(messageOf(error)),
    terminal: isTerminal(error),
  };
}
