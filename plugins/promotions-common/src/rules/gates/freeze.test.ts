import { HOUR } from '@promotions/testkit/snapshots';
import { aGateContext } from '../decision/__testUtils__/gateContext';
import { Freeze } from '../../model';
import { freezeRule } from './freeze';

const holidays = {
  from: '2026-12-24T18:00:00Z',
  to: '2027-01-04T06:00:00Z',
};

const aFreeze = (options: Partial<Freeze> = {}): Freeze => ({
  id: '01J',
  name: 'holidays',
  reason: 'Nobody is on call',
  stages: ['*'],
  labels: {},
  windows: [holidays],
  source: 'database',
  createdBy: 'user:default/ada',
  ...options,
});

const evaluate = (now: string, options: Partial<Freeze> = {}) =>
  freezeRule.evaluate(aFreeze(options), aGateContext({ now: Date.parse(now) }));

describe('a freeze', () => {
  it('is named by its title', () => {
    expect(
      evaluate('2026-12-24T17:59:59Z', { title: 'Year end' }),
    ).toMatchObject({
      message: 'Freeze "Year end" starts 2026-12-24 18:00 UTC.',
      details: { freeze: { name: 'holidays', title: 'Year end' } },
    });
  });

  it('is met until it starts', () => {
    expect(evaluate('2026-12-24T17:59:59Z')).toEqual({
      status: 'Met',
      message: 'Freeze holidays starts 2026-12-24 18:00 UTC.',
      until: '2026-12-24T18:00:00.000Z',
      who: ['permission:promotions.freeze.manage'],
      details: {
        freeze: {
          id: '01J',
          name: 'holidays',
          reason: 'Nobody is on call',
          source: 'database',
          createdBy: 'user:default/ada',
        },
        windows: ['Thu 24 Dec 2026 18:00 UTC to Mon 4 Jan 2027 06:00 UTC'],
      },
    });
  });

  it('waits while active, and reports why and until when', () => {
    expect(evaluate('2026-12-24T18:00:00Z')).toMatchObject({
      status: 'Waiting',
      message: 'Frozen until 2027-01-04 06:00 UTC: Nobody is on call.',
      until: '2027-01-04T06:00:00.000Z',
    });
  });

  it('is met again at its end', () => {
    const answer = evaluate('2027-01-04T06:00:00Z');
    expect(answer).toMatchObject({
      status: 'Met',
      message: 'Freeze holidays has ended.',
    });
    expect(answer).not.toHaveProperty('until');
  });

  it('is unmet if it has no end', () => {
    const answer = evaluate('2026-12-25T00:00:00Z', {
      windows: [{ from: '2026-12-24T18:00:00Z' }],
    });
    expect(answer).toMatchObject({
      status: 'Unmet',
      message: 'Frozen until further notice (holidays): Nobody is on call.',
    });
    expect(answer).not.toHaveProperty('until');
  });

  it('can recur in a time zone', () => {
    const windows = [
      {
        schedule: '0 16 * * FRI',
        duration: 64 * HOUR,
        timeZone: 'America/New_York',
      },
    ];
    expect(evaluate('2026-01-15T12:00:00Z', { windows })).toMatchObject({
      status: 'Met',
      message: 'Freeze holidays starts 2026-01-16 21:00 UTC.',
      until: '2026-01-16T21:00:00.000Z',
    });
    const once = { from: '2026-02-02T05:00:00Z', to: '2026-02-03T05:00:00Z' };
    expect(
      evaluate('2026-01-15T12:00:00Z', { windows: [...windows, once] }).details
        ?.windows,
    ).toEqual([
      'Fridays 16:00 for 2d16h, America/New_York',
      'Mon 2 Feb 2026 00:00 America/New_York (05:00 UTC) to Tue 3 Feb 2026 00:00 America/New_York (05:00 UTC)',
    ]);
    expect(evaluate('2026-01-16T21:00:00Z', { windows })).toMatchObject({
      status: 'Waiting',
      until: '2026-01-19T13:00:00.000Z',
    });
  });

  it('from the configuration has no author', () => {
    const answer = evaluate('2026-12-25T00:00:00Z', {
      createdBy: undefined,
      source: 'configuration',
    });
    expect(answer.message).toBe(
      'Frozen until 2027-01-04 06:00 UTC: Nobody is on call.',
    );
    expect(answer).not.toHaveProperty('who');
    expect(answer.details?.freeze).not.toHaveProperty('createdBy');
  });

  it('blocks if its windows are invalid', () => {
    expect(
      evaluate('2026-12-25T00:00:00Z', { windows: [{ from: 'Christmas' }] }),
    ).toMatchObject({
      status: 'Unmet',
      message: expect.stringMatching(
        /^Freeze holidays has invalid windows: .*Christmas/,
      ),
      details: { error: expect.any(String) },
      who: ['permission:promotions.freeze.manage'],
    });
  });

  it('is the same for all freight', () => {
    expect(freezeRule.sameForAllFreight?.(aFreeze(), {})).toBe(true);
  });
});
