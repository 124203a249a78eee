const MINUTE = 60_000;

/** The real time. Read at import, before the simulated clock is installed. */
const NOW = Date.now();

/** Length of the history in working days. */
export const WORKDAYS = 25;

/** A local time on a past working day. Day 1 is the last one before today. */
export function workday(daysAgo: number, hour: number): Date {
  const date = new Date(NOW);
  for (let left = daysAgo; left > 0;) {
    date.setDate(date.getDate() - 1);
    left -= [0, 6].includes(date.getDay()) ? 0 : 1;
  }
  // Nobody releases exactly on the hour.
  date.setHours(hour, (daysAgo * 17 + hour * 7) % 45, 0, 0);
  return date;
}

export function minutesAgo(minutes: number): Date {
  return new Date(NOW - minutes * MINUTE);
}

/** Relative to the simulated time. */
export function inMinutes(minutes: number): Date {
  return new Date(Date.now() + minutes * MINUTE);
}

/** The first Friday to Monday that starts at least five days from today. */
export function upcomingWeekend(): { from: string; to: string } {
  const from = new Date(NOW);
  from.setHours(12, 0, 0, 0);
  from.setDate(from.getDate() + 5 + ((7 - from.getDay()) % 7));
  const to = new Date(from);
  to.setDate(to.getDate() + 3);
  return { from: from.toISOString(), to: to.toISOString() };
}
