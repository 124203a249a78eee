import { childrenOf, Expr, Loop, loopBody } from './syntax';

/**
 * Internal names in the metered tree. They cannot collide with source, because
 * CEL identifiers cannot start with `@`.
 */
export const COST = '@cost:';
export const LITERAL = '@made';
export const RANGE = '@range';
export const INDEX = '@index';

/**
 * Rewrites a syntax tree in place so that its evaluation is metered:
 * - Each loop iteration first reads a variable `@cost:<nodes>`, whose getter
 *   charges the meter and throws at the limit. Unlike an error value, this
 *   stops the loop.
 * - The range of a loop is wrapped in `@range`, because it is copied first.
 * - List and map literals are wrapped in `@made`, which checks their weight, so
 *   that a few nested `[x, x]` cannot expand to a million values.
 * - `a[b]` becomes `@index(a, b)`, because the library scans all keys of a map
 *   for a missing numeric key.
 *
 * Functions meter themselves.
 */
export function meter(node: Expr): void {
  childrenOf(node).forEach(meter);
  const kind = node.exprKind;
  if (kind.case === 'comprehensionExpr') {
    meterLoop(kind.value);
  } else if (kind.case === 'callExpr' && kind.value.function === '_[_]') {
    kind.value.function = INDEX;
  } else if (
    (kind.case === 'listExpr' && kind.value.elements.length > 0) ||
    (kind.case === 'structExpr' && kind.value.entries.length > 0)
  ) {
    // Copy the literal, and turn the original node into the call.
    const literal: Expr = { ...node };
    node.exprKind = call(node.id, LITERAL, [literal]).exprKind;
  }
}

function meterLoop(loop: Loop): void {
  const cost = loopBody(loop).reduce((sum, part) => sum + nodesOf(part), 1);
  const condition = loop.loopCondition;
  const range = loop.iterRange;
  if (condition === undefined || range === undefined) {
    return;
  }
  loop.loopCondition = call(condition.id, '_&&_', [
    variable(condition.id, `${COST}${cost}`),
    condition,
  ]);
  loop.iterRange = call(range.id, RANGE, [range]);
}

/** Returns the cost of evaluating a node, excluding loop iterations. */
function nodesOf(node: Expr): number {
  if (node.exprKind.case === 'comprehensionExpr') {
    const { iterRange, accuInit } = node.exprKind.value;
    return [iterRange, accuInit].reduce(
      (sum, part) => sum + (part ? nodesOf(part) : 0),
      1,
    );
  }
  return childrenOf(node).reduce((sum, child) => sum + nodesOf(child), 1);
}

function call(id: bigint, name: string, args: Expr[]): Expr {
  return {
    $typeName: 'cel.expr.Expr',
    id,
    exprKind: {
      case: 'callExpr',
      value: { $typeName: 'cel.expr.Expr.Call', function: name, args },
    },
  };
}

function variable(id: bigint, name: string): Expr {
  return {
    $typeName: 'cel.expr.Expr',
    id,
    exprKind: {
      case: 'identExpr',
      value: { $typeName: 'cel.expr.Expr.Ident', name },
    },
  };
}
