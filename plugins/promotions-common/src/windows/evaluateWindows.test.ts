import { HOUR, MINUTE } from '@promotions/testkit/snapshots';
import { TimeWindow } from '../model';
import { evaluateWindows } from './evaluateWindows';

const DAY = 24 * HOUR;

const recurring = (
  schedule: string,
  duration: number,
  timeZone = 'UTC',
): TimeWindow => ({ schedule, duration, timeZone });

const office = recurring('0 9 * * 1-5', 8 * HOUR);

function evaluate(
  now: string,
  { allow = [], deny = [] }: { allow?: TimeWindow[]; deny?: TimeWindow[] },
) {
  const state = evaluateWindows({ allow, deny, now: Date.parse(now) });
  return [
    state.open,
    state.nextChangeAt === null
      ? null
      : new Date(state.nextChangeAt).toISOString().replace(':00.000Z', ''),
  ];
}

describe('evaluateWindows', () => {
  it.each([
    ['2026-01-12T08:59:59.999Z', false, '2026-01-12T09:00'],
    ['2026-01-12T09:00:00.000Z', true, '2026-01-12T17:00'],
    ['2026-01-12T16:59:59.999Z', true, '2026-01-12T17:00'],
    ['2026-01-12T17:00:00.000Z', false, '2026-01-13T09:00'],
    ['2026-01-16T17:00:00.000Z', false, '2026-01-19T09:00'],
  ])(
    'evaluates office hours at %s as open: %p, until %s',
    (now, open, until) => {
      expect(evaluate(now, { allow: [office] })).toEqual([open, until]);
      expect(evaluate(now, { deny: [office] })).toEqual([!open, until]);
    },
  );

  it.each<
    [
      string,
      { allow?: TimeWindow[]; deny?: TimeWindow[] },
      boolean,
      string | null,
    ]
  >([
    ['no windows', {}, true, null],
    [
      'a window that never opens',
      { allow: [recurring('0 0 30 2 *', DAY)] },
      false,
      null,
    ],
    [
      'a deny window that never opens',
      { deny: [recurring('0 0 30 2 *', DAY)] },
      true,
      null,
    ],
    [
      'a window of zero length',
      { allow: [recurring('* * * * *', 0)] },
      false,
      null,
    ],
    ['an unbounded window', { allow: [{}] }, true, null],
    [
      'a window that ends before it starts',
      { allow: [{ from: '2026-02-01T00:00:00Z', to: '2026-01-01T00:00:00Z' }] },
      false,
      null,
    ],
    [
      'a window that ends when it starts',
      { deny: [{ from: '2026-02-01T00:00:00Z', to: '2026-02-01T00:00:00Z' }] },
      true,
      null,
    ],
    [
      'each minute for a minute',
      { allow: [recurring('* * * * *', MINUTE)] },
      true,
      null,
    ],
    [
      'each minute for half of it',
      { allow: [recurring('* * * * *', MINUTE / 2)] },
      true,
      '2026-01-12T12:00:30.000Z',
    ],
    [
      'each minute for years',
      { allow: [recurring('* * * * *', 90 * 365 * DAY)] },
      true,
      null,
    ],
    [
      'each day for a day',
      { allow: [recurring('0 0 * * *', DAY)] },
      true,
      null,
    ],
    [
      'each day for a little less',
      { allow: [recurring('0 0 * * *', DAY - MINUTE)] },
      true,
      '2026-01-12T23:59',
    ],
    [
      'each leap day for four years',
      { allow: [recurring('0 0 29 2 *', 1461 * DAY)] },
      true,
      null,
    ],
    [
      'weekdays for two days',
      { allow: [recurring('0 9 * * 1-5', 2 * DAY)] },
      true,
      '2026-01-18T09:00',
    ],
    [
      'weekdays for four days',
      { allow: [recurring('0 9 * * 1-5', 4 * DAY)] },
      true,
      null,
    ],
    [
      'an allow window that is denied every day',
      {
        allow: [recurring('0 9 * * *', HOUR)],
        deny: [recurring('0 8 * * *', 10 * HOUR)],
      },
      false,
      null,
    ],
    [
      'a deny window for decades',
      { allow: [office], deny: [{ to: '2090-01-01T00:00:00Z' }] },
      false,
      '2090-01-02T09:00',
    ],
    [
      'office hours until an end',
      { allow: [office], deny: [{ from: '2026-01-12T15:00:00Z' }] },
      true,
      '2026-01-12T15:00',
    ],
    [
      'a deny window that begins where the allow window ends',
      { allow: [office], deny: [{ from: '2026-01-12T17:00:00Z' }] },
      true,
      '2026-01-12T17:00',
    ],
    [
      'consecutive allow windows',
      {
        allow: [
          office,
          recurring('0 17 * * 1', HOUR),
          recurring('30 17 * * 1', HOUR),
        ],
      },
      true,
      '2026-01-12T18:30',
    ],
    [
      'a deny window after a year of adjacent allow windows',
      {
        allow: [recurring('0 * * * *', HOUR)],
        deny: [{ from: '2028-01-01T00:00:00Z' }],
      },
      true,
      '2028-01-01T00:00',
    ],
    [
      'a window in the far future',
      { allow: [{ from: '2190-01-01T00:00:00Z' }] },
      false,
      '2190-01-01T00:00',
    ],
  ])('evaluates %s', (_, windows, open, until) => {
    expect(evaluate('2026-01-12T12:00:00Z', windows)).toEqual([open, until]);
  });

  it('looks ahead one year, and further across a single closed span', () => {
    // Christmas except on weekends, which excludes 2021 and 2022.
    const windows = {
      allow: [recurring('0 9 25 12 *', HOUR)],
      deny: [recurring('0 0 * * 6,0', DAY)],
    };
    expect(evaluate('2021-01-12T12:00:00Z', windows)).toEqual([false, null]);
    expect(evaluate('2022-01-12T12:00:00Z', windows)).toEqual([
      false,
      '2023-12-25T09:00',
    ]);
  });

  it('returns the cached result until the next change', () => {
    const [allow, deny] = [[office], [recurring('0 12 * * *', HOUR)]];
    const [nine, ten, twelve] = [9, 10, 12].map(hour =>
      evaluateWindows({
        allow,
        deny,
        now: Date.parse('2026-01-12T00:00:00Z') + hour * HOUR,
      }),
    );
    expect(ten).toBe(nine);
    expect(twelve).not.toBe(nine);
  });

  it('evicts a cached result after a thousand others', () => {
    const at = (from: string) => ({
      allow: [{ from }],
      deny: [],
      now: Date.parse('2026-01-12T10:00:00Z'),
    });
    const state = evaluateWindows(at('2026-01-12T09:00:00Z'));
    expect(evaluateWindows(at('2026-01-12T09:00:00Z'))).toBe(state);
    for (let n = 0; n < 1000; n++) {
      evaluateWindows(at(new Date(n).toISOString()));
    }
    expect(evaluateWindows(at('2026-01-12T09:00:00Z'))).not.toBe(state);
    expect(evaluateWindows(at('2026-01-12T09:00:00Z'))).toEqual(state);
  });

  it('throws for invalid windows', () => {
    const now = 0;
    expect(() =>
      evaluateWindows({ allow: [recurring('0 9', 1)], deny: [], now }),
    ).toThrow(/'0 9' is not a schedule\. It has 2 fields\./);
    expect(() =>
      evaluateWindows({ allow: [], deny: [{ from: 'May' }], now }),
    ).toThrow("'May' is not a time. Use a value such as 2026-12-24T18:00:00Z.");
    expect(() =>
      evaluateWindows({
        allow: [recurring('0 9 * * *', 1, 'X')],
        deny: [],
        now,
      }),
    ).toThrow(/Unknown time zone 'X'/);
  });
});

describe('windows that alternate every minute', () => {
  const even = recurring('*/2 * * * *', MINUTE);
  const odd = (months: string) => recurring(`1-59/2 * * ${months} *`, MINUTE);

  it.each([
    ['forever', '*', null],
    ['until one of them pauses', '1,2,4-12', '2026-03-01T00:01'],
    ['until one of them pauses, months later', '1-11', '2026-12-01T00:01'],
  ])('%s', (_, months, until) => {
    const windows = [even, odd(months)];
    const now = '2026-01-12T12:00:00Z';
    expect(evaluate(now, { deny: windows })).toEqual([false, until]);
    expect(evaluate(now, { allow: windows })).toEqual([true, until]);
  });

  it('stops at the cost limit if there are many', () => {
    const deny = Array.from({ length: 60 }, (_, n) =>
      recurring(`${n} * */${1 + (n % 15)} * ${n % 7}`, MINUTE),
    ).concat(even, odd('1-11'));
    expect(evaluate('2026-01-12T12:00:00Z', { deny })).toEqual([false, null]);
  });
});
