import { DeliveryFigures } from '../api';
import { toInstant } from '../time/instant';

const DAY = 86_400_000;
const USUAL_DAYS = 30;
const MOST_DAYS = 731;

/** Milliseconds; `to` is not included. @public */
export interface DeliveryRange {
  from: number;
  to: number;
}

/** What was counted of some deployments. @public */
export interface DeliveryTally {
  deployments: number;
  rollbacks: number;
  failures: number;
  /** Changes that went live, with a lead time or without. */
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

/** Changes `sum`, which may hold a million durations. @public */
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

/** The range that is asked for, or what is wrong with it. @public */
export function deliveryRange(
  asked: { from?: string; to?: string },
  now: Date,
): DeliveryRange | { problem: string } {
  const tonight = (Math.floor(now.getTime() / DAY) + 1) * DAY;
  const to = asked.to ? Date.parse(asked.to) : tonight;
  const from = asked.from ? Date.parse(asked.from) : to - USUAL_DAYS * DAY;
  if (from >= to) {
    return {
      problem: `The range must begin before its end, ${toInstant(to)}.`,
    };
  }
  return to - from > MOST_DAYS * DAY
    ? { problem: `Choose a range of at most ${MOST_DAYS} days.` }
    : { from, to };
}

/** Few enough for a chart. All are as long as the first, but the last. @public */
export function periodsOf({ from, to }: DeliveryRange): DeliveryRange[] {
  const days = (to - from) / DAY;
  const weeks = days <= 200 ? 1 : 4;
  const length = days <= 45 ? DAY : weeks * 7 * DAY;
  return Array.from({ length: Math.ceil((to - from) / length) }, (_, n) => ({
    from: from + n * length,
    to: Math.min(to, from + (n + 1) * length),
  }));
}

/** The four metrics of all that was counted in a range. @public */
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
