import { chargeNode } from '../lib/budget';
import { stringifyExactJson } from '../lib/exactJson';
import {
  checkExpression,
  EvaluateOptions,
  evaluator,
  ExpressionScope,
} from './evaluate';
import { ExpressionError } from './ExpressionError';
import { limits } from './limits';
import { PARAMETERS, SECRETS, secretNames } from './secrets';
import { parseExpression } from './syntax';
import { parseTemplate } from './templateText';

/** A path of object keys and array indices within a value. */
export type TemplatePath = Array<string | number>;

/**
 * Renders the expressions in a value, without modifying it.
 *
 * In a string, `${{ expression }}` is replaced with its result. A string that
 * consists of a single expression takes the type of the result. In a longer
 * string, results other than strings are serialized as JSON. `$${{` escapes
 * `${{`. Object keys are not rendered.
 *
 * @param value - JSON
 * @param context - the variables, as JSON
 * @throws ExpressionError with the path in its message
 */
export function renderTemplate(
  value: unknown,
  context: Record<string, unknown>,
  options: EvaluateOptions = {},
): unknown {
  const evaluate = evaluator(context, options, limits.templateWork);
  return mapText(value, [], (text, path) =>
    renderParts(
      withErrorPath(path, () => parseTemplate(text)),
      source => withErrorPath(path, () => evaluate(source), source),
    ),
  );
}

/**
 * Returns all expressions in a value, with their paths.
 *
 * @throws ExpressionError if a `${{` is not closed
 */
export function templateExpressions(
  value: unknown,
): Array<{ path: TemplatePath; expression: string }> {
  const found: Array<{ path: TemplatePath; expression: string }> = [];
  mapText(value, [], (text, path) => {
    for (const part of withErrorPath(path, () => parseTemplate(text))) {
      if (part.kind === 'expression') {
        found.push({ path, expression: part.source });
      }
    }
    return text;
  });
  return found;
}

/**
 * Returns all secrets that the expressions in a value use.
 *
 * @throws ExpressionError if an expression with secrets cannot be parsed, or
 * does more than forward them
 * @param holding - bundle parameters that contain secrets
 */
export function templateSecrets(
  value: unknown,
  holding: Iterable<string> = [],
): Set<string> {
  const names = new Set<string>();
  const parameters = new Set(holding);
  for (const { expression } of templateExpressions(value)) {
    // Fast path: most expressions use no secrets.
    if (
      expression.includes(SECRETS) ||
      (parameters.size > 0 && expression.includes(PARAMETERS))
    ) {
      secretNames(parseExpression(expression).root, parameters).forEach(name =>
        names.add(name),
      );
    }
  }
  return names;
}

/**
 * Validates the expressions in a value without evaluating them, and returns all
 * errors.
 */
export function checkTemplate(
  value: unknown,
  scope: ExpressionScope = {},
): Array<{ path: TemplatePath; message: string }> {
  const problems: Array<{ path: TemplatePath; message: string }> = [];
  const collect = (path: TemplatePath, check: () => void) => {
    try {
      check();
    } catch (error) {
      if (!(error instanceof ExpressionError)) {
        throw error;
      }
      problems.push({ path, message: error.message });
    }
  };
  mapText(value, [], (text, path) => {
    collect(path, () => {
      for (const part of parseTemplate(text)) {
        if (part.kind === 'expression') {
          collect(path, () => checkExpression(part.source, scope));
        }
      }
    });
    return text;
  });
  return problems;
}

function renderParts(
  parts: ReturnType<typeof parseTemplate>,
  evaluate: (expression: string) => unknown,
): unknown {
  if (parts.length === 1 && parts[0].kind === 'expression') {
    return evaluate(parts[0].source);
  }
  return parts
    .map(part => {
      if (part.kind === 'text') {
        return part.text;
      }
      const result = evaluate(part.source);
      return typeof result === 'string' ? result : stringifyExactJson(result);
    })
    .join('');
}

/** Returns a copy of the value with the function applied to every string. */
function mapText(
  value: unknown,
  path: TemplatePath,
  map: (text: string, path: TemplatePath) => unknown,
): unknown {
  chargeNode(value);
  if (path.length > limits.templateDepth) {
    throw new ExpressionError('The value is nested too deeply.');
  }
  if (typeof value === 'string') {
    return map(value, path);
  }
  if (Array.isArray(value)) {
    return value.map((item, index) => mapText(item, [...path, index], map));
  }
  if (typeof value === 'object' && value !== null) {
    // `fromEntries` never calls setters, so `__proto__` is an ordinary key.
    return Object.fromEntries(
      Object.entries(value).map(([key, member]) => [
        key,
        mapText(member, [...path, key], map),
      ]),
    );
  }
  return value;
}

/** Matches an expression that only reads a field, such as `freight.alias`. */
const FIELD_ACCESS = /^\w[\w.[\]'"/-]{0,99}$/;

/**
 * Adds the location to an expression's error. The original message must remain
 * a part of the new one, because `findFailingExpression` searches for it.
 *
 * @param source - the expression, which is quoted if it only reads a field
 */
function withErrorPath<T>(path: TemplatePath, run: () => T, source = ''): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof ExpressionError && path.length > 0) {
      const field = source.trim();
      const subject = FIELD_ACCESS.test(field) ? `\`${field}\` in ` : '';
      throw new ExpressionError(
        `Cannot evaluate ${subject}\`${formatPath(path)}\`: ${error.message}`,
        {
          cause: error,
        },
      );
    }
    throw error;
  }
}

function formatPath(path: TemplatePath): string {
  return path
    .map((key, index) => {
      if (typeof key === 'number') {
        return `[${key}]`;
      }
      if (!/^[\w-]+$/.test(key)) {
        return `['${key}']`;
      }
      return index === 0 ? key : `.${key}`;
    })
    .join('');
}
