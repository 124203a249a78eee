import { CelValue, isCelError } from '@bufbuild/cel';
import { didYouMean } from '../lib/suggest';
import { charge, chargeValue } from '../lib/budget';
import { attempt } from './attempt';
import { ExpressionError } from './ExpressionError';
import { callableNames } from './functions';
import { limits, Meter } from './limits';
import { markNumber, restoreMarkedNumbers } from './longNumbers';
import { COST } from './metering';
import { planExpression, runPlanned } from './planning';
import { PARAMETERS, SECRETS, secretNames } from './secrets';
import { Names, parseExpression } from './syntax';
import { ANY_MEMBER, argumentsOf, memberNames } from './uses';
import { fromJson, SpellNumber, toJson } from './values';

/** Name of the function that returns a step's status in `if` expressions. */
export const STATUS = 'status';

/** Maximum number of names listed in an error message. */
const MAX_LISTED_NAMES = 20;

/** Type identifiers, as in `type(x) == string`. */
const TYPE_NAMES = new Set([
  'bool',
  'bytes',
  'double',
  'google',
  'int',
  'list',
  'map',
  'null_type',
  'string',
  'type',
  'uint',
]);

/** Options for evaluating an expression. */
export interface EvaluateOptions {
  /**
   * Custom functions by name. Arguments and results are JSON, and all
   * parameters are required.
   */
  functions?: Record<string, (...args: unknown[]) => unknown>;
}

/** The names that are available to an expression; see `checkExpression`. */
export interface ExpressionScope {
  /** Available variables. Not checked if absent. */
  variables?: readonly string[];
  /** Available custom functions. */
  functions?: readonly string[];
  /**
   * Returns an error message if the secret is not allowed. Not checked if
   * absent.
   */
  secret?(name: string): string | undefined;
  /** Available fields, by variable name. Not checked if absent. */
  members?: Readonly<Record<string, readonly string[]>>;
  /** Step ids that `status` accepts. Not checked if absent. */
  steps?: readonly string[];
}

/**
 * Evaluates a CEL expression.
 *
 * Whole numbers in the context are CEL integers and all other numbers are
 * doubles; arithmetic can mix the two. In addition to the standard CEL
 * functions, `charAt`, `indexOf`, `join`, `lastIndexOf`, `lowerAscii`,
 * `replace`, `split`, `substring`, `trim` and `upperAscii` are available.
 * Regular expressions use RE2 syntax. The current time is not available.
 *
 * So that no expression blocks the process, evaluation is limited to 4,096
 * characters of source, 60,000 units of work (one per evaluated node, more for
 * large values), and values of bounded size.
 *
 * @param expression - CEL
 * @param context - the variables, as plain JSON
 * @returns plain JSON
 * @throws ExpressionError if it cannot be parsed or evaluated, is too
 * expensive, or does not return JSON
 */
export function evaluateExpression(
  expression: string,
  context: Record<string, unknown>,
  options: EvaluateOptions = {},
): unknown {
  return evaluator(context, options, limits.work)(expression);
}

/**
 * Creates an evaluator whose expressions share one context and one work limit.
 *
 * CEL has no type for a `LongNumber`, so expressions see it as text. If an expression
 * returns it unchanged, the result has a `LongNumber` again. To find these, the expression
 * is evaluated a second time with the texts marked. That evaluation only restores types,
 * and changes no value.
 */
export function evaluator(
  context: Record<string, unknown>,
  options: EvaluateOptions,
  work: number,
): (expression: string) => unknown {
  let evaluateMarked: ((expression: string) => unknown) | undefined;
  const evaluate = textEvaluator(context, options, work, number => {
    evaluateMarked ??= textEvaluator(context, options, work, markNumber);
    return String(number);
  });
  return expression => {
    const result = evaluate(expression);
    return evaluateMarked
      ? restoreMarkedNumbers(
          result,
          attempt(() => evaluateMarked?.(expression)),
        )
      : result;
  };
}

function textEvaluator(
  context: Record<string, unknown>,
  options: EvaluateOptions,
  work: number,
  spell: SpellNumber,
): (expression: string) => unknown {
  const functions = options.functions ?? {};
  const meter = new Meter(work);
  const variables = bindings(context, meter, spell);
  return expression => {
    charge(10 + expression.length / 4);
    const planned = planExpression(expression, functions);
    const result = runPlanned(planned, variables, { meter, functions });
    if (meter.reason !== undefined) {
      throw new ExpressionError(
        `The expression is too expensive: ${meter.reason}.`,
      );
    }
    if (isCelError(result)) {
      throw evaluationError(result, planned.names);
    }
    return toJson(result);
  };
}

/**
 * Validates an expression without evaluating it: its syntax, its size, that all
 * functions (and variables, if `scope` lists them) exist, and that secrets are
 * granted and only forwarded.
 *
 * @throws ExpressionError
 */
export function checkExpression(
  expression: string,
  scope: ExpressionScope = {},
): void {
  const { root, names } = parseExpression(expression);
  for (const name of names.functions) {
    if (!builtinFunctions().has(name) && !scope.functions?.includes(name)) {
      throw new ExpressionError(
        `Unknown function '${name}'.${kargoHint(name)}`,
      );
    }
  }
  for (const name of names.variables.keys()) {
    if (
      scope.variables &&
      !scope.variables.includes(name) &&
      !TYPE_NAMES.has(name)
    ) {
      throw new ExpressionError(
        `Unknown variable '${name}'. Available: ${scope.variables.join(
          ', ',
        )}.${variableHint(name, scope.variables)}`,
      );
    }
  }
  if (scope.variables?.includes(SECRETS)) {
    for (const name of secretNames(root)) {
      const refusal = scope.secret?.(name);
      if (refusal !== undefined) {
        throw new ExpressionError(refusal);
      }
    }
  }
  checkMembers(expression, scope);
  checkStatus(expression, scope);
}

/** Kargo functions, and the `freight` fields that replace them. */
const KARGO_FUNCTIONS: Readonly<Record<string, string>> = {
  imageFrom: 'images',
  chartFrom: 'charts',
  commitFrom: 'commits',
};

function kargoHint(name: string): string {
  return Object.hasOwn(KARGO_FUNCTIONS, name)
    ? ` Use \`freight.${KARGO_FUNCTIONS[name]}.<name>\`, or \`freight.origins.<origin>.${KARGO_FUNCTIONS[name]}.<name>\` for a specific origin.`
    : '';
}

/** Variables of other tools, and the ones that replace them. */
const FOREIGN_VARIABLES = new Map([
  ['steps', { variable: 'outputs', usage: 'outputs.<id>.<key>' }],
  ['params', { variable: PARAMETERS, usage: 'parameters.<name>' }],
]);

function variableHint(name: string, variables: readonly string[]): string {
  const foreign = FOREIGN_VARIABLES.get(name);
  return foreign && variables.includes(foreign.variable)
    ? ` Did you mean \`${foreign.usage}\`?`
    : didYouMean(name, variables);
}

function checkMembers(expression: string, { members = {} }: ExpressionScope) {
  for (const [variable, names] of Object.entries(members)) {
    for (const name of memberNames(expression, variable)) {
      if (name !== ANY_MEMBER && !names.includes(name)) {
        throw new ExpressionError(
          `Unknown field '${variable}.${name}'. ${availableNames(
            names,
          )}${didYouMean(name, names)}`,
        );
      }
    }
  }
}

/** The id of a step in a bundle is prefixed with the id of the bundle. */
function checkStatus(
  expression: string,
  { functions, steps }: ExpressionScope,
) {
  if (!functions?.includes(STATUS)) {
    return;
  }
  for (const id of argumentsOf(expression, STATUS)) {
    if (id !== undefined && steps && !steps.includes(id.split('/')[0])) {
      throw new ExpressionError(
        `No earlier step has the id '${id}'. ${availableNames(steps)}`,
      );
    }
  }
}

/** Lists the available names for an error message. */
function availableNames(names: readonly string[]): string {
  const more = names.length - MAX_LISTED_NAMES;
  const listedNames = names.slice(0, MAX_LISTED_NAMES).join(', ');
  return names.length === 0
    ? 'None are available here.'
    : `Available: ${listedNames}${more > 0 ? ` and ${more} more` : ''}.`;
}

let builtinNames: Set<string> | undefined;

function builtinFunctions(): Set<string> {
  builtinNames ??= callableNames();
  return builtinNames;
}

/** Converts variables lazily, and meters loops. */
function bindings(
  context: Record<string, unknown>,
  meter: Meter,
  spell: SpellNumber,
): Record<string, CelValue> {
  const values = new Map<string, CelValue | undefined>();
  return new Proxy<Record<string, CelValue>>(
    {},
    {
      get(_target, name): CelValue | undefined {
        if (typeof name !== 'string') {
          return undefined;
        }
        if (name.startsWith(COST)) {
          meter.charge(Number(name.slice(COST.length)));
          return true;
        }
        if (!values.has(name) && Object.hasOwn(context, name)) {
          chargeValue(context[name]);
          values.set(name, fromJson(context[name], spell));
        }
        return values.get(name);
      },
    },
  );
}

function evaluationError(error: Error & { exprId?: bigint }, names: Names) {
  if (error.cause instanceof ExpressionError) {
    return error.cause;
  }
  if (error.cause instanceof RangeError) {
    return new ExpressionError(
      'The expression, or a value in it, is nested too deeply.',
      { cause: error },
    );
  }
  return new ExpressionError(explain(error, names), { cause: error });
}

/** Returns the field that an error of the CEL library reports as missing. */
export function findMissingField(error: unknown): string | undefined {
  const { message = '' } = (error ?? {}) as Partial<Error>;
  return /^field not found: (.*)$/s.exec(message)?.[1];
}

function explain(error: Error & { exprId?: bigint }, names: Names): string {
  // eslint-disable-next-line no-restricted-syntax -- The CEL library has no error codes.
  if (error.message === 'unresolved attribute') {
    for (const [name, id] of names.variables) {
      if (id === error.exprId) {
        return `Unknown variable '${name}'.`;
      }
    }
  }
  const missing = findMissingField(error);
  if (missing !== undefined) {
    return `Field '${missing}' not found.`;
  }
  const unbound = /^unbound function: (.*)$/s.exec(error.message);
  if (unbound) {
    return `Unknown function '${unbound[1]}'.`;
  }
  const operator =
    /^found no matching overload for '(.*)' applied to '.*\bnull_type\b/s
      .exec(error.message)?.[1]
      .replace(/^@|_/g, '');
  if (operator) {
    return `Cannot apply '${operator}' to null. Check the value first, as in \`x != null && x < 3\`.`;
  }
  return `The expression cannot be evaluated: ${error.message}.`;
}
