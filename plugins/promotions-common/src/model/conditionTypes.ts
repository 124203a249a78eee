import { Condition } from './condition';

/** Condition types for which `True` is bad. */
const ADVERSE = new Set(['Drifted']);
/** Condition types for which no status is good or bad. */
const NEUTRAL = new Set(['PullRequestOpen']);

/** Whether a condition reports an automatic rollback. */
export function isRollback({ type }: Pick<Condition, 'type'>): boolean {
  return type === 'RolledBack' || type.startsWith('RolledBack:');
}

/** Whether a condition says that a policy waits before it rolls back. */
export function isInGracePeriod(
  condition: Pick<Condition, 'type' | 'reason'>,
): boolean {
  return isRollback(condition) && condition.reason === 'GracePeriod';
}

/** Whether a condition reports a rollback that is still in effect. */
export function isPresentRollback(
  condition: Pick<Condition, 'type' | 'reason'>,
): boolean {
  return isRollback(condition) && condition.reason !== 'Over';
}

/** Returns the healthy status of a condition type, if it has one. */
export function goodStatus(
  condition: Pick<Condition, 'type'>,
): 'True' | 'False' | undefined {
  if (isRollback(condition) || NEUTRAL.has(condition.type)) {
    return undefined;
  }
  return ADVERSE.has(condition.type) ? 'False' : 'True';
}

/** Whether a condition that should be `True` is `False`. */
export function isFailing(
  condition: Pick<Condition, 'type' | 'status'>,
): boolean {
  return condition.status === 'False' && goodStatus(condition) === 'True';
}
