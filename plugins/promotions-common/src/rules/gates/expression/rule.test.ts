import {
  aCondition,
  aSnapshot,
  aStage,
  MINUTE,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { aGateContext } from '../../decision/__testUtils__/gateContext';
import { SnapshotIndex } from '../../lookup/SnapshotIndex';
import { Condition } from '../../../model';
import { expressionRule } from './rule';

function evaluate(
  expression: string,
  options: { conditions?: Condition[]; now?: number } = {},
) {
  const staging = aStage('staging');
  const prod = aStage('prod');
  const conditions = options.conditions ?? [
    aCondition('staging', 'Healthy', 'True'),
  ];
  return expressionRule.evaluate(
    { kind: 'expression', name: 'risk', expression },
    aGateContext({
      index: new SnapshotIndex(aSnapshot([staging, prod], { conditions })),
      stage: prod,
      freight: someFreight('f1', {
        metadata: { risk: 2 },
        labels: { hotfix: 'yes' },
      }),
      now: options.now ?? NOW.getTime(),
    }),
  );
}

describe('an expression gate', () => {
  it.each([
    ['freight.metadata.risk < 3', 'Met'],
    ['freight.metadata.risk > 3', 'Unmet'],
    ["freight.metadata.risk > 3 || 'hotfix' in freight.labels", 'Met'],
    ["conditions.staging.Healthy.status == 'True'", 'Met'],
    ["stage.name == 'prod' && pipeline.name == 'podinfo'", 'Met'],
  ])('%s is %s', (expression, status) => {
    expect(evaluate(expression).status).toBe(status);
  });

  it('reports its value', () => {
    const expression = 'freight.metadata.risk < 3';
    expect(evaluate(expression)).toEqual({
      status: 'Met',
      message: 'freight.metadata.risk < 3 is true.',
      details: { expression },
    });
    expect(evaluate('1 > 2').message).toBe('1 > 2 is false.');
  });

  it.each([
    ['cannot be evaluated', "conditions.nope.Healthy.status == 'True'", /nope/],
    ['cannot be parsed', 'freight.', /./],
    ['reads the time', 'now > 0', /Unknown variable 'now'/],
    ['returns a string', "'yes'", /true or false, not a string/],
    ['returns null', 'null', /true or false, not null/],
    ['returns a list', '[true]', /true or false, not a list/],
    ['returns a map', "{'a': true}", /true or false, not a map/],
  ])('is unmet with a reason if it %s', (_, expression, message) => {
    const answer = evaluate(expression);
    expect(answer.status).toBe('Unmet');
    expect(answer.message).toMatch(message);
    expect(answer.details?.error).toMatch(message);
  });

  describe('that reads conditions', () => {
    const expiring = (type: string, minutes: number) =>
      aCondition('staging', type, 'True', { expiresAt: minutesAgo(-minutes) });
    const conditions = [expiring('Healthy', 10), expiring('Ready', 5)];
    const healthy = "conditions.staging.Healthy.status == 'True'";
    const ready = "conditions.staging.Ready.status == 'True'";

    it('sees expired ones as Unknown', () => {
      const now = NOW.getTime() + 5 * MINUTE;
      expect(evaluate(ready, { conditions, now: now - 1 }).status).toBe('Met');
      expect(evaluate(ready, { conditions, now }).status).toBe('Unmet');
      expect(evaluate(healthy, { conditions, now }).status).toBe('Met');
    });

    it('reports when an expiry changes its value', () => {
      expect(evaluate(healthy, { conditions }).until).toBe(minutesAgo(-10));
      expect(evaluate(ready, { conditions }).until).toBe(minutesAgo(-5));
      expect(evaluate(`${healthy} || ${ready}`, { conditions }).until).toBe(
        minutesAgo(-10),
      );
      expect(evaluate(`${healthy} && ${ready}`, { conditions }).until).toBe(
        minutesAgo(-5),
      );
      expect(
        evaluate("conditions.staging.Ready.status == 'Unknown'", {
          conditions,
        }),
      ).toMatchObject({ status: 'Unmet', until: minutesAgo(-5) });
    });

    it('reports no change if its value stays the same', () => {
      expect(evaluate(`${healthy} || true`, { conditions })).not.toHaveProperty(
        'until',
      );
      expect(evaluate('freight.id != ""', { conditions })).not.toHaveProperty(
        'until',
      );
    });
  });

  it.each([
    ['stage.name == "prod"', true],
    ["conditions.staging.Healthy.status == 'True'", true],
    ['freight.metadata.risk < 3', false],
    ['upstream.staging.verified', false],
    ['nonsense(', true],
  ])('%s is the same for all freight: %s', (expression, same) => {
    expect(
      expressionRule.sameForAllFreight?.(
        {
          kind: 'expression',
          name: 'e',
          expression,
        },
        {},
      ),
    ).toBe(same);
  });
});
