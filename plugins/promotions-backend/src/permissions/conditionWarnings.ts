import { LoggerService } from '@backstage/backend-plugin-api';
import {
  PermissionCondition,
  PermissionCriteria,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { Environments } from '../outbound/environments/Environments';
import { describeUnknownEnvironments } from '../outbound/environments/unknownNames';
import { promotionsStageRules } from './rules';

/**
 * Returns a function that logs each unknown environment in a decision's
 * conditions once. Under `not`, an unknown name grants access to every stage.
 */
export function createConditionCheck(
  environments: () => Promise<Environments>,
  logger?: LoggerService,
): (decisions: PolicyDecision[]) => Promise<void> {
  const logged = new Set<string>();
  return async decisions => {
    const names = decisions.flatMap(decision =>
      'conditions' in decision ? environmentsIn(decision.conditions) : [],
    );
    if (names.length === 0) {
      return;
    }
    for (const warning of describeUnknownEnvironments(
      await environments(),
      names,
    )) {
      if (!logged.has(warning)) {
        logged.add(warning);
        logger?.warn(
          `An IN_ENVIRONMENT condition in the permission policy matches nothing. ${warning}`,
        );
      }
    }
  };
}

function environmentsIn(
  criteria: PermissionCriteria<PermissionCondition>,
): string[] {
  if ('allOf' in criteria) {
    return criteria.allOf.flatMap(environmentsIn);
  }
  if ('anyOf' in criteria) {
    return criteria.anyOf.flatMap(environmentsIn);
  }
  if ('not' in criteria) {
    return environmentsIn(criteria.not);
  }
  const names = criteria.params?.names;
  return criteria.rule === promotionsStageRules.isInEnvironment.name &&
    Array.isArray(names)
    ? names.map(String)
    : [];
}
