import { Expr, Names } from '../../expression/syntax';

export const RUNS_AFTER_FAILURE =
  'This step can run after an earlier step has failed, because `if` replaces the default `success()`. Write `success() && (…)`, or `always() && (…)` if that is intended.';

/** Functions that show that the author has considered failures. */
const EXPLICIT = ['always', 'failure', 'status'];

/** Whether an `if` can be true after a failure, without saying so. */
export function runsAfterFailure(parsed: { root: Expr; names: Names }) {
  return (
    !EXPLICIT.some(name => parsed.names.functions.has(name)) &&
    valueAfterFailure(parsed.root) === undefined
  );
}

/**
 * Returns undefined if the value does not follow from `success()`. A literal
 * `true` counts as such.
 */
function valueAfterFailure({ exprKind: kind }: Expr): boolean | undefined {
  if (kind.case === 'constExpr') {
    return kind.value.constantKind.value === false ? false : undefined;
  }
  if (kind.case !== 'callExpr') {
    return undefined;
  }
  const values = kind.value.args.map(valueAfterFailure);
  const [first, second, third] = values;
  switch (kind.value.function) {
    case 'success':
    case 'aborted':
      return false;
    case '!_':
      return first === undefined ? undefined : !first;
    case '_&&_':
      return values.includes(false) ? false : (first ?? second);
    case '_||_':
      return values.includes(true) || (first === false ? second : undefined);
    case '_==_':
    case '_!=_':
      return kind.value.args.some(isSuccess) ? true : undefined;
    case '_?_:_':
      if (first === undefined) {
        return second === third ? second : undefined;
      }
      return (first ? second : third) ?? true;
    default:
      return undefined;
  }
}

function isSuccess({ exprKind: kind }: Expr): boolean {
  return kind.case === 'callExpr' && kind.value.function === 'success';
}
