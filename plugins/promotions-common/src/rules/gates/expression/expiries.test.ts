import {
  aCondition,
  aSnapshot,
  aStage,
  minutesAgo,
} from '@promotions/testkit/snapshots';
import { aGateContext } from '../../decision/__testUtils__/gateContext';
import { SnapshotIndex } from '../../lookup/SnapshotIndex';
import { expressionRule } from './rule';

/** Evaluates with one condition expiring each minute. */
function evaluate(expression: string, minutes: number) {
  const conditions = Array.from({ length: minutes }, (_, n) => ({
    ...aCondition('staging', `Healthy${n}`, 'True'),
    expiresAt: minutesAgo(-1 - n),
  }));
  const prod = aStage('prod');
  return expressionRule.evaluate(
    { kind: 'expression', name: 'any', expression },
    aGateContext({
      index: new SnapshotIndex(
        aSnapshot([aStage('staging'), prod], { conditions }),
      ),
      stage: prod,
    }),
  );
}

const ANY =
  "conditions.staging.exists(type, conditions.staging[type].status == 'True')";

describe('an expression that reads many expiring conditions', () => {
  it('changes at the expiry that affects its value', () => {
    expect(evaluate(ANY, 200)).toMatchObject({
      status: 'Met',
      until: minutesAgo(-200),
    });
  });

  it('checks fewer expiries if it depends on the freight', () => {
    const ofFreight = `${ANY} && freight.id != ''`;
    expect(evaluate(ofFreight, 50)).toMatchObject({ until: minutesAgo(-50) });
    // At the limit, the decision is re-evaluated regardless.
    expect(evaluate(ofFreight, 60)).toMatchObject({
      status: 'Met',
      until: minutesAgo(-51),
    });
  });
});
