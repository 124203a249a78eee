import { Condition } from '../model';
import { memoize } from '../lib/memoize';
import { ExpressionError } from './ExpressionError';
import { planExpression } from './planning';
import { childrenOf, Expr, parseExpression } from './syntax';

const CONDITIONS = 'conditions';

const CACHE_SIZE = 500;

/** Returns the variables that an expression uses, or none if it is invalid. */
export const variablesOf = memoize(
  CACHE_SIZE,
  (expression): ReadonlySet<string> => {
    try {
      return new Set(planExpression(expression, {}).names.variables.keys());
    } catch {
      return new Set();
    }
  },
);

/** The conditions that an expression reads. */
export interface ConditionUses {
  /** Whether it reads no conditions. */
  none: boolean;
  /** False only if the expression certainly does not read the condition. */
  mayRead(condition: Condition, ownStage: string): boolean;
}

/**
 * Finds the conditions that a gate expression reads, such as
 * `conditions.staging.Healthy` or `conditions['Healthy']`. Dynamic access can
 * read any condition.
 */
export const conditionsNamed = memoize(CACHE_SIZE, expression =>
  asUses(pathsOf(expression, CONDITIONS)),
);

/** Marks a variable that is used as a whole or accessed dynamically. */
export const ANY_MEMBER = '*';

/**
 * Returns the fields of a variable that an expression reads, such as
 * `vars.repo` or `vars['repo']`, or none if it is invalid.
 *
 * @param variable - a variable or a nested map, such as `freight.origins`
 */
export function memberNames(
  expression: string,
  variable: string,
): ReadonlySet<string> {
  const [name, ...within] = variable.split('.');
  // Fast path: skip parsing if the name does not occur.
  return new Set(
    [name, ...within].every(part => expression.includes(part))
      ? pathsOf(expression, name)
          .filter(path => within.every((part, index) => path[index] === part))
          .map(path => path[within.length] ?? ANY_MEMBER)
      : [],
  );
}

/**
 * Returns the argument of each call to a one-argument function: the string
 * literal, or undefined if it is computed.
 *
 * @throws ExpressionError if a call has another number of arguments, or the
 * expression cannot be parsed
 */
export function argumentsOf(
  expression: string,
  name: string,
): Array<string | undefined> {
  if (!expression.includes(name)) {
    return [];
  }
  const found: Array<string | undefined> = [];
  const visit = (node: Expr) => {
    const kind = node.exprKind;
    if (kind.case === 'callExpr' && kind.value.function === name) {
      const { args } = kind.value;
      if (args.length !== 1) {
        throw new ExpressionError(
          `Function '${name}' takes one argument, not ${args.length}.`,
        );
      }
      found.push(textOf(args[0]));
    }
    childrenOf(node).forEach(visit);
  };
  visit(parseExpression(expression).root);
  return found;
}

function asUses(paths: string[][]): ConditionUses {
  return {
    none: paths.length === 0,
    mayRead: ({ stage, type }, ownStage) =>
      paths.some(
        ([first, second]) =>
          first === undefined ||
          (first === stage && (second === undefined || second === type)) ||
          (first === type && stage === ownStage),
      ),
  };
}

/**
 * Returns the field path of every use of a variable.
 *
 * @param options - `indexes` continues a path through constant list indexes
 */
export function pathsOf(
  expression: string,
  variable: string,
  { indexes = false } = {},
): string[][] {
  const paths: string[][] = [];
  const visit = (node: Expr) => {
    const path = pathOf(node, variable, indexes ? keyOf : textOf);
    if (path) {
      paths.push(path);
    } else {
      childrenOf(node).forEach(visit);
    }
  };
  try {
    visit(parseExpression(expression).root);
  } catch {
    // An invalid expression reads nothing. Evaluation reports the error.
    return [];
  }
  return paths;
}

/** Returns undefined if the node is not the variable or one of its fields. */
export function pathOf(
  node: Expr,
  variable: string,
  nameOf = textOf,
): string[] | undefined {
  const kind = node.exprKind;
  if (kind.case === 'identExpr') {
    return kind.value.name.replace(/^\./, '') === variable ? [] : undefined;
  }
  if (kind.case === 'selectExpr') {
    return appendField(kind.value.operand, kind.value.field, variable, nameOf);
  }
  if (kind.case === 'callExpr' && kind.value.function === '_[_]') {
    const [collection, key] = kind.value.args;
    const name = key && nameOf(key);
    return name !== undefined
      ? appendField(collection, name, variable, nameOf)
      : undefined;
  }
  return undefined;
}

function appendField(
  node: Expr | undefined,
  name: string,
  variable: string,
  nameOf: typeof textOf,
): string[] | undefined {
  const path = node && pathOf(node, variable, nameOf);
  return path && [...path, name];
}

/** Returns a string or integer literal as text. */
export function keyOf(node: Expr): string | undefined {
  const kind = node.exprKind;
  return kind.case === 'constExpr' &&
    kind.value.constantKind.case === 'int64Value'
    ? String(kind.value.constantKind.value)
    : textOf(node);
}

/** Returns the value of a string literal. */
export function textOf(node: Expr): string | undefined {
  const kind = node.exprKind;
  return kind.case === 'constExpr' &&
    kind.value.constantKind.case === 'stringValue'
    ? kind.value.constantKind.value
    : undefined;
}
