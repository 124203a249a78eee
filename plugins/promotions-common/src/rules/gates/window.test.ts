import { HOUR } from '@promotions/testkit/snapshots';
import { aGateContext } from '../decision/__testUtils__/gateContext';
import { WindowGate } from '../../model';
import { windowRule } from './window';

const office = {
  schedule: '0 9 * * 1-5',
  duration: 8 * HOUR,
  timeZone: 'Europe/Berlin',
};

const evaluate = (gate: Partial<WindowGate>, now: string) =>
  windowRule.evaluate(
    { kind: 'window', name: 'office', allow: [], deny: [], ...gate },
    aGateContext({ now: Date.parse(now) }),
  );

describe('a window gate', () => {
  it('is met while a window is open, and reports until when', () => {
    expect(evaluate({ allow: [office] }, '2026-01-12T08:00:00Z')).toEqual({
      status: 'Met',
      message: 'The window is open until 2026-01-12 16:00 UTC.',
      until: '2026-01-12T16:00:00.000Z',
      details: {
        allow: ['Mondays to Fridays 09:00 for 8h, Europe/Berlin'],
        deny: [],
      },
    });
  });

  it('waits while closed, and reports the next opening', () => {
    expect(evaluate({ allow: [office] }, '2026-01-10T12:00:00Z')).toMatchObject(
      {
        status: 'Waiting',
        message: 'The window is closed. It opens 2026-01-12 08:00 UTC.',
        until: '2026-01-12T08:00:00.000Z',
      },
    );
  });

  it('waits during a deny window, even if an allow window is open', () => {
    const deny = [{ to: '2026-01-13T12:00:00Z' }];
    const answer = evaluate({ allow: [office], deny }, '2026-01-12T12:00:00Z');
    expect(answer).toMatchObject({
      status: 'Waiting',
      until: '2026-01-13T12:00:00.000Z',
      details: {
        deny: ['Until Tue 13 Jan 2026 13:00 Europe/Berlin (12:00 UTC)'],
      },
    });
  });

  it('stays met if it never closes again', () => {
    const answer = evaluate(
      { deny: [{ to: '2026-01-13T12:00:00Z' }] },
      '2026-01-13T12:00:00Z',
    );
    expect(answer).toMatchObject({
      status: 'Met',
      message: 'The window stays open.',
    });
    expect(answer).not.toHaveProperty('until');
  });

  it('is unmet if it never opens again', () => {
    const answer = evaluate(
      { allow: [{ to: '2026-01-10T12:00:00Z' }] },
      '2026-01-10T12:00:00Z',
    );
    expect(answer).toMatchObject({
      status: 'Unmet',
      message:
        "The window does not open within a year. Change the requirement's windows, or override it.",
    });
    expect(answer).not.toHaveProperty('until');
  });

  it('blocks if its windows are invalid', () => {
    expect(
      evaluate(
        { allow: [{ ...office, timeZone: 'Europe/Nowhere' }] },
        '2026-01-12T12:00:00Z',
      ),
    ).toMatchObject({
      status: 'Unmet',
      message: expect.stringMatching(/^Invalid windows: .*Europe\/Nowhere/),
      details: { error: expect.stringMatching(/Europe\/Nowhere/) },
    });
  });

  it('is the same for all freight', () => {
    expect(windowRule.sameForAllFreight?.({} as WindowGate, {})).toBe(true);
  });
});
