import * as fc from 'fast-check';
import { propertyRuns } from '@promotions/testkit/snapshots';
import { Budget, runToEnd } from '../lib/budget';
import { DAY } from './clock';
import { compileWindow } from './compile';
import { describeWindow } from './describeWindow';
import { evaluateWindows } from './evaluateWindows';
import { neverAllows, neverOpens } from './problems';
import { MAX_SEARCH_COST, worstSearchCost } from './searchCost';
import { windowWarnings } from './warnings';

const allDay = (schedule: string, timeZone = 'UTC') => ({
  schedule,
  duration: DAY,
  timeZone,
});

/** Every day of a year, with the list items of both day fields that name it. */
function calendarOf(year: number) {
  return Array.from({ length: 12 }, (_, month) => {
    const days = Array.from(
      { length: 31 },
      (__, n) => new Date(Date.UTC(year, month, n + 1)),
    ).filter(date => date.getUTCMonth() === month);
    return days.map(date => {
      const day = date.getUTCDay();
      const same = days.filter(other => other.getUTCDay() === day);
      return {
        at: date.getTime(),
        month: month + 1,
        dates: [`${date.getUTCDate()}`, date === days.at(-1) && 'L'],
        weekdays: [
          `${day}`,
          `${day}#${same.indexOf(date) + 1}`,
          date === same.at(-1) && `${day}L`,
        ],
      };
    });
  }).flat();
}

/** Includes a leap year, and a century that is none. */
const CALENDARS = [2027, 2099].map(year =>
  [year, year + 1, year + 2].flatMap(calendarOf),
);

const list = <T>(item: fc.Arbitrary<T>) =>
  fc.uniqueArray(item, { minLength: 1, maxLength: 3 });
const weekday = fc
  .tuple(
    fc.integer({ min: 0, max: 6 }),
    fc.constantFrom('', 'L', '#1', '#2', '#3', '#4', '#5'),
  )
  .map(parts => parts.join(''));
const schedules = fc.record({
  dates: fc.option(list(fc.constantFrom('L', '1', '28', '31')), { freq: 2 }),
  months: fc.option(list(fc.integer({ min: 1, max: 12 })), { freq: 2 }),
  weekdays: fc.option(list(weekday)),
});
type Schedule = typeof schedules extends fc.Arbitrary<infer T> ? T : never;

function matches(
  { dates, months, weekdays }: Schedule,
  day: ReturnType<typeof calendarOf>[number],
) {
  return (
    (months?.includes(day.month) ?? true) &&
    Boolean(
      (!dates && !weekdays) ||
      dates?.some(item => day.dates.includes(item)) ||
      weekdays?.some(item => day.weekdays.includes(item)),
    )
  );
}

const windowOf = ({ dates, months, weekdays }: Schedule) =>
  allDay(`0 0 ${dates ?? '*'} ${months ?? '*'} ${weekdays ?? '*'}`);

describe('monthly schedules', () => {
  it('match a day-by-day calendar', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(...CALENDARS),
        schedules,
        fc.array(schedules, { maxLength: 2 }),
        fc.array(fc.nat(700), { minLength: 1, maxLength: 5 }),
        (days, allow, deny, starts) => {
          const open = days.map(
            day =>
              matches(allow, day) && !deny.some(each => matches(each, day)),
          );
          for (const start of starts) {
            const state = evaluateWindows({
              allow: [windowOf(allow)],
              deny: deny.map(windowOf),
              now: days[start].at,
            });
            const end = start + 360;
            const change = open.indexOf(!open[start], start);
            expect([
              state.open,
              Math.min(state.nextChangeAt ?? Infinity, days[end].at),
            ]).toEqual([
              open[start],
              days[change < 0 ? end : Math.min(change, end)].at,
            ]);
          }
        },
      ),
      { seed: 2026, numRuns: propertyRuns(500) },
    );
  });

  it.each([
    ['0 0 L * *', 'Pacific/Auckland', '2027-01-30T11:00Z'],
    ['30 2 * 3 0L', 'Europe/Berlin', '2027-03-28T01:00Z'],
    ['0 0 * 2 1#5', 'UTC', '2044-02-29T00:00Z'],
  ])('open %s in %s at %s', (schedule, timeZone, expected) => {
    const window = allDay(schedule, timeZone);
    expect(compileWindow(window).stateAt(Date.parse('2027-01-02'))).toEqual({
      open: false,
      until: Date.parse(expected),
    });
    expect(neverOpens(window)).toBe(false);
    expect(neverAllows({ allow: [window], deny: [] })).toBe(false);
  });

  it('cost as much to search as other schedules with dates', () => {
    const windows = {
      allow: [allDay('0 0 * * 1#1')],
      deny: [allDay('0 0 * * 1')],
    };
    function* search() {
      yield;
      return evaluateWindows({ ...windows, now: Date.parse('2027-01-01') });
    }
    const budget = new Budget();
    const state = runToEnd(budget.run(search(), () => undefined));
    expect(state).toEqual({ open: false, nextChangeAt: null });
    expect(budget.used).toBeLessThan(MAX_SEARCH_COST / 10);
    const estimate = (schedule: string) =>
      worstSearchCost([compileWindow(allDay(schedule))]);
    expect(estimate('0 0 * * 1#1')).toBeCloseTo(estimate('0 0 1 * *'));
    expect(neverAllows(windows)).toBe(true);
  });

  it.each([
    ['0 8 * * 1#1', 'On the first Monday of every month 08:00'],
    [
      '0 8 * 3,6 2#2,5L',
      'On the second Tuesday and the last Friday of March and June 08:00',
    ],
    ['0 8 L * *', 'On the last day of every month 08:00'],
    ['0 8 15,L * *', 'On day 15 and the last day of every month 08:00'],
    ['0 8 * * 1#1,5', 'Cron 0 8 * * 1#1,5'],
  ])('describe %s', (schedule, text) => {
    expect(describeWindow(allDay(schedule))).toBe(`${text} for 1d, UTC`);
  });

  it.each([
    [
      '0 8 8-14 * tue',
      [/For the second Tuesday of the month, use `0 8 \* \* 2#2`/],
    ],
    ['0 8 L * 5', [/either .* or use two windows/]],
    ['0 8 * * 1#1', []],
    ['weekly', []],
  ])(
    'warn about %s only if it matches either day field',
    (schedule, expected) => {
      expect(windowWarnings([{ schedule }, { schedule }])).toEqual(
        expected.map(text => expect.stringMatching(text)),
      );
    },
  );
});
