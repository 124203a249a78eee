import { Condition, PipelineSnapshot } from '../model';
import { nothingDeployed } from './nothingDeployed';

/**
 * What a condition says of a stage that runs nothing: what has to hold for
 * freight to be deployed cannot be `False` where there is none.
 *
 * @public
 */
export function conditionWhileEmpty(
  { pipeline, current }: Pick<PipelineSnapshot, 'pipeline' | 'current'>,
  condition: Condition,
): Condition {
  const { expiresAt: _expires, ...rest } = condition;
  const isHealth = pipeline.stages.some(
    ({ name, healthy }) =>
      name === condition.stage && healthy.includes(condition.type),
  );
  return condition.status === 'False' &&
    isHealth &&
    !current.some(({ stage }) => stage === condition.stage)
    ? { ...rest, ...nothingDeployed(condition.stage) }
    : condition;
}
