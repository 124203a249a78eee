import {
  aSnapshot,
  aStage,
  minutesAgo,
  someFreight,
} from '../../__testUtils__/builders';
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
