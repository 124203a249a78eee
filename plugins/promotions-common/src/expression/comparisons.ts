import { Expr, parseExpression } from './syntax';
import { keyOf, pathOf } from './uses';

/** A comparison of a variable's field with a constant, such as `a.b < 3`. */
export interface Comparison {
  path: string[];
  operator: '==' | '!=' | '<' | '<=' | '>' | '>=';
  value: string | number | boolean;
}

const OPERATORS = ['==', '!=', '<', '<=', '>', '>='] as const;

/**
 * Splits an expression into comparisons that must all hold, so that it can be
 * described in words. Returns undefined unless it consists only of comparisons
 * joined by `&&`.
 *
 * @throws ExpressionError if it cannot be parsed
 */
export function comparisonsOf(
  expression: string,
  variable: string,
): Comparison[] | undefined {
  const parts = conjuncts(parseExpression(expression).root);
  const found = parts.flatMap(part => comparisonOf(part, variable) ?? []);
  return found.length === parts.length ? found : undefined;
}

/** A comparison of a field that is converted to a number with a limit. */
export interface Threshold extends Comparison {
  value: number;
}

const OPPOSITES = {
  '==': '!=',
  '!=': '==',
  '<': '>=',
  '<=': '>',
  '>': '<=',
  '>=': '<',
} as const;

/**
 * Finds the parts such as `double(a.b[0]) < 3` that must all hold, and ignores
 * the others. Indexes are part of the paths.
 *
 * @throws ExpressionError if it cannot be parsed
 */
export function thresholdsOf(
  expression: string,
  variable: string,
): Threshold[] {
  return conjuncts(parseExpression(expression).root).flatMap(part => {
    const negated = operandsOf(part, '!_')?.[0];
    return OPERATORS.flatMap(operator => {
      const [left, right] = operandsOf(negated ?? part, `_${operator}_`) ?? [];
      const [field] =
        (left && (operandsOf(left, 'double') ?? operandsOf(left, 'int'))) ?? [];
      const path = field && pathOf(field, variable, keyOf);
      const value = path && constantOf(right);
      return path && typeof value === 'number'
        ? { path, operator: negated ? OPPOSITES[operator] : operator, value }
        : [];
    });
  });
}

function conjuncts(node: Expr): Expr[] {
  return operandsOf(node, '_&&_')?.flatMap(conjuncts) ?? [node];
}

function comparisonOf(node: Expr, variable: string): Comparison | undefined {
  const compare = (
    member: Expr,
    operator: Comparison['operator'],
    value: Comparison['value'] | undefined,
  ) => {
    const kind = member.exprKind;
    const isHas = kind.case === 'selectExpr' && kind.value.testOnly;
    const path = pathOf(member, variable);
    return path && !isHas && value !== undefined
      ? { path, operator, value }
      : undefined;
  };
  for (const operator of OPERATORS) {
    const sides = operandsOf(node, `_${operator}_`);
    if (sides) {
      return compare(sides[0], operator, constantOf(sides[1]));
    }
  }
  const negated = operandsOf(node, '!_')?.[0];
  return compare(negated ?? node, '==', !negated);
}

function operandsOf(
  { exprKind: kind }: Expr,
  name: string,
): Expr[] | undefined {
  return kind.case === 'callExpr' && kind.value.function === name
    ? kind.value.args
    : undefined;
}

function constantOf({ exprKind: kind }: Expr): Comparison['value'] | undefined {
  const constant =
    kind.case === 'constExpr' ? kind.value.constantKind : undefined;
  switch (constant?.case) {
    case 'boolValue':
    case 'doubleValue':
    case 'stringValue':
      return constant.value;
    case 'int64Value':
      return Number(constant.value);
    default:
      return undefined;
  }
}
