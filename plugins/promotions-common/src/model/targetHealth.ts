import { ENGINE_ACTOR } from './actors';
import { Condition } from './condition';
import { goodStatus } from './conditionTypes';

/** The health of what a target runs, whichever version that is. */
export type TargetHealth =
  NonNullable<NonNullable<Condition['diagnosis']>['health']> | 'unknown';

/**
 * Returns the target's health from a health condition. The status refers to one version, and is
 * `Unknown` while the target runs another, so the diagnosis is the fallback.
 */
export function targetHealth({
  status,
  diagnosis,
}: Pick<Condition, 'status' | 'diagnosis'>): TargetHealth {
  if (status === 'True' || status === 'False') {
    return status === 'True' ? 'healthy' : 'unhealthy';
  }
  return diagnosis?.health ?? 'unknown';
}

/**
 * Sets `healthyUntil`, `downSince` and `unhealthySince` of a newly reported
 * condition. They last until it is healthy again, so an outage is one period,
 * however its status and version change.
 */
export function withHealthHistory(
  before: Condition | undefined,
  reported: Condition,
): Condition {
  const {
    healthyUntil: _until,
    downSince: _down,
    unhealthySince: _unhealthy,
    ...condition
  } = reported;
  const health = targetHealth(condition);
  const isCheck =
    condition.source !== ENGINE_ACTOR && goodStatus(condition) === 'True';
  if (health === 'healthy' || !isCheck) {
    return condition;
  }
  const at = condition.lastTransitionAt;
  const earlier =
    before && targetHealth(before) === 'healthy'
      ? { healthyUntil: at, downSince: undefined }
      : before;
  const healthyUntil = earlier?.healthyUntil;
  const downSince =
    earlier?.downSince ?? (health === 'unknown' ? undefined : at);
  const unhealthySince =
    (before && findUnhealthySince(before)) ??
    (health === 'unhealthy' ? at : undefined);
  return {
    ...condition,
    ...(healthyUntil && { healthyUntil }),
    ...(downSince && { downSince }),
    ...(unhealthySince && { unhealthySince }),
  };
}

/** Returns when a check became unhealthy, unless it has been healthy since. */
export function findUnhealthySince(condition: Condition): string | undefined {
  const { unhealthySince, downSince = '', lastTransitionAt } = condition;
  return (
    unhealthySince ??
    (targetHealth(condition) === 'unhealthy'
      ? [lastTransitionAt, downSince].sort()[1]
      : undefined)
  );
}
