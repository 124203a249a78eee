import { Insertions } from '../expressions/Insertions';
import { Scope, translateExpression } from '../expressions/translate';
import {
  all,
  call,
  not,
  operation,
  print,
  toDocument,
  Value,
} from '../expressions/Value';
import { MetricContext } from './types';

/** Defines a function of Argo Rollouts by an expression over `a` and `b`. */
function expand(source: string, a: Value, b?: Value): Value {
  return translateExpression(source, {
    variable: name => (name === 'a' ? a : b),
  });
}

const FUNCTIONS: Scope['functions'] = {
  asInt: value => call('int', [value], 'number'),
  asFloat: value => call('double', [value], 'number'),
  isNaN: value => operation(value, '!=', value),
  isInf: value =>
    operation(
      operation(value, '>', { cel: '1.0e308' }),
      '||',
      operation(value, '<', { cel: '-1.0e308' }),
    ),
  isNil: value => expand('a == nil', value),
  default: (value, fallback) => expand('a ?? b', value, fallback),
};

/**
 * Combines the success and failure conditions of a metric into one `successExpression`.
 * A separate `failureExpression` would make the step poll while neither is true.
 *
 * @param options - `preconditions` apply only if the metric has a condition
 */
export function successExpression(
  { metric, fields }: MetricContext,
  options: {
    result: Value;
    preconditions?: Value[];
    simplify?(cel: string): string;
  },
): string | undefined {
  const { result, preconditions = [], simplify = cel => cel } = options;
  const insertions = new Insertions();
  const [success, failure] = ['successCondition', 'failureCondition'].map(key =>
    fields.expression(
      metric.get(key),
      {
        variable: name => (name === 'result' ? result : undefined),
        functions: FUNCTIONS,
      },
      insertions,
    ),
  );
  // A measurement can be inconclusive only if the metric has both conditions, so the
  // limit has no effect otherwise.
  metric.get('inconclusiveLimit').ignore();
  if (success && failure) {
    metric
      .get('failureCondition')
      .changed(
        'A measurement that meets neither condition counts towards `failureLimit`. In Kargo it is inconclusive, and counts towards `inconclusiveLimit`.',
      );
  }
  const conditions = [success ?? [], failure ? not(failure) : []].flat();
  if (conditions.length === 0) {
    return undefined;
  }
  const cel = simplify(print(all([...preconditions, ...conditions])));
  return String(toDocument(insertions.restore(cel)));
}
