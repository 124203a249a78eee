import {
  aCondition,
  aSnapshot,
  aStage,
  currentlyIn,
  HOUR,
  MINUTE,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { aGateContext } from '../../decision/__testUtils__/gateContext';
import { SnapshotIndex } from '../../lookup/SnapshotIndex';
import { Condition, ConditionGate, FreightWithStatus } from '../../../model';
import { conditionRule } from './rule';

function evaluate(
  gate: Partial<ConditionGate>,
  conditions: Condition[],
  options: {
    freight?: FreightWithStatus;
    now?: number;
    watched?: string[];
  } = {},
) {
  const watched = (options.watched ?? []).map(target => ({
    type: 'Healthy',
    uses: 'http',
    config: {},
    target,
    every: MINUTE,
    timeout: 1000,
    ttl: HOUR,
  }));
  const staging = aStage('staging', {
    targets: ['eu', 'us'],
    conditions: watched,
  });
  const prod = aStage('prod');
  return conditionRule.evaluate(
    {
      kind: 'condition',
      name: 'healthy',
      stage: 'staging',
      type: 'Healthy',
      for: 0,
      sameFreight: false,
      ...gate,
    },
    aGateContext({
      index: new SnapshotIndex(aSnapshot([staging, prod], { conditions })),
      stage: prod,
      freight: options.freight ?? someFreight('f1'),
      now: options.now ?? NOW.getTime(),
    }),
  );
}

const healthy = (status: string, options: Partial<Condition> = {}) =>
  aCondition('staging', 'Healthy', status, options);

describe('a condition gate', () => {
  it.each<[string, Partial<ConditionGate>, string, boolean]>([
    ['equals', { equals: 'True' }, 'True', true],
    ['equals', { equals: 'True' }, 'False', false],
    ['equals', { equals: 'True' }, 'true', false],
    ['notEquals', { notEquals: 'False' }, 'Unknown', true],
    ['notEquals', { notEquals: 'False' }, 'False', false],
    ['in', { in: ['ok', 'degraded'] }, 'degraded', true],
    ['in', { in: ['ok', 'degraded'] }, 'down', false],
    ['in', { in: [] }, '', false],
    ['matches', { matches: 'ok.*' }, 'ok, mostly', true],
    ['matches only the whole status', { matches: 'ok' }, 'not ok', false],
    ['anchors every alternative', { matches: 'a|ok' }, 'not ok', false],
    ['all comparisons', { matches: 'o.*', notEquals: 'oh' }, 'ok', true],
    ['all comparisons', { matches: 'o.*', notEquals: 'oh' }, 'oh', false],
  ])('compares: %s %j with %s', (_, gate, status, met) => {
    expect(evaluate(gate, [healthy(status)]).status).toBe(
      met ? 'Met' : 'Unmet',
    );
  });

  it.each(['ProbeFailed', 'NoSuchField', 'NotFound', 'Expired'])(
    'does not take %s for another status',
    reason => {
      const unread = { ...healthy('Unknown'), source: 'probe:catalog', reason };
      expect(evaluate({ notEquals: 'False' }, [unread]).status).toBe('Unmet');
    },
  );

  it('is unmet if the condition was never reported', () => {
    expect(evaluate({ notEquals: 'False' }, [])).toMatchObject({
      status: 'Unmet',
      message: 'Healthy has not been reported for staging.',
    });
    expect(
      evaluate({ equals: 'True' }, [
        aCondition('dev', 'Healthy', 'True'),
        aCondition('staging', 'Ready', 'True'),
      ]).status,
    ).toBe('Unmet');
  });

  it('reports the status and its reason', () => {
    const answer = evaluate({ equals: 'True' }, [
      healthy('False', { message: 'HTTP 503', url: 'https://a.example.com' }),
    ]);
    expect(answer).toMatchObject({
      status: 'Unmet',
      message: 'staging is unhealthy (HTTP 503).',
      since: minutesAgo(30),
      url: 'https://a.example.com',
    });
  });

  describe('with a pattern', () => {
    it('finishes a pattern that a backtracking engine never would', () => {
      const { status } = evaluate({ matches: '(a+)+b' }, [
        healthy('a'.repeat(900)),
      ]);
      expect(status).toBe('Unmet');
    });

    it.each([
      ['an invalid pattern', '(', 'x', /Invalid RE2 pattern/],
      ['a pattern that is too long', 'a'.repeat(257), 'x', /longer than 256/],
      ['a status that is too long', 'a*', 'a'.repeat(1001), /longer than 1000/],
    ])('is unmet with a reason for %s', (_, matches, status, message) => {
      const answer = evaluate({ matches }, [healthy(status)]);
      expect(answer.status).toBe('Unmet');
      expect(answer.message).toMatch(message);
      expect(answer.details?.error).toMatch(message);
    });
  });

  describe('with `for`', () => {
    const gate = { equals: 'True', for: HOUR };

    it('waits, and reports since and until', () => {
      expect(evaluate(gate, [healthy('True')])).toMatchObject({
        status: 'Waiting',
        message: 'staging is healthy, but not yet for 1h.',
        since: minutesAgo(30),
        until: minutesAgo(-30),
      });
    });

    it('is met exactly when the time has passed', () => {
      const until = NOW.getTime() + 30 * MINUTE;
      expect(evaluate(gate, [healthy('True')], { now: until - 1 }).status).toBe(
        'Waiting',
      );
      expect(evaluate(gate, [healthy('True')], { now: until })).toMatchObject({
        status: 'Met',
        since: minutesAgo(-30),
      });
    });

    it('is unmet while it does not hold', () => {
      const answer = evaluate(gate, [healthy('False')]);
      expect(answer.status).toBe('Unmet');
      expect(answer).not.toHaveProperty('until');
    });
  });

  describe('with sameFreight', () => {
    const gate = { equals: 'True', sameFreight: true };

    it('is met by a condition about the freight', () => {
      expect(evaluate(gate, [healthy('True', { freight: 'f1' })]).status).toBe(
        'Met',
      );
    });

    it.each([['f0'], [undefined]])(
      'treats a condition about %s as not reported',
      freight => {
        expect(evaluate(gate, [healthy('True', { freight })])).toMatchObject({
          status: 'Unmet',
          message: 'Healthy has not been reported for this version in staging.',
        });
      },
    );

    it('ignores the time before the freight arrived', () => {
      const freight = someFreight('f1', {
        status: { currentlyIn: currentlyIn({ staging: 10 }) },
      });
      expect(
        evaluate(
          { ...gate, for: 20 * MINUTE },
          [healthy('True', { freight: 'f1' })],
          {
            freight,
          },
        ),
      ).toMatchObject({ status: 'Waiting', until: minutesAgo(-10) });
    });
  });

  describe('with targets', () => {
    const gate = { equals: 'True' };
    const eu = (status: string) => healthy(status, { target: 'eu' });
    const us = (status: string) => healthy(status, { target: 'us' });

    it('checks only the named target', () => {
      expect(
        evaluate({ ...gate, target: 'eu' }, [eu('True'), us('False')]).status,
      ).toBe('Met');
      expect(
        evaluate({ ...gate, target: 'us' }, [eu('True'), us('False')]),
      ).toMatchObject({
        status: 'Unmet',
        message: 'staging/us is unhealthy.',
      });
      expect(
        evaluate({ ...gate, target: 'us' }, [healthy('True')]).status,
      ).toBe('Unmet');
    });

    it('checks all targets if none is named', () => {
      expect(evaluate(gate, [eu('True'), us('True')]).status).toBe('Met');
      expect(evaluate(gate, [eu('True'), us('False')])).toMatchObject({
        status: 'Unmet',
        message: 'staging/us is unhealthy.',
      });
      expect(evaluate(gate, [healthy('False'), us('True')]).status).toBe(
        'Unmet',
      );
    });

    it('also requires watched targets that have not reported', () => {
      expect(
        evaluate(gate, [eu('False')], { watched: ['us', 'eu'] }),
      ).toMatchObject({
        status: 'Unmet',
        message: expect.stringContaining('staging/eu'),
      });
      expect(
        evaluate(gate, [us('False')], { watched: ['us', 'eu'] }),
      ).toMatchObject({
        status: 'Unmet',
        message: expect.stringContaining('staging/us'),
      });
      expect(
        evaluate(gate, [eu('True')], { watched: ['eu', 'us'] }),
      ).toMatchObject({
        status: 'Unmet',
        message: 'Healthy has not been reported for staging/us.',
      });
    });

    it('ignores removed targets', () => {
      const gone = healthy('False', { target: 'gone' });
      expect(evaluate(gate, [healthy('True'), gone]).status).toBe('Met');
    });

    it('waits for the last target', () => {
      const late = healthy('True', {
        target: 'us',
        lastTransitionAt: minutesAgo(5),
      });
      expect(
        evaluate({ ...gate, for: HOUR }, [late, eu('True')]),
      ).toMatchObject({
        status: 'Waiting',
        until: minutesAgo(-55),
      });
    });
  });

  describe('with an expiring condition', () => {
    const expiring = (status: string, options: Partial<Condition> = {}) =>
      healthy(status, {
        source: 'api:monitor',
        expiresAt: minutesAgo(-5),
        ...options,
      });
    const expiry = NOW.getTime() + 5 * MINUTE;

    it('is met until the expiry, then Unknown', () => {
      const gate = { equals: 'True' };
      expect(evaluate(gate, [expiring('True')])).toMatchObject({
        status: 'Met',
        until: minutesAgo(-5),
      });
      expect(evaluate(gate, [expiring('True')], { now: expiry })).toMatchObject(
        {
          status: 'Unmet',
          message: expect.stringMatching(
            /^Healthy is Unknown in staging \(Report expired\. The last check passed at .*\)\. It must be True\.$/,
          ),
          since: minutesAgo(-5),
        },
      );
    });

    it('changes at the expiry if Unknown meets the gate', () => {
      expect(
        evaluate({ notEquals: 'False' }, [expiring('False')]),
      ).toMatchObject({
        status: 'Unmet',
        until: minutesAgo(-5),
      });
    });

    it('reports no change if the gate stays met', () => {
      expect(
        evaluate({ notEquals: 'False' }, [expiring('True')]),
      ).not.toHaveProperty('until');
    });

    it('restarts the `for` time at the expiry', () => {
      const gate = { notEquals: 'False', for: HOUR };
      const long = expiring('True', { lastTransitionAt: minutesAgo(90) });
      expect(evaluate(gate, [long])).toMatchObject({
        status: 'Met',
        until: minutesAgo(-5),
      });
      expect(evaluate(gate, [long], { now: expiry })).toMatchObject({
        status: 'Waiting',
        until: minutesAgo(-65),
      });
    });

    it('ends a longer wait at the expiry', () => {
      expect(
        evaluate({ equals: 'True', for: HOUR }, [expiring('True')]),
      ).toMatchObject({ status: 'Waiting', until: minutesAgo(-5) });
    });

    it('changes when the first target expires', () => {
      expect(
        evaluate({ equals: 'True' }, [
          expiring('True', { target: 'eu', expiresAt: minutesAgo(-9) }),
          expiring('True', { target: 'us' }),
        ]),
      ).toMatchObject({ status: 'Met', until: minutesAgo(-5) });
    });
  });

  it('is the same for all freight unless sameFreight is set', () => {
    const gate: ConditionGate = {
      kind: 'condition',
      name: 'c',
      stage: 'staging',
      type: 'Healthy',
      for: 0,
      sameFreight: false,
    };
    expect(conditionRule.sameForAllFreight?.(gate, {})).toBe(true);
    expect(
      conditionRule.sameForAllFreight?.({ ...gate, sameFreight: true }, {}),
    ).toBe(false);
  });
});

describe('the result of a condition gate', () => {
  it('includes the condition and how long it has held', () => {
    const condition = healthy('True', { target: 'eu' });
    expect(evaluate({ target: 'eu', equals: 'True' }, [condition])).toEqual({
      status: 'Met',
      message: 'staging/eu is healthy.',
      since: minutesAgo(30),
      who: ['staging'],
      details: { condition },
    });
    expect(
      evaluate({ target: 'eu', equals: 'True', for: 10 * MINUTE }, [condition]),
    ).toMatchObject({
      message: 'staging/eu is healthy and has been for at least 10m.',
      since: minutesAgo(20),
    });
    expect(evaluate({}, [])).toMatchObject({ who: ['staging'] });
  });

  it('is that of the target that is met last, in any order', () => {
    const since = (target: string, minutes: number) =>
      healthy('True', { target, lastTransitionAt: minutesAgo(minutes) });
    const reports = [since('eu', 9), since('us', 5)];
    for (const conditions of [reports, [...reports].reverse()]) {
      expect(evaluate({ equals: 'True' }, conditions)).toMatchObject({
        status: 'Met',
        message: 'staging/us is healthy.',
        since: minutesAgo(5),
      });
    }
    const swapped = [since('eu', 5), since('us', 9)];
    expect(evaluate({ equals: 'True' }, swapped).since).toBe(minutesAgo(5));
    expect(evaluate({ equals: 'True', for: HOUR }, swapped)).toMatchObject({
      status: 'Waiting',
      message: 'staging/eu is healthy, but not yet for 1h.',
      until: minutesAgo(-55),
    });
    expect(evaluate({ equals: 'True', for: HOUR }, reports)).toMatchObject({
      until: minutesAgo(-55),
    });
  });

  it('ignores targets that only watch another type', () => {
    expect(
      evaluate(
        { type: 'Smoke', equals: 'True' },
        [healthy('True', { type: 'Smoke' })],
        {
          watched: ['eu'],
        },
      ).status,
    ).toBe('Met');
  });

  it('handles a removed stage', () => {
    expect(evaluate({ stage: 'gone' }, []).message).toBe(
      'Healthy has not been reported for gone.',
    );
  });
});
