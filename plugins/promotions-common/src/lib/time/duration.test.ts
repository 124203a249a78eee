import * as fc from 'fast-check';
import { formatDuration, MAX_DURATION_MS, parseDuration } from './duration';

const minute = 60_000;
const hour = 60 * minute;
const day = 24 * hour;

describe('parseDuration', () => {
  it.each([
    ['1h30m', 90 * minute],
    ['30m', 30 * minute],
    ['45s', 45_000],
    ['500ms', 500],
    ['1.5h', 90 * minute],
    ['.5h', 30 * minute],
    ['7d', 7 * day],
    ['1d12h', 36 * hour],
    ['1500us', 2],
    ['2000000ns', 2],
    ['0', 0],
    ['0s', 0],
    [' 1h ', hour],
    // Informal notations
    ['1h 30m', 90 * minute],
    ['1 h', hour],
    ['1\u00a0h', hour],
    ['90min', 90 * minute],
    ['90 Minutes', 90 * minute],
    ['1 hour and 30 minutes', 90 * minute],
    ['1 hr, 30 mins', 90 * minute],
    ['1H', hour],
    ['2w', 14 * day],
    ['1 week', 7 * day],
    ['1,5h', 90 * minute],
    ['10 sec', 10_000],
    ['pt1h30m', 90 * minute],
    ['PT1H30M', 90 * minute],
    ['PT0S', 0],
    ['PT0.5H', 30 * minute],
    ['PT1,5S', 1500],
    ['P1D', day],
    ['P1DT12H', 36 * hour],
    ['P2W', 14 * day],
    ['PT36H', 36 * hour],
  ])('parses %s', (text, ms) => {
    expect(parseDuration(text)).toBe(ms);
  });

  it.each([
    '',
    '5',
    '1',
    '-1h',
    'PT-1H',
    'h',
    '1x',
    'P',
    'PT',
    'P1DT',
    'P1H',
    'P1M',
    'P1Y',
    '1:30',
    '1h30',
    '1h,',
    ', 1h',
    '1,500ms',
    '1M',
    '1 month',
    '2 years',
    '1hh',
    'half an hour',
    '1m2',
    'tomorrow',
    `${'9'.repeat(100)}s`,
  ])('rejects %p with a hint', text => {
    expect(() => parseDuration(text)).toThrow(
      /is not a duration\. (Use|Add a unit)/,
    );
  });

  it.each([
    ['30', 'Add a unit, such as 30s, 30m or 30h.'],
    ['5M', 'Use days, hours or minutes, such as 30d or 5m'],
    ['P1Y', 'Months and years have no fixed length'],
    ['soon', 'Use a value such as 1h30m'],
  ])('gives a specific hint for %s', (text, hint) => {
    expect(() => parseDuration(text)).toThrow(hint);
  });

  it('rejects durations above the maximum', () => {
    expect(parseDuration('36500d')).toBe(MAX_DURATION_MS);
    expect(() => parseDuration('36501d')).toThrow(/maximum duration is 36500d/);
    expect(() => parseDuration('P99999999W')).toThrow(
      /maximum duration is 36500d/,
    );
  });

  it('rejects very long input', () => {
    expect(() => parseDuration(`${'1'.repeat(1_000_000)}!`)).toThrow();
  });
});

describe('formatDuration', () => {
  it.each([
    [0, '0s'],
    [-5, '0s'],
    [500, '500ms'],
    [1500, '1s500ms'],
    [90 * minute, '1h30m'],
    [7 * day, '7d'],
    [36 * hour, '1d12h'],
    [0.4, '0s'],
  ])('formats %d ms as %s', (ms, text) => {
    expect(formatDuration(ms)).toBe(text);
  });

  it('round-trips through parseDuration', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: MAX_DURATION_MS }), ms => {
        expect(parseDuration(formatDuration(ms))).toBe(ms);
      }),
    );
  });
});
