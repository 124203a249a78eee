import { NOW } from '@promotions/testkit/snapshots';
import { windowStatus } from '../gates/window';
import { Requirement } from '../../model';
import { aGateContext } from './__testUtils__/gateContext';
import { GateEvaluator } from './GateEvaluator';
import { eligibleAt } from './instants';
import { SharedGates } from './SharedGates';

let probes = 0;

beforeEach(() => {
  probes = 0;
});

/** Open for one minute every few days, which takes a long search to find. */
function probe(minute: number, now: number) {
  probes += 1;
  const window = (schedule: string) => ({
    schedule,
    duration: 60_000,
    timeZone: 'UTC',
  });
  return windowStatus({
    allow: [window('*/2 * 1-31 * *'), window(`${minute} 0 1,11,21 * *`)],
    deny: [window('*/2 * * * *')],
    now,
  });
}

describe('the search for eligibleAt gives up early on expensive windows', () => {
  it('that are never open together', () => {
    const askers = [1, 3].map(
      minute =>
        new GateEvaluator({
          id: `window-${minute}`,
          kind: 'window',
          class: 'static',
          fingerprint: `${minute}`,
          sameForAllFreight: true,
          evaluate: ({ now }) => ({ message: '', ...probe(minute, now) }),
        }),
    );
    const question = aGateContext({ now: NOW.getTime() });
    expect(new SharedGates(askers).metFrom(question, undefined)).toBe(Infinity);
    expect(probes).toBeGreaterThan(2);
    expect(probes).toBeLessThan(50);
  });

  it('that are evaluated for each freight, as after an override', () => {
    const evaluate = (now: number): Requirement[] =>
      [5, 7].map(minute => ({
        id: `window-${minute}`,
        kind: 'window',
        message: '',
        ...probe(minute, now),
      }));
    expect(eligibleAt(evaluate(NOW.getTime()), evaluate, at => at)).toBeNull();
    expect(probes).toBeGreaterThan(2);
    expect(probes).toBeLessThan(50);
  });
});
