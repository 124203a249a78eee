import { MINUTE, minutesAgo, NOW } from '@promotions/testkit/snapshots';
import { GateResult } from '../gates/GateRule';
import { Override } from '../../model';
import { toInstant } from '../../lib/time/instant';
import { aGateContext } from './__testUtils__/gateContext';
import { GateEvaluator } from './GateEvaluator';
import { SharedGates } from './SharedGates';
import { RuledGate } from './stageGates';

const start = NOW.getTime();
const at = (minute: number) => start + minute * MINUTE;

/** A gate that is met in the second half of each period. */
function periodicGate(
  id: string,
  period: number,
  overrides: Partial<RuledGate> = {},
) {
  const calls: string[] = [];
  const answer = (now: number): GateResult => {
    const minute = Math.floor((now - start) / MINUTE);
    const half = Math.floor(minute / (period / 2));
    return {
      status: half % 2 === 0 ? 'Waiting' : 'Met',
      message: `${id} at ${minute}`,
      until: toInstant(at((half + 1) * (period / 2))),
    };
  };
  const gate: RuledGate = {
    id,
    kind: 'window',
    class: 'state',
    fingerprint: id,
    sameForAllFreight: true,
    evaluate: ({ now }) => {
      calls.push('evaluated');
      return answer(now);
    },
    probe: ({ now }) => {
      calls.push('probed');
      const { status, until } = answer(now);
      return { status, until };
    },
    ...overrides,
  };
  return { asker: new GateEvaluator(gate), gate, asked: calls };
}

const MINUTES = [17, 3, 4, 9, 10, 0, 21, 5, 14, 2, 33, 12, 1, 19, 11, 7];

describe('a gate that is the same for all freight', () => {
  it('returns the right result for times in any order', () => {
    const { asker: evaluator } = periodicGate('a', 10);
    for (const purpose of ['probe', 'full', 'probe'] as const) {
      for (const minute of MINUTES) {
        const context = aGateContext({ now: at(minute) });
        const { status, until } = evaluator.withoutOverrides(context, purpose);
        const fresh = periodicGate('a', 10).asker.withoutOverrides(
          context,
          'full',
        );
        expect([minute, status, until]).toEqual([
          minute,
          fresh.status,
          fresh.until,
        ]);
      }
    }
  });

  it('is probed once for as long as its status holds', () => {
    const { asker: evaluator, asked: calls } = periodicGate('a', 10);
    for (const minute of [7, 5, 9, 8, 5, 6]) {
      evaluator.withoutOverrides(aGateContext({ now: at(minute) }), 'probe');
    }
    expect(calls).toEqual(['probed', 'probed']);
    evaluator.withoutOverrides(aGateContext({ now: at(2) }), 'probe');
    evaluator.withoutOverrides(aGateContext({ now: at(12) }), 'probe');
    for (const minute of [2, 3, 6, 9, 12, 14]) {
      evaluator.withoutOverrides(aGateContext({ now: at(minute) }), 'probe');
    }
    expect(calls).toHaveLength(4);
  });

  it('is fully evaluated once per instant', () => {
    const { asker: evaluator, asked: calls } = periodicGate('a', 10);
    const first = evaluator.withoutOverrides(
      aGateContext({ now: at(2) }),
      'full',
    );
    expect(
      evaluator.withoutOverrides(aGateContext({ now: at(2) }), 'full'),
    ).toBe(first);
    expect(calls).toEqual(['evaluated']);
    expect(first).toEqual({
      id: 'a',
      kind: 'window',
      status: 'Waiting',
      message: 'a at 2',
      until: toInstant(at(5)),
    });
    expect(
      evaluator.withoutOverrides(aGateContext({ now: at(3) }), 'full').message,
    ).toBe('a at 3');
  });

  it('stays correct when the cache overflows', () => {
    const { asker: evaluator } = periodicGate('a', 2);
    for (let round = 0; round < 2; round++) {
      for (let minute = 450; minute >= 0; minute--) {
        const context = aGateContext({ now: at(minute) });
        expect(evaluator.withoutOverrides(context, 'probe').status).toBe(
          minute % 2 === 0 ? 'Waiting' : 'Met',
        );
      }
    }
  });

  it('includes its policy in the NotEvaluated result', () => {
    const { asker: evaluator } = periodicGate('a', 10, { policy: 'safe' });
    expect(evaluator.notEvaluated).toEqual({
      id: 'a',
      kind: 'window',
      policy: 'safe',
      status: 'NotEvaluated',
      message: 'Evaluated once the requirements before it are met.',
    });
  });
});

describe('a gate that depends on the freight', () => {
  it('is evaluated every time', () => {
    const { asker: evaluator, asked: calls } = periodicGate('a', 10, {
      sameForAllFreight: false,
    });
    for (const purpose of ['probe', 'probe', 'full', 'full'] as const) {
      evaluator.withoutOverrides(aGateContext({ now: at(2) }), purpose);
    }
    expect(calls).toEqual(['probed', 'probed', 'evaluated', 'evaluated']);
  });

  it('falls back to evaluate if it has no probe', () => {
    const { asker: evaluator, asked: calls } = periodicGate('a', 10, {
      sameForAllFreight: false,
      probe: undefined,
    });
    evaluator.withoutOverrides(aGateContext({ now: at(2) }), 'probe');
    expect(calls).toEqual(['evaluated']);
  });

  it('reuses the requirement for a constant result', () => {
    const answer = Object.freeze<GateResult>({ status: 'Met', message: 'ok' });
    const { asker: evaluator } = periodicGate('a', 10, {
      sameForAllFreight: false,
      evaluate: () => answer,
    });
    const first = evaluator.withoutOverrides(aGateContext(), 'full');
    expect(first).toEqual({ id: 'a', kind: 'window', ...answer });
    expect(evaluator.withoutOverrides(aGateContext(), 'full')).toBe(first);
  });
});

describe('SharedGates', () => {
  const overrideOf = (gate: string): Override => ({
    id: `o-${gate}`,
    stage: 'prod',
    freight: 'f1',
    gate,
    fingerprint: gate,
    by: 'user:default/ada',
    reason: 'Outage',
    at: minutesAgo(1),
    expiresAt: minutesAgo(-60),
  });
  const fourAndSix = () => [
    periodicGate('four', 4).asker,
    periodicGate('six', 6).asker,
  ];

  /** The first minute from the given one in which both are met. */
  const together = (minute: number): number =>
    minute % 4 >= 2 && minute % 6 >= 3 ? minute : together(minute + 1);

  it('finds the first time at which all gates are met', () => {
    const gates = new SharedGates(fourAndSix());
    for (let round = 0; round < 2; round++) {
      for (const minute of MINUTES) {
        const context = aGateContext({ now: at(minute) });
        expect([minute, gates.metFrom(context, undefined)]).toEqual([
          minute,
          at(together(minute)),
        ]);
      }
    }
  });

  it('searches once for all freight', () => {
    const { asker: evaluator, asked: calls } = periodicGate('a', 10);
    const gates = new SharedGates([evaluator]);
    for (let n = 0; n < 3; n++) {
      gates.metFrom(aGateContext({ now: at(1) }), undefined);
    }
    const before = calls.length;
    gates.metFrom(aGateContext({ now: at(4) }), undefined);
    expect(calls).toHaveLength(before);
  });

  it('ignores overridden gates', () => {
    const gates = new SharedGates(fourAndSix());
    const from = (...passed: string[]) =>
      gates.metFrom(aGateContext({ now: at(0) }), passed.map(overrideOf));
    for (let n = 0; n < 2; n++) {
      expect(from()).toBe(at(3));
      expect(from('four')).toBe(at(3));
      expect(from('six')).toBe(at(2));
      expect(from('four', 'six')).toBe(at(0));
      expect(gates.metFrom(aGateContext({ now: at(0) }), undefined)).toBe(
        at(3),
      );
    }
  });

  it('uses unambiguous cache keys', () => {
    const gates = new SharedGates([
      periodicGate('a', 4).asker,
      periodicGate('all', 6).asker,
      periodicGate('b', 10).asker,
      periodicGate('ab', 2).asker,
    ]);
    const context = aGateContext({ now: at(0) });
    const from = (...passed: string[]) =>
      gates.metFrom(context, passed.map(overrideOf));
    for (let n = 0; n < 2; n++) {
      expect(gates.metFrom(context, undefined)).toBe(at(15));
      expect(from('a', 'ab', 'b')).toBe(at(3));
      expect(from('all', 'ab')).toBe(at(6));
      expect(from('all', 'a', 'b')).toBe(at(1));
    }
  });

  it('returns Infinity if a gate is never met, and now if there are no gates', () => {
    const never = periodicGate('never', 10, {
      probe: () => ({ status: 'Unmet' }),
    }).asker;
    const own = periodicGate('own', 10, {
      sameForAllFreight: false,
      probe: () => ({ status: 'Unmet' }),
    }).asker;
    const context = aGateContext({ now: at(1) });
    expect(
      new SharedGates([...fourAndSix(), never]).metFrom(context, undefined),
    ).toBe(Infinity);
    expect(new SharedGates([own]).metFrom(context, undefined)).toBe(at(1));
    expect(new SharedGates([]).metFrom(context, undefined)).toBe(at(1));
  });
});
