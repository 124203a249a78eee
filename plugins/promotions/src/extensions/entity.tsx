import { lazy, Suspense } from 'react';
import {
  EntityCardBlueprint,
  EntityContentBlueprint,
} from '@backstage/plugin-catalog-react/alpha';
import {
  isPromotionsAvailable,
  mayHavePipeline,
} from '../pipeline/HasPipelinePicker/hasPipeline';
import { ENTITY_TAB_PATH } from '../routes';

export const promotionsEntityContent = EntityContentBlueprint.make({
  params: {
    path: ENTITY_TAB_PATH,
    title: 'Promotions',
    group: 'deployment',
    // For a component without a pipeline, the tab explains how to add one.
    filter: entity =>
      ['Component', 'System'].includes(entity.kind) ||
      isPromotionsAvailable(entity),
    loader: () => import('../fleet/EntityTab').then(m => <m.EntityTab />),
  },
});

const OverviewCard = lazy(() =>
  import('../pipeline/OverviewCard').then(m => ({ default: m.OverviewCard })),
);

export const promotionsEntityCard = EntityCardBlueprint.make({
  name: 'overview',
  params: {
    type: 'content',
    filter: mayHavePipeline,
    // No progress bar, because the card may turn out to render nothing.
    loader: async () => (
      <Suspense fallback={null}>
        <OverviewCard />
      </Suspense>
    ),
  },
});

export const deliveryCard = EntityCardBlueprint.make({
  name: 'delivery',
  params: {
    type: 'content',
    filter: { kind: 'group' },
    loader: () =>
      import('../metrics/Summary').then(m => <m.GroupDeliveryCard />),
  },
});
