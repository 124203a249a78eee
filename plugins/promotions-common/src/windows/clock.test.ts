import { instantOf, offsetAt, readTimeZone } from './clock';

const format = (instant: number) =>
  new Date(instant).toISOString().replace(':00.000Z', '');

describe('time zone conversion', () => {
  it.each([
    ['Europe/Berlin', '2026-01-12T09:00Z', '2026-01-12T08:00'],
    ['Europe/Berlin', '2026-07-12T09:00Z', '2026-07-12T07:00'],
    // Clocks go forward from 2:00 to 3:00.
    ['Europe/Berlin', '2026-03-29T01:59Z', '2026-03-29T00:59'],
    ['Europe/Berlin', '2026-03-29T02:00Z', '2026-03-29T01:00'],
    ['Europe/Berlin', '2026-03-29T02:59Z', '2026-03-29T01:00'],
    ['Europe/Berlin', '2026-03-29T03:00Z', '2026-03-29T01:00'],
    ['Europe/Berlin', '2026-03-29T03:01Z', '2026-03-29T01:01'],
    // Clocks go back from 3:00 to 2:00.
    ['Europe/Berlin', '2026-10-25T01:59Z', '2026-10-24T23:59'],
    ['Europe/Berlin', '2026-10-25T02:00Z', '2026-10-25T00:00'],
    ['Europe/Berlin', '2026-10-25T02:59Z', '2026-10-25T00:59'],
    ['Europe/Berlin', '2026-10-25T03:00Z', '2026-10-25T02:00'],
    ['Australia/Lord_Howe', '2026-10-04T02:15Z', '2026-10-03T15:30'],
    ['Australia/Lord_Howe', '2026-04-05T01:45Z', '2026-04-04T14:45'],
    ['Pacific/Apia', '2011-12-30T12:00Z', '2011-12-30T10:00'],
    ['Pacific/Apia', '2011-12-31T00:00Z', '2011-12-30T10:00'],
    ['Pacific/Kiritimati', '2026-01-12T09:00Z', '2026-01-11T19:00'],
    ['Etc/GMT+12', '2026-01-12T09:00Z', '2026-01-12T21:00'],
    ['UTC', '2026-01-12T09:00Z', '2026-01-12T09:00'],
  ])('converts %s local time %s to %s', (zone, wall, instant) => {
    const at = instantOf(readTimeZone(zone), Date.parse(wall));
    expect(format(at)).toBe(instant);
  });

  it('returns positive and negative offsets', () => {
    const offsets = ['Asia/Kolkata', 'America/New_York'].map(
      zone => offsetAt(readTimeZone(zone), Date.UTC(2026, 0, 1)) / 60_000,
    );
    expect(offsets).toEqual([330, -300]);
  });

  it('rejects an unknown zone', () => {
    expect(() => readTimeZone('Europe/Nowhere')).toThrow(
      "Unknown time zone 'Europe/Nowhere'. Use an IANA name, such as Europe/Berlin or UTC.",
    );
  });
});
