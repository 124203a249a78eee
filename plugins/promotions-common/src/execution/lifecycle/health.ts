import { own } from '../../lib/own';
import {
  Condition,
  ConditionWatch,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { currentSets } from '../../versions/sets';

/**
 * The reason of a `False` condition whose source attributes the failure to a
 * change that the stage's promotions did not make.
 */
export const OTHER_CHANGE = 'OtherChange';

/** How long after a release a failure can still justify rolling it back. */
export const MAX_RELEASE_AGE_MS = 24 * 60 * 60_000;

/**
 * Returns the types of the conditions that make up the health of a stage: those
 * in `healthy`, and the blocking health checks that steps have registered.
 */
export function healthTypes(
  stage: Pick<Stage, 'healthy'>,
  healthChecks: readonly ConditionWatch[] = [],
): string[] {
  const blocking = healthChecks.filter(check => check.blocking);
  return [...new Set([...stage.healthy, ...blocking.map(({ type }) => type)])];
}

/** Returns the stage's health conditions, about any version. */
export function healthConditions(
  snapshot: Pick<PipelineSnapshot, 'current' | 'conditions'>,
  stage: Stage,
): Condition[] {
  const checks = currentSets(snapshot.current, stage)
    .flat()
    .flatMap(({ healthChecks = [] }) => healthChecks);
  const types = healthTypes(stage, checks);
  const watches = [...stage.conditions, ...checks];
  const isDeclared = ({ type, target }: Condition) =>
    watches.some(watch => watch.type === type)
      ? watches.some(watch => watch.type === type && watch.target === target)
      : target === undefined || stage.targets.some(t => t.name === target);
  return snapshot.conditions.filter(
    condition =>
      condition.stage === stage.name &&
      types.includes(condition.type) &&
      isDeclared(condition),
  );
}

/** Returns how long a health check may fail during a release, in milliseconds. */
export function healthGracePeriod(
  rules: Partial<Pick<PipelineSnapshot, 'autoRollback' | 'releaseDefaults'>>,
  stage: Stage,
): number | undefined {
  return (
    stage.healthGracePeriod ??
    own(rules.autoRollback ?? {}, stage.name)?.gracePeriod ??
    rules.releaseDefaults?.healthGracePeriod
  );
}
