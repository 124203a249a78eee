import { DAY, instantOf, offsetAt, readTimeZone } from './clock';
import { Span } from './spans';

const dateOf = (shown: number) => new Date(shown).toISOString().slice(0, 10);

/**
 * The date in a time zone at an instant, as in `2026-12-24`.
 *
 * @throws InputError where there is no such zone
 * @public
 */
export function dateIn(timeZone: string, instant: number): string {
  return dateOf(instant + offsetAt(readTimeZone(timeZone), instant));
}

/**
 * The days of a month such as `2026-12`, each as long as it is in the zone.
 *
 * @throws InputError where there is no such zone
 * @public
 */
export function daysOfMonth(
  month: string,
  timeZone: string,
): Array<Span & { date: string }> {
  const zone = readTimeZone(timeZone);
  const first = Date.parse(`${month}-01`);
  return Array.from({ length: 31 }, (_, n) => first + n * DAY)
    .filter(midnight => dateOf(midnight).startsWith(month))
    .map(midnight => ({
      date: dateOf(midnight),
      from: instantOf(zone, midnight),
      to: instantOf(zone, midnight + DAY),
    }));
}
