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
type Answer = 'yes' | 'no' | 'unknown';

/**
 * Whether a decision allows access regardless of the rules that cannot be
 * evaluated. Used for past and future resources.
 *
 * @param known - returns whether a rule matches, or undefined if that is
 * unknown
 */
export function allowsWhatever(
  decision: PolicyDecision,
  known: (condition: PermissionCondition) => boolean | undefined,
): boolean {
  if (decision.result !== AuthorizeResult.CONDITIONAL) {
    return decision.result === AuthorizeResult.ALLOW;
  }
  return answer(decision.conditions, known) === 'yes';
}

function answer(
  criteria: PermissionCriteria<PermissionCondition>,
  known: (condition: PermissionCondition) => boolean | undefined,
): Answer {
  if (isAndCriteria(criteria)) {
    return decided(
      criteria.allOf.map(each => answer(each, known)),
      'no',
      'yes',
    );
  }
  if (isOrCriteria(criteria)) {
    return decided(
      criteria.anyOf.map(each => answer(each, known)),
      'yes',
      'no',
    );
  }
  if (isNotCriteria(criteria)) {
    const opposite = answer(criteria.not, known);
    if (opposite === 'unknown') {
      return opposite;
    }
    return opposite === 'yes' ? 'no' : 'yes';
  }
  const holds = known(criteria as PermissionCondition);
  if (holds === undefined) {
    return 'unknown';
  }
  return holds ? 'yes' : 'no';
}

/**
 * One dominant result decides the outcome. Otherwise, all results must agree.
 */
function decided(answers: Answer[], alone: Answer, together: Answer): Answer {
  if (answers.includes(alone)) {
    return alone;
  }
  return answers.every(each => each === together) ? together : 'unknown';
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
