import { aPromotion, aStage, someFreight } from '@promotions/testkit/snapshots';
import { promotionVariables } from '@promotions/backstage-plugin-promotions-common/internal';
import { withNewName } from './stageRename';

it('a promotion that has started reads the name that its stage had', () => {
  const [from, to] = [aStage('prod'), aStage('live')];
  const stage = withNewName(from, { from, to, renamesTarget: false });
  const pipeline = {
    id: 'P',
    name: 'shop',
    entityRef: 'component:default/shop',
  };
  expect(
    promotionVariables({
      promotion: aPromotion('live', 'F1', 'Running'),
      plan: { stage },
      steps: [],
      facts: { pipeline, entity: {}, freight: [someFreight('F1')] },
    }),
  ).toMatchObject({ stage: { name: 'prod' }, promotion: { stage: 'prod' } });
});
