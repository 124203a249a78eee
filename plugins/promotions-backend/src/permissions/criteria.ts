import {
  AuthorizeResult,
  PermissionCondition,
  PermissionCriteria,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  isAndCriteria,
  isNotCriteria,
  isOrCriteria,
} from '@backstage/plugin-permission-node';
import { PipelineFilter } from './filters';

/** A truth value in three-valued logic. */
type Ternary = 'yes' | 'no' | 'unknown';

/**
 * Whether a decision allows access regardless of the rules that cannot be
 * evaluated. Used for past and future resources.
 *
 * @param evaluateRule - returns whether a rule matches, or undefined if that is
 * unknown
 */
export function alwaysAllows(
  decision: PolicyDecision,
  evaluateRule: (condition: PermissionCondition) => boolean | undefined,
): boolean {
  if (decision.result !== AuthorizeResult.CONDITIONAL) {
    return decision.result === AuthorizeResult.ALLOW;
  }
  return evaluate(decision.conditions, evaluateRule) === 'yes';
}

function evaluate(
  criteria: PermissionCriteria<PermissionCondition>,
  evaluateRule: (condition: PermissionCondition) => boolean | undefined,
): Ternary {
  if (isAndCriteria(criteria)) {
    return combine(
      criteria.allOf.map(each => evaluate(each, evaluateRule)),
      'no',
      'yes',
    );
  }
  if (isOrCriteria(criteria)) {
    return combine(
      criteria.anyOf.map(each => evaluate(each, evaluateRule)),
      'yes',
      'no',
    );
  }
  if (isNotCriteria(criteria)) {
    const inner = evaluate(criteria.not, evaluateRule);
    if (inner === 'unknown') {
      return inner;
    }
    return inner === 'yes' ? 'no' : 'yes';
  }
  const matches = evaluateRule(criteria as PermissionCondition);
  if (matches === undefined) {
    return 'unknown';
  }
  return matches ? 'yes' : 'no';
}

/**
 * One dominant result decides the outcome. Otherwise, all results must agree.
 */
function combine(
  results: Ternary[],
  dominant: Ternary,
  unanimous: Ternary,
): Ternary {
  if (results.includes(dominant)) {
    return dominant;
  }
  return results.every(each => each === unanimous) ? unanimous : 'unknown';
}

/**
 * Returns a set of owners such that every matching pipeline has one of them.
 * Undefined if the criteria do not restrict owners, so all pipelines must be
 * checked.
 */
export function ownersIn(
  criteria: PermissionCriteria<PipelineFilter>,
): string[] | undefined {
  if (isAndCriteria(criteria)) {
    return criteria.allOf
      .map(ownersIn)
      .filter(owners => owners !== undefined)
      .sort((a, b) => a.length - b.length)[0];
  }
  if (isOrCriteria(criteria)) {
    const all = criteria.anyOf.map(ownersIn);
    return all.every(owners => owners !== undefined)
      ? [...new Set(all.flat())]
      : undefined;
  }
  return isNotCriteria(criteria)
    ? undefined
    : (criteria as PipelineFilter).owners;
}
