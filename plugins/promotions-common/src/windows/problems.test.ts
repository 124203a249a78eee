import { HOUR, MINUTE } from '@promotions/testkit/snapshots';
import { TimeWindow } from '../model';
import {
  isValidSchedule,
  neverAllows,
  neverOpens,
  scheduleProblem,
} from './problems';

const DAY = 24 * HOUR;

const recurring = (schedule: string, duration: number): TimeWindow => ({
  schedule,
  duration,
  timeZone: 'UTC',
});

const office = recurring('0 9 * * 1-5', 8 * HOUR);

describe('window validation', () => {
  it('validates a schedule', () => {
    expect(isValidSchedule('0 9 * * 1-5')).toBe(true);
    expect(scheduleProblem('0 9 * * 1-5')).toBeUndefined();
    expect(isValidSchedule('0 9 * *')).toBe(false);
    expect(scheduleProblem('0 9 * *')).toMatch(/It has 4 fields/);
    expect(isValidSchedule('0 0 30 2 *')).toBe(true);
  });

  it.each<[string, TimeWindow, boolean]>([
    ['a date that does not exist', recurring('0 0 30 2 *', DAY), true],
    ['zero duration', recurring('0 0 * * *', 0), true],
    ['a NaN duration', recurring('0 0 * * *', NaN), true],
    ['a leap day', recurring('0 0 29 2 *', 1), false],
    [
      'an end equal to its start',
      { from: '2026-01-01T00:00:00Z', to: '2026-01-01T01:00:00+01:00' },
      true,
    ],
    [
      'an end after its start',
      { from: '2026-01-01T00:00:00Z', to: '2026-01-01T00:00:00.001Z' },
      false,
    ],
    ['no start', { to: '2026-01-01T00:00:00Z' }, false],
    ['no end', { from: '2026-01-01T00:00:00Z' }, false],
    ['neither', {}, false],
  ])('neverOpens for a window with %s (%p)', (_, window, never) => {
    expect(neverOpens(window)).toBe(never);
  });

  it.each<[string, { allow: TimeWindow[]; deny: TimeWindow[] }, boolean]>([
    ['none', { allow: [], deny: [] }, false],
    ['office hours', { allow: [office], deny: [] }, false],
    [
      'office hours that are denied',
      { allow: [office], deny: [recurring('0 8 * * *', 9 * HOUR)] },
      true,
    ],
    [
      'office hours that are nearly denied',
      { allow: [office], deny: [recurring('0 8 * * *', 9 * HOUR - MINUTE)] },
      false,
    ],
    [
      'Christmas except on weekends',
      {
        allow: [recurring('0 9 25 12 *', 8 * HOUR)],
        deny: [recurring('0 0 * * 6,0', DAY)],
      },
      false,
    ],
    [
      'leap days except on weekends',
      {
        allow: [recurring('0 9 29 2 *', 8 * HOUR)],
        deny: [recurring('0 0 * * 6,0', DAY)],
      },
      false,
    ],
    [
      'every minute denied by alternating windows',
      {
        allow: [],
        deny: [
          recurring('*/2 * * * *', MINUTE),
          recurring('1-59/2 * * * *', MINUTE),
        ],
      },
      true,
    ],
    ['all denied', { allow: [], deny: [{}] }, true],
    [
      'all denied by consecutive windows',
      {
        allow: [],
        deny: [
          { to: '2026-01-01T00:00:00Z' },
          { from: '2026-01-01T00:00:00Z' },
        ],
      },
      true,
    ],
    [
      'all denied from some day on',
      { allow: [], deny: [{ from: '1990-01-01T00:00:00Z' }] },
      false,
    ],
    [
      'office hours that are denied from some day on',
      { allow: [office], deny: [{ from: '1990-01-01T00:00:00Z' }] },
      false,
    ],
    [
      'denied until some day',
      { allow: [office], deny: [{ to: '2090-01-01T00:00:00Z' }] },
      false,
    ],
    [
      'open only before it is denied',
      {
        allow: [{ to: '1980-01-01T00:00:00Z' }],
        deny: [office, { from: '1980-01-01T00:00:00Z' }],
      },
      false,
    ],
    [
      'only windows that never open',
      { allow: [recurring('0 0 30 2 *', DAY)], deny: [] },
      true,
    ],
  ])('neverAllows for %s (%p)', (_, windows, never) => {
    expect(neverAllows(windows)).toBe(never);
  });
});
