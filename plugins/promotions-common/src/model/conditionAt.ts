import { Condition } from '.';
import { withHealthHistory } from './targetHealth';
import { describeLastResult, instantName } from '../lib/sentences';
import { toMillis } from '../lib/time/instant';

/** Reason of a condition whose last report has expired. */
export const EXPIRED = 'Expired';

/**
 * Returns the effective condition at a given time. A condition that expires
 * before it is reported again becomes `Unknown`. Always read conditions through
 * this function.
 *
 * @param now - Epoch milliseconds.
 */
export function conditionAt(condition: Condition, now: number): Condition {
  const {
    expiresAt,
    message: _message,
    diagnosis: _old,
    workloads: _workloads,
    ...rest
  } = condition;
  if (expiresAt === undefined || toMillis(expiresAt) > now) {
    return condition;
  }
  const unknown = condition.status === 'Unknown';
  return withHealthHistory(condition, {
    ...rest,
    expiresAt,
    status: 'Unknown',
    reason: EXPIRED,
    message: `Report expired. ${describeLastResult(
      condition.status,
    )} at ${instantName(condition.observedAt)}.`,
    lastTransitionAt: unknown ? condition.lastTransitionAt : expiresAt,
  });
}

/**
 * Returns when the condition expires, in epoch milliseconds, or Infinity if it
 * never does.
 */
export function expiryOf({ expiresAt }: Condition): number {
  return expiresAt === undefined ? Infinity : toMillis(expiresAt);
}
