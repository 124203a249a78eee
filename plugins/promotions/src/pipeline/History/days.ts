import { CLOCK } from '../../model/time';

/** Groups consecutive items by day in the user's time zone. */
export function byDay<T>(
  items: readonly T[],
  at: (item: T) => string,
): Array<{ day: string; items: T[] }> {
  const days: Array<{ day: string; items: T[] }> = [];
  for (const item of items) {
    const day = startOfDay(new Date(at(item))).toISOString();
    const last = days[days.length - 1];
    if (last?.day === day) {
      last.items.push(item);
    } else {
      days.push({ day, items: [item] });
    }
  }
  return days;
}

/** Returns `today`, `yesterday` or the date. */
export function dayName(day: string, now: Date, language: string): string {
  const date = new Date(day);
  // Rounding handles the 23- and 25-hour days of DST transitions.
  const distance = Math.round(
    (date.getTime() - startOfDay(now).getTime()) / 86_400_000,
  );
  return distance >= -1
    ? new Intl.RelativeTimeFormat(language, { numeric: 'auto' }).format(
        distance,
        'day',
      )
    : new Intl.DateTimeFormat(language, {
        weekday: 'long',
        day: 'numeric',
        month: 'long',
        ...(date.getFullYear() !== now.getFullYear() && { year: 'numeric' }),
      }).format(date);
}

/** Formats a time without its date. */
export function timeOfDay(at: string, language: string): string {
  return new Intl.DateTimeFormat(language, CLOCK).format(new Date(at));
}

function startOfDay(date: Date): Date {
  return new Date(date.getFullYear(), date.getMonth(), date.getDate());
}
