import { z } from 'zod';
import {
  checkTemplate,
  ExpressionError,
  ExpressionScope,
  renderTemplate,
  templateExpressions,
} from '../../expression';
import { attempt } from '../../expression/attempt';
import { StepBundle } from '../../model';
import {
  fieldsWithSecrets,
  secretFieldRefusal,
} from '../../expression/stepSecrets';
import { charge, chargeNode } from '../../lib/budget';
import { withoutStackTraces } from '../../lib/withoutStackTraces';
import { Cursor } from '../Cursor';
import { checkSchema, valueAt } from '../issues';
import { Path } from '../path';
import { DocumentNeeds, DocumentReach, StepProblem } from '../registry';
import { Report } from '../Report';

/** Options for validating the configuration of a step or source. */
export interface ConfigurationCheck {
  /** The configuration. If it is absent, it is treated as an empty map. */
  config: Cursor;
  schema: z.ZodType;
  /** The keys that accept secrets. Defaults to all. */
  secretFields?: string[];
  /** The bundle whose parameters the configuration can use. */
  bundle?: StepBundle;
  needs?: (config: unknown) => DocumentNeeds;
  /**
   * Reports context-dependent problems in a configuration that passed the
   * schema.
   */
  problems?: (config: unknown) => StepProblem[];
  reach?: DocumentReach;
  report: Pick<Report, 'add'>;
}

/**
 * Validates a configuration that does not support expressions.
 *
 * @returns the parsed configuration, if it is valid
 */
export function checkLiteralConfiguration(
  check: ConfigurationCheck,
): Record<string, unknown> | undefined {
  const { config, schema, report } = check;
  if (config.exists && !config.isMap) {
    return undefined;
  }
  for (const path of templatedPaths(config.value)) {
    report.add(
      [...config.path, ...path],
      'Subscriptions do not support `${{ }}`. Use a literal value, and put credentials in a grant.',
    );
  }
  const checked = checkSchema(schema, config.value ?? {});
  if (checked.issues) {
    for (const { path, message, at } of checked.issues) {
      report.add([...config.path, ...path], message, at);
    }
    return undefined;
  }
  checkNeeds(check, checked.data, config.value);
  return JSON.parse(JSON.stringify(checked.data));
}

/**
 * Validates a configuration whose expressions are evaluated later: their
 * syntax, and all values that are already known. Expressions that only use
 * `vars` count as known.
 */
export function checkTemplatedConfiguration(
  check: ConfigurationCheck & { scope: ExpressionScope; vars: unknown },
) {
  const { config, report, scope, vars } = check;
  if (config.exists && !config.isMap) {
    return;
  }
  checkExpressions(config, scope, report);
  checkKnownValues({ ...check, known: { vars: vars ?? {} } });
}

/**
 * Validates the parts of a configuration whose values are already known.
 *
 * @param check - `known` holds the known variables; `place` maps a
 * configuration path to the document path to report errors at
 */
export function checkKnownValues(
  check: ConfigurationCheck & {
    known: Record<string, unknown>;
    place?(path: Path): Path;
  },
) {
  const { config, schema, report } = check;
  if (config.exists && !config.isMap) {
    return;
  }
  checkSecretFields(check);
  const value = renderKnown(config.value ?? {}, check.known);
  const checked = checkSchema(schema, value);
  if (!checked.issues) {
    checkNeeds(check, checked.data, value);
    for (const { path, message } of check.problems?.(checked.data) ?? []) {
      if (path.length === 0 || !hasTemplate(valueAt(value, path))) {
        report.add(errorPath(check, path), message);
      }
    }
    return;
  }
  for (const { path, message, at } of checked.issues) {
    if (at === 'key' || !hasTemplate(valueAt(value, path))) {
      report.add(errorPath(check, path), message, at);
    }
  }
}

function checkSecretFields(
  check: ConfigurationCheck & { place?(path: Path): Path },
) {
  const { config, secretFields, bundle, report } = check;
  // `checkExpressions` reports invalid expressions.
  attempt(() => {
    const fields = secretFields
      ? fieldsWithSecrets({ with: { ...(config.value as object) }, bundle })
      : [];
    for (const field of fields) {
      const refusal = secretFieldRefusal(check, field);
      if (refusal !== undefined) {
        report.add(errorPath(check, [field]), refusal);
      }
    }
  });
}

/** Checks that all expressions in a value parse and use only names in scope. */
export function checkExpressions(
  value: Cursor,
  scope: ExpressionScope,
  report: Pick<Report, 'add'>,
  place = (path: Path): Path => [...value.path, ...path],
) {
  for (const { path, message } of checkTemplate(value.value, scope)) {
    report.add(place(path), message);
  }
}

/** Checks that the grants allow every resource that is known statically. */
function checkNeeds(
  check: ConfigurationCheck & { place?(path: Path): Path },
  data: unknown,
  value: unknown,
) {
  const { needs, reach, report } = check;
  if (!needs || !reach) {
    return;
  }
  for (const { url, message } of missingGrants(needs(data), reach)) {
    report.add(errorPath(check, findText(value, url) ?? []), message);
  }
}

/** Returns the refusal of each resource whose name has no expression. */
export function missingGrants(
  { repositories = [], urls = [], topics = [], clusters = [] }: DocumentNeeds,
  reach: DocumentReach,
): Array<{ url: string; message: string }> {
  const refusals = [
    ...repositories.map(url => ({
      url,
      message: checkGrant(url, reach.repository),
    })),
    ...urls.map(url => ({ url, message: checkGrant(url, reach.url) })),
    ...topics.map(url => ({
      url,
      message: reach.topic && checkGrant(url, reach.topic),
    })),
    ...clusters.map(place => ({
      url: place.namespace,
      message: hasTemplate(place) ? undefined : reach.cluster?.(place),
    })),
  ];
  return refusals.flatMap(({ url, message }) =>
    message === undefined ? [] : [{ url, message }],
  );
}

function errorPath(
  { config, place }: ConfigurationCheck & { place?(path: Path): Path },
  path: Path,
): Path {
  return place ? place(path) : [...config.path, ...path];
}

function checkGrant(
  url: string,
  check: (url: string) => string | undefined,
): string | undefined {
  charge(10);
  return hasTemplate(url) ? undefined : check(url);
}

/** Renders every string that uses only known variables, and keeps the rest. */
export function renderKnown(
  value: unknown,
  known: Record<string, unknown>,
): unknown {
  chargeNode(value);
  if (typeof value === 'string') {
    // Fast path: most strings have no expression.
    if (!value.includes('${{')) {
      return value;
    }
    try {
      return withoutStackTraces(() => renderTemplate(value, known));
    } catch (error) {
      if (error instanceof ExpressionError) {
        return value;
      }
      throw error;
    }
  }
  if (Array.isArray(value)) {
    return value.map(item => renderKnown(item, known));
  }
  if (typeof value === 'object' && value !== null) {
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [
        key,
        renderKnown(item, known),
      ]),
    );
  }
  return value;
}

/** Whether a value contains an expression. */
export function hasTemplate(value: unknown): boolean {
  return templatedPaths(value).length > 0;
}

function templatedPaths(value: unknown): Path[] {
  return (
    attempt(() => templateExpressions(value).map(({ path }) => path)) ?? [[]]
  );
}

/** Returns the path of a string within a value. */
export function findText(value: unknown, text: string): Path | undefined {
  chargeNode(value);
  if (value === text) {
    return [];
  }
  if (typeof value !== 'object' || value === null) {
    return undefined;
  }
  for (const [key, item] of Object.entries(value)) {
    const found = findText(item, text);
    if (found) {
      return [Array.isArray(value) ? Number(key) : key, ...found];
    }
  }
  return undefined;
}
