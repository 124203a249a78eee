import {
  AuthorizeResult,
  PermissionCondition,
} from '@backstage/plugin-permission-common';
import { CallerSources } from './CallerSources';
import { promotionsStageResourceRef } from './resources';
import { promotionsStageRules } from './rules';
import { PipelineResource } from './filters';

const { hasStage, isEntityOwner } = promotionsStageRules;

/**
 * Evaluates a condition for every possible stage of a pipeline. Returns
 * undefined if the result depends on the stage.
 */
export function evaluateForAnyStage(
  condition: PermissionCondition,
  pipeline: PipelineResource,
  applies: CallerSources['appliesToStage'],
): boolean | undefined {
  if (condition.rule === isEntityOwner.name) {
    const { pluginId, resourceType } = promotionsStageResourceRef;
    return applies(
      {
        result: AuthorizeResult.CONDITIONAL,
        pluginId,
        resourceType,
        conditions: condition,
      },
      { pipeline, name: '', labels: {} },
    );
  }
  const { names } = condition.params ?? {};
  return condition.rule === hasStage.name &&
    Array.isArray(names) &&
    names.includes('*')
    ? true
    : undefined;
}
