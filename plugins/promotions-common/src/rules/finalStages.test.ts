import { aRequest, aStage } from '@promotions/testkit/snapshots';
import { Stage } from '../model';
import { finalStages } from './finalStages';

const deploys = (name: string, ...stages: string[]) =>
  aStage(name, { freight: [aRequest({ stages })], targets: [name] });

function passes(name: string, ...stages: string[]): Stage {
  const stage = deploys(name, ...stages);
  return {
    ...stage,
    targets: [],
    promotion: { ...stage.promotion, steps: [] },
  };
}

it('returns the last deploying stage of each branch', () => {
  const stages = [
    deploys('dev'),
    passes('tested', 'dev'),
    passes('approved', 'tested'),
    deploys('eu', 'approved'),
    deploys('us', 'approved'),
    passes('done', 'eu', 'us'),
  ];
  expect(finalStages({ stages })).toEqual(['eu', 'us']);
});
