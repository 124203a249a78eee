import { evaluateWindows } from './evaluateWindows';
import { dateIn, daysOfMonth } from './month';
import { openSpans } from './spans';

const HOUR = 3_600_000;

describe.each([
  ['Europe/Berlin', '2026-03-29', 23],
  ['Europe/Berlin', '2026-10-25', 25],
  ['America/Santiago', '2026-09-06', 23],
  ['Australia/Lord_Howe', '2026-04-05', 24.5],
  ['Asia/Kathmandu', '2028-02-29', 24],
])('in %s, the month of %s', (timeZone, date, hours) => {
  const days = daysOfMonth(date.slice(0, 7), timeZone);
  const range = { from: days[0].from, to: days[days.length - 1].to };

  it('splits the month into local days', () => {
    const day = days.find(item => item.date === date)!;
    expect((day.to - day.from) / HOUR).toBe(hours);
    const { format } = new Intl.DateTimeFormat('sv', { timeZone });
    for (const { date: own, from, to } of days) {
      expect([format(from), format(to - 1), dateIn(timeZone, from)]).toEqual([
        own,
        own,
        own,
      ]);
    }
  });

  it('agrees with evaluateWindows', () => {
    const windows = {
      allow: [
        { schedule: '30 2 * * *', duration: 8 * HOUR, timeZone },
        { schedule: '0 9 * * 1-5', duration: 16 * HOUR, timeZone },
      ],
      deny: [{ schedule: '0 12 * * 5', duration: 5 * HOUR, timeZone: 'UTC' }],
    };
    const { spans } = openSpans(windows, range);
    for (let now = range.from; now < range.to; now += HOUR / 4) {
      expect(spans.some(({ from, to }) => from <= now && now < to)).toBe(
        evaluateWindows({ ...windows, now }).open,
      );
    }
    expect(spans.filter(({ from }, n) => spans[n - 1]?.to === from)).toEqual(
      [],
    );
  });

  it('truncates a window that changes too often', () => {
    const allow = [{ schedule: '* * * * *', duration: 1000, timeZone }];
    const { spans, cutAt } = openSpans({ allow, deny: [] }, range);
    expect(spans).toHaveLength(750);
    expect(cutAt).toBe(spans[749].to);
  });
});
