import { HOUR, MINUTE, minutesAgo, NOW } from '@promotions/testkit/snapshots';
import { aGateContext } from '../decision/__testUtils__/gateContext';
import { waitRule } from './wait';

const now = NOW.getTime();
const evaluate = (
  availableFrom: number,
  options: { duration?: number; now?: number } = {},
) =>
  waitRule.evaluate(
    { kind: 'wait', name: 'rest', duration: options.duration ?? HOUR },
    aGateContext({ availableFrom, now: options.now ?? now }),
  );

describe('a wait', () => {
  it('counts from when the freight became available', () => {
    expect(evaluate(now - 20 * MINUTE)).toEqual({
      status: 'Waiting',
      message: 'Waiting until the version has been available for 1h.',
      since: minutesAgo(20),
      until: minutesAgo(-40),
    });
  });

  it('is met exactly when the time has passed', () => {
    const until = now + 40 * MINUTE;
    const from = now - 20 * MINUTE;
    expect(evaluate(from, { now: until - 1 }).status).toBe('Waiting');
    expect(evaluate(from, { now: until })).toEqual({
      status: 'Met',
      message: 'The 1h wait has ended.',
      since: minutesAgo(-40),
    });
  });

  it('is met immediately with a duration of 0', () => {
    expect(evaluate(now, { duration: 0 }).status).toBe('Met');
  });

  it('reports its end if the time of availability is known', () => {
    expect(evaluate(now + 10 * MINUTE)).toMatchObject({
      status: 'Waiting',
      message: 'The 1h wait starts when the version becomes available.',
      until: minutesAgo(-70),
    });
  });

  it('is not evaluated if the time of availability is unknown', () => {
    expect(evaluate(Infinity)).toEqual({
      status: 'NotEvaluated',
      message: 'The 1h wait starts when the version becomes available.',
    });
  });
});
