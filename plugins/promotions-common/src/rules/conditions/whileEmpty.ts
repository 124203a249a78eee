import { Condition, PipelineSnapshot } from '../../model';
import { nothingDeployed } from './nothingDeployed';

/**
 * Returns the effective condition of a stage that may be empty. A health
 * condition cannot be `False` while nothing is deployed. An external stage can run
 * an unknown version, so it never counts as empty.
 */
export function conditionWhileEmpty(
  { pipeline, current }: Pick<PipelineSnapshot, 'pipeline' | 'current'>,
  condition: Condition,
): Condition {
  const { expiresAt: _expires, diagnosis: _diagnosis, ...rest } = condition;
  const isHealth = pipeline.stages.some(
    ({ name, healthy, external }) =>
      !external && name === condition.stage && healthy.includes(condition.type),
  );
  return condition.status === 'False' &&
    isHealth &&
    !current.some(({ stage }) => stage === condition.stage)
    ? { ...rest, ...nothingDeployed(condition.stage) }
    : condition;
}
