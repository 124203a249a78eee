import { EXTERNAL_CHECK_TYPES } from '../document/checkTypes';
import { earlyWatches } from '../document/controllerChecks';
import { Condition, PipelineSnapshot, Stage } from '../model';

/**
 * Whether the condition is the last result of an Argo CD, Flux or Kubernetes check
 * that no longer runs, so that it says nothing about the stage. For example, the
 * first promotion after a takeover replaces the check of the external stage.
 */
export function isEndedCheck(
  { type, target, source }: Condition,
  stage: Stage,
  {
    current,
    pipeline,
  }: Pick<PipelineSnapshot, 'current'> &
    Partial<Pick<PipelineSnapshot, 'pipeline'>>,
): boolean {
  // Only the checks of deployment tools can remain after the document has stopped declaring
  // them.
  const isHealthCheck = Object.entries(EXTERNAL_CHECK_TYPES).some(
    ([uses, external]) => source === `step:${uses}` || type === external,
  );
  if (!isHealthCheck) {
    return false;
  }
  const registered = current
    .filter(it => it.stage === stage.name)
    .flatMap(({ healthChecks = [] }) => healthChecks);
  const isSame = (it: Pick<Condition, 'type' | 'target'>) =>
    it.type === type && it.target === target;
  return !(
    [...stage.conditions, ...registered].some(isSame) ||
    earlyWatches(pipeline?.name, stage, registered).some(isSame)
  );
}
