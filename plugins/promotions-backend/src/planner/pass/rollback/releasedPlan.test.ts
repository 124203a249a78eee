import {
  aPromotion,
  aSnapshot,
  aStage,
  someFreight,
} from '@promotions/testkit/snapshots';
import { releasedPlan } from './releasedPlan';

const inRepository = (repository: string) =>
  someFreight('F1', {
    artifacts: [{ kind: 'image', name: 'shop', repository, tag: '1.0.0' }],
  });

it('does not run a plan again after its image has moved', () => {
  const stage = { ...aStage('prod'), environment: 'production' };
  const pipeline = {
    id: 'P',
    name: 'shop',
    entityRef: 'component:default/shop',
  };
  const release = {
    promotion: aPromotion('prod', 'F1', 'Succeeded'),
    stage,
    facts: { pipeline, entity: {}, freight: [inRepository('old/shop')] },
  };
  const snapshot = aSnapshot([stage], { releases: [release] });
  const planFor = (repository: string) =>
    releasedPlan(snapshot, stage, [inRepository(repository)]);

  expect(planFor('old/shop')).toHaveProperty('release');
  expect(planFor('new/shop')).toEqual({
    why: expect.stringContaining('previous repository'),
  });
});
