import { DeliveryFigures } from '../api';
import { toInstant } from '../time/instant';

const DAY = 86_400_000;
const USUAL_DAYS = 30;
const MOST_DAYS = 731;

/**
 * A time range in epoch milliseconds; `to` is exclusive.
 *
 * @public
 */
export interface DeliveryRange {
  from: number;
  to: number;
}

/**
 * Counts and durations for a set of deployments.
 *
 * @public
 */
export interface DeliveryTally {
  deployments: number;
  rollbacks: number;
  failures: number;
  /** Number of changes that went live, with or without a lead time. */
  delivered: number;
  leadTimes: number[];
  restoreTimes: number[];
}

/** @public */
export function emptyTally(): DeliveryTally {
  return {
    deployments: 0,
    rollbacks: 0,
    failures: 0,
    delivered: 0,
    leadTimes: [],
    restoreTimes: [],
  };
}

/**
 * Adds to `sum` in place, because it can hold a million durations.
 *
 * @public
 */
export function addTally(
  sum: DeliveryTally,
  more: DeliveryTally,
): DeliveryTally {
  sum.deployments += more.deployments;
  sum.rollbacks += more.rollbacks;
  sum.failures += more.failures;
  sum.delivered += more.delivered;
  more.leadTimes.forEach(ms => sum.leadTimes.push(ms));
  more.restoreTimes.forEach(ms => sum.restoreTimes.push(ms));
  return sum;
}

/**
 * Resolves the requested range, or returns a validation error.
 *
 * @public
 */
export function deliveryRange(
  asked: { from?: string; to?: string },
  now: Date,
): DeliveryRange | { problem: string } {
  const tonight = (Math.floor(now.getTime() / DAY) + 1) * DAY;
  const to = asked.to ? Date.parse(asked.to) : tonight;
  const from = asked.from ? Date.parse(asked.from) : to - USUAL_DAYS * DAY;
  if (from >= to) {
    return {
      problem: `The range must start before its end (${toInstant(to)}).`,
    };
  }
  return to - from > MOST_DAYS * DAY
    ? { problem: `Choose a range of at most ${MOST_DAYS} days.` }
    : { from, to };
}

/**
 * Splits a range into periods for a chart. Only the last can be shorter.
 *
 * @public
 */
export function periodsOf({ from, to }: DeliveryRange): DeliveryRange[] {
  const days = (to - from) / DAY;
  const weeks = days <= 200 ? 1 : 4;
  const length = days <= 45 ? DAY : weeks * 7 * DAY;
  return Array.from({ length: Math.ceil((to - from) / length) }, (_, n) => ({
    from: from + n * length,
    to: Math.min(to, from + (n + 1) * length),
  }));
}

/**
 * Computes the four delivery metrics for a range.
 *
 * @public
 */
export function deliveryFigures(
  tally: DeliveryTally,
  { from, to }: DeliveryRange,
  now: Date,
): DeliveryFigures {
  const { deployments, failures, rollbacks } = tally;
  const begun = Math.max(1, Math.floor((now.getTime() - from) / DAY) + 1);
  return {
    deployments,
    deploymentsPerDay: deployments / Math.min(begun, (to - from) / DAY),
    leadTime: durations(tally.leadTimes, tally.delivered),
    failures,
    failureRate: deployments > 0 ? failures / deployments : undefined,
    restoreTime: durations(tally.restoreTimes, failures),
    rollbacks,
  };
}

function durations(values: number[], of: number): DeliveryFigures['leadTime'] {
  const sorted = new Float64Array(values).sort();
  const measured = sorted.length;
  const middle = (measured - 1) / 2;
  return {
    measured,
    unknown: of - measured,
    ...(measured > 0 && {
      medianMs: (sorted[Math.floor(middle)] + sorted[Math.ceil(middle)]) / 2,
      p90Ms: sorted[Math.ceil((measured * 9) / 10) - 1],
    }),
  };
}
