import { CronExpressionParser } from 'cron-parser';
import { HOUR, MINUTE } from '@promotions/testkit/snapshots';
import { evaluateWindows } from './evaluateWindows';

const DAY = 24 * HOUR;

const format = (instant: number | null) =>
  instant && new Date(instant).toISOString().replace(':00.000Z', '');

/** Returns whether a recurring window is open, and until when. */
function evaluate(
  now: string,
  schedule: string,
  duration: number,
  timeZone = 'UTC',
) {
  const allow = [{ schedule, duration, timeZone }];
  const state = evaluateWindows({ allow, deny: [], now: Date.parse(now) });
  return [state.open, format(state.nextChangeAt)];
}

describe('recurring windows', () => {
  it.each([
    ['0 9 * * *', '2026-01-12T08:59', '2026-01-12T09:00'],
    ['0 9 * * *', '2026-01-12T09:01', '2026-01-13T09:00'],
    ['0 9 * * *', '2026-01-12T08:59:59.999', '2026-01-12T09:00'],
    ['15,45 9,17 * * *', '2026-01-12T09:16', '2026-01-12T09:45'],
    ['15,45 9,17 * * *', '2026-01-12T09:46', '2026-01-12T17:15'],
    ['0 0 31 * *', '2026-01-31T00:01', '2026-03-31T00:00'],
    ['0 0 29 2 *', '2026-01-01T00:00', '2028-02-29T00:00'],
    ['0 0 29 2 *', '2096-02-29T00:01', '2104-02-29T00:00'],
    ['0 0 1 1 *', '2026-01-01T00:01', '2027-01-01T00:00'],
    ['0 0 * * 1', '2026-01-12T00:01', '2026-01-19T00:00'],
    ['0 0 * 2 1', '2026-01-12T00:00', '2026-02-02T00:00'],
    // Sunday is 0 and 7.
    ['0 0 * * 7', '2026-01-12T00:00', '2026-01-18T00:00'],
    ['0 0 * * 6-7', '2026-01-17T00:01', '2026-01-18T00:00'],
    // If both day fields are restricted, either can match.
    ['0 0 13 * 5', '2026-01-12T00:00', '2026-01-13T00:00'],
    ['0 0 13 * 5', '2026-01-13T00:01', '2026-01-16T00:00'],
    ['0 0 30 2 1', '2026-01-12T00:00', '2026-02-02T00:00'],
    // A wildcard with step 1 is unrestricted.
    ['0 0 13 * */1', '2026-01-13T00:01', '2026-02-13T00:00'],
    ['0 0 */1 * 5', '2026-01-13T00:01', '2026-01-16T00:00'],
    ['30 0 * * *', '1969-12-30T12:00', '1969-12-31T00:30'],
  ])('opens %s after %s at %s', (schedule, after, at) => {
    expect(evaluate(`${after}Z`, schedule, MINUTE)).toEqual([false, at]);
  });

  it.each<[string, number, string, boolean, string | null]>([
    // Over midnight.
    ['0 22 * * *', 4 * HOUR, '2026-01-13T00:59Z', true, '2026-01-13T01:00'],
    ['0 22 * * *', 4 * HOUR, '2026-01-13T01:00Z', false, '2026-01-13T21:00'],
    ['0 22 * * 1', 4 * HOUR, '2026-01-13T00:59Z', true, '2026-01-13T01:00'],
    // Across daylight saving transitions.
    ['30 23 28 3 *', 4 * HOUR, '2026-03-29T02:29Z', true, '2026-03-29T02:30'],
    ['30 23 24 10 *', 4 * HOUR, '2026-10-25T01:29Z', true, '2026-10-25T01:30'],
    // For weeks.
    ['0 9 1 * *', 20 * DAY, '2026-01-21T07:59Z', true, '2026-01-21T08:00'],
    ['0 9 1 * *', 20 * DAY, '2026-01-21T08:00Z', false, '2026-02-01T08:00'],
    // Adjacent openings merge, within a day and across days.
    ['0 9,10,11 * * *', HOUR, '2026-01-12T08:30Z', true, '2026-01-12T11:00'],
    ['0 9,10,12 * * *', HOUR, '2026-01-12T08:30Z', true, '2026-01-12T10:00'],
    ['0 */6 * * 1-5', 6 * HOUR, '2026-01-12T08:30Z', true, '2026-01-16T23:00'],
    ['0 0 * * 1-5', DAY, '2026-01-12T08:30Z', true, '2026-01-16T23:00'],
    [
      '0 0 * * 1-5',
      DAY - MINUTE,
      '2026-01-12T08:30Z',
      true,
      '2026-01-12T22:59',
    ],
    ['59 23 * * 1-2', 2 * DAY, '2026-01-12T23:00Z', true, '2026-01-15T22:59'],
    ['0 0 * * *', DAY + HOUR, '2026-01-12T08:30Z', true, null],
    // Every minute, except during a repeated hour.
    ['* * * * *', MINUTE, '2026-01-12T08:30Z', true, '2026-10-25T01:00'],
    ['* * * * *', MINUTE, '2026-10-25T01:30Z', false, '2026-10-25T02:00'],
    ['* * * * *', HOUR + MINUTE, '2026-01-12T08:30Z', true, null],
  ])(
    'evaluates %s in Berlin for %d ms at %s as open: %p, until %s',
    (schedule, duration, at, open, until) => {
      expect(evaluate(at, schedule, duration, 'Europe/Berlin')).toEqual([
        open,
        until,
      ]);
    },
  );
});

describe('unlike our implementation, cron-parser with a time zone', () => {
  /** Returns the library's next or previous start. */
  const library = (
    schedule: string,
    tz: string,
    from: string,
    direction: 'next' | 'prev',
  ) => {
    const currentDate = new Date(from);
    const cron = CronExpressionParser.parse(schedule, { tz, currentDate });
    return format(cron[direction]().getTime());
  };

  it('moves a start within a gap past the end of the gap', () => {
    const eve = '2026-03-28T12:00:00Z';
    const [schedule, zone] = ['30 2 * * *', 'Europe/Berlin'];
    expect(library(schedule, zone, eve, 'next')).toBe('2026-03-29T01:30');
    expect(evaluate(eve, schedule, MINUTE, zone)).toEqual([
      false,
      '2026-03-29T01:00',
    ]);
  });

  it('misses that start when searching backwards', () => {
    const after = '2026-03-29T01:31:00Z';
    const [schedule, zone] = ['30 2 * * *', 'Europe/Berlin'];
    expect(library(schedule, zone, after, 'prev')).toBe('2026-03-28T01:30');
    expect(evaluate(after, schedule, HOUR, zone)).toEqual([
      true,
      '2026-03-29T02:00',
    ]);
  });

  it('skips a start in a half-hour gap', () => {
    const eve = '2026-10-03T12:00:00Z';
    const [schedule, zone] = ['15 2 * * *', 'Australia/Lord_Howe'];
    expect(library(schedule, zone, eve, 'next')).toBe('2026-10-04T15:15');
    expect(evaluate(eve, schedule, MINUTE, zone)).toEqual([
      false,
      '2026-10-03T15:30',
    ]);
  });
});

it('does not start again in a repeated hour', () => {
  expect(
    evaluate(
      '2026-10-25T01:31:00Z',
      '30 2 * * *',
      15 * MINUTE,
      'Europe/Berlin',
    ),
  ).toEqual([false, '2026-10-26T01:30']);
});
