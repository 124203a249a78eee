import { DeliveryFigures } from '@promotions/backstage-plugin-promotions-common';
import { toInstant } from '@promotions/backstage-plugin-promotions-common/internal';

const DAY = 86_400_000;
const DEFAULT_RANGE_DAYS = 30;
const MAX_RANGE_DAYS = 731;

/** A time range in epoch milliseconds; `to` is exclusive. */
export interface DeliveryRange {
  from: number;
  to: number;
}

/** Counts and durations for a set of deployments. */
export interface DeliveryTally {
  deployments: number;
  rollbacks: number;
  failures: number;
  /** Number of changes that went live, with or without a lead time. */
  delivered: number;
  leadTimes: number[];
  restoreTimes: number[];
}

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

/** Adds to `sum` in place, because it can hold a million durations. */
export function addTally(
  sum: DeliveryTally,
  addend: DeliveryTally,
): DeliveryTally {
  sum.deployments += addend.deployments;
  sum.rollbacks += addend.rollbacks;
  sum.failures += addend.failures;
  sum.delivered += addend.delivered;
  addend.leadTimes.forEach(ms => sum.leadTimes.push(ms));
  addend.restoreTimes.forEach(ms => sum.restoreTimes.push(ms));
  return sum;
}

/** Resolves the requested range, or returns a validation error. */
export function deliveryRange(
  requested: { from?: string; to?: string },
  now: Date,
): DeliveryRange | { problem: string } {
  const endOfToday = (Math.floor(now.getTime() / DAY) + 1) * DAY;
  const to = requested.to ? Date.parse(requested.to) : endOfToday;
  const from = requested.from
    ? Date.parse(requested.from)
    : to - DEFAULT_RANGE_DAYS * DAY;
  if (from >= to) {
    return {
      problem: `The range must start before its end (${toInstant(to)}).`,
    };
  }
  return to - from > MAX_RANGE_DAYS * DAY
    ? { problem: `Choose a range of at most ${MAX_RANGE_DAYS} days.` }
    : { from, to };
}

/** Splits a range into periods for a chart. Only the last can be shorter. */
export function periodsOf({ from, to }: DeliveryRange): DeliveryRange[] {
  const days = (to - from) / DAY;
  const weeks = days <= 200 ? 1 : 4;
  const length = days <= 45 ? DAY : weeks * 7 * DAY;
  return Array.from({ length: Math.ceil((to - from) / length) }, (_, n) => ({
    from: from + n * length,
    to: Math.min(to, from + (n + 1) * length),
  }));
}

/** Computes the four delivery metrics for a range. */
export function deliveryFigures(
  tally: DeliveryTally,
  { from, to }: DeliveryRange,
  now: Date,
): DeliveryFigures {
  const { deployments, failures, rollbacks } = tally;
  const elapsedDays = Math.max(1, Math.floor((now.getTime() - from) / DAY) + 1);
  return {
    deployments,
    deploymentsPerDay: deployments / Math.min(elapsedDays, (to - from) / DAY),
    leadTime: durations(tally.leadTimes, tally.delivered),
    failures,
    failureRate: deployments > 0 ? failures / deployments : undefined,
    restoreTime: durations(tally.restoreTimes, failures),
    rollbacks,
  };
}

function durations(
  values: number[],
  total: number,
): DeliveryFigures['leadTime'] {
  const sorted = new Float64Array(values).sort();
  const measured = sorted.length;
  const middle = (measured - 1) / 2;
  return {
    measured,
    unknown: total - measured,
    ...(measured > 0 && {
      medianMs: (sorted[Math.floor(middle)] + sorted[Math.ceil(middle)]) / 2,
      p90Ms: sorted[Math.ceil((measured * 9) / 10) - 1],
    }),
  };
}
