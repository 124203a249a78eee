import { z } from 'zod';
import { checkGates } from './gates/checkGates';
import { normalizeGate } from './gates/normalizeGate';
import { gateSchema, MAX_GATES } from './gates/schema';
import { checkTimeWindow } from './gates/window/checks';
import { normalizeTimeWindow } from './gates/window/normalize';
import { timeWindowsSchema } from './gates/window/schema';
import { DocumentError, Gate, TimeWindow } from '../model';
import { runToEnd, Work } from '../lib/budget';
import { Cursor } from './Cursor';
import { checkSchema } from './issues';
import { coerceToSchema } from './meaning/coerce';
import { Path } from './path';
import { DocumentReach, DocumentRegistry } from './registry';
import { Report } from './Report';

export interface ParseGatesOptions {
  /** The registered condition sources. */
  registry: Pick<DocumentRegistry, 'conditionSources'>;
  /** If absent, access to external resources is not checked. */
  reach?: DocumentReach;
  /** Prefix of error paths. Defaults to `gates`. */
  path?: string;
}

/** The result of parsing the gates of a policy. */
export type ParsedGates =
  | { gates: Gate[]; errors?: undefined }
  | { errors: DocumentError[]; gates?: undefined };

/** The result of parsing the windows of a freeze. */
export type ParsedTimeWindows =
  | { windows: TimeWindow[]; errors?: undefined }
  | { errors: DocumentError[]; windows?: undefined };

const gatesSchema = z.array(gateSchema).max(MAX_GATES);

const freezeWindowsSchema = timeWindowsSchema.min(1, {
  error: 'At least one window is required.',
});

/** JSON values have no source text, so errors have line and column 0. */
const noPositions = { positionOf: () => ({ line: 0, column: 0 }) };

/**
 * Parses gates outside a pipeline document, such as the mandatory gates of a
 * policy. The format and validation are the same as in a document, except that
 * each gate needs a name and the stages of condition gates are not checked.
 *
 * @param value - JSON; null or undefined means no gates
 */
export function parseGates(
  value: unknown,
  options: ParseGatesOptions,
): ParsedGates {
  const { registry, reach, path = 'gates' } = options;
  const { result, errors } = check(value ?? [], {
    schema: gatesSchema,
    path,
    checks: (gates, report) => {
      checkNamed(gates, report);
      runToEnd(
        checkGates(gates, { report, registry, reach, isMandatory: true }),
      );
    },
  });
  return errors ? { errors } : { gates: result.map(normalizeGate) };
}

/**
 * Parses time windows outside a pipeline document, such as those of a freeze.
 * The format and validation are the same as in a `window` gate.
 *
 * @param value - JSON
 * @param path - prefix of error paths
 */
export function parseTimeWindows(
  value: unknown,
  path: string = 'windows',
): ParsedTimeWindows {
  const { result, errors } = check(value, {
    schema: freezeWindowsSchema,
    path,
    checks: (windows, report) => {
      windows.forEach(window => checkTimeWindow(window, undefined, report));
    },
  });
  return errors
    ? { errors }
    : { windows: result.map(window => normalizeTimeWindow(window)) };
}

function checkNamed(gates: Cursor[], report: Report) {
  for (const gate of gates) {
    if (gate.isMap && !gate.get('name').exists) {
      report.add(
        gate.path,
        'A mandatory requirement needs a `name`, which identifies it for approvals and overrides.',
      );
    }
  }
}

/**
 * Only integers can be coerced to strings: 1.1 may have been written as 1.10.
 */
function wholeNumber(_: Path, value: number | boolean): string | undefined {
  return Number.isSafeInteger(value) ? String(value) : undefined;
}

/**
 * Validates the schema, then runs the consistency checks on the valid parts.
 */
function check<T>(
  value: unknown,
  options: {
    schema: z.ZodType<T>;
    path: string;
    checks(items: Cursor[], report: Report): void;
  },
):
  | { result: T; errors?: undefined }
  | { errors: DocumentError[]; result?: undefined } {
  const report = new Report(noPositions);
  const { value: coerced } = runToEnd(
    coerceToSchema(options.schema, structuredClone(value), wholeNumber),
  );
  const checked = checkSchema(options.schema, coerced);
  function* checks(): Work {
    for (const { path, message, at } of checked.issues ?? []) {
      report.add(path, message, at);
    }
    yield;
    options.checks(new Cursor(coerced).items(), report);
  }
  runToEnd(report.collect(checks()));
  return checked.issues || report.errors.length > 0
    ? { errors: report.errors.map(error => prefixPath(options.path, error)) }
    : { result: checked.data };
}

function prefixPath(path: string, error: DocumentError): DocumentError {
  const separator = error.path === '' || error.path.startsWith('[') ? '' : '.';
  return { ...error, path: `${path}${separator}${error.path}` };
}
