import {
  aPromotion,
  aRequest,
  aSnapshot,
  aStage,
  minutesAgo,
  someFreight,
} from '@promotions/testkit/snapshots';
import { Promotion } from '../../model';
import { objectionsInStatus, objectionsTo } from './objections';

const mark = { at: minutesAgo(5), by: 'user:default/ada', promotionId: 'p' };

it.each([
  ['dev', 'prod'],
  ['prod', 'dev'],
])('lists a rollback in %s before one in %s', (here, other) => {
  const freight = someFreight('bad');
  freight.status.rolledBackFrom = { dev: mark, prod: mark };
  const stage = aStage(here);
  const snapshot = aSnapshot([stage, aStage(other)], { freight: [freight] });
  const expected = [
    { kind: 'rolledBackHere', stage: here },
    { kind: 'rolledBack', stage: other },
  ];

  expect(objectionsInStatus(stage, freight)).toMatchObject(expected);
  expect(objectionsTo(snapshot, stage, freight)).toMatchObject(expected);
});

it('objects while a running promotion has pushed a lower version upstream', () => {
  const [left, lower] = ['1.1.0', '1.0.1'].map(tag =>
    someFreight(tag, {
      artifacts: [{ kind: 'image', name: 'app', repository: 'app', tag }],
    }),
  );
  left.status.verifiedIn = {
    dev: { verifiedAt: minutesAgo(20), longestSoakMs: 0 },
  };
  const prod = aStage('prod', { freight: [aRequest({ stages: ['dev'] })] });
  const listKinds = (landing?: Promotion['landing']) => {
    const running = aPromotion('dev', lower.id, 'Running', {
      startedAt: minutesAgo(2),
      landing,
    });
    const snapshot = aSnapshot([aStage('dev'), prod], {
      freight: [left, lower],
      current: [
        {
          stage: 'dev',
          origin: 'app',
          freight: left.id,
          since: minutesAgo(30),
        },
      ],
      promotions: [running],
    });
    return objectionsTo(snapshot, prod, left).map(it => it.kind);
  };

  expect(listKinds()).toEqual([]);
  expect(
    listKinds({ state: 'landed', at: minutesAgo(1), failing: [] }),
  ).toEqual(['loweredUpstream']);
});
