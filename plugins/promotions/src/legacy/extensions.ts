import {
  createComponentExtension,
  createRoutableExtension,
} from '@backstage/core-plugin-api';
import { PromotionsSidebarItem as SidebarItem } from '../components/PromotionsSidebarItem';
import { inOldApp } from './inOldApp';
import { promotionsPlugin } from './plugin';

/**
 * The pages of all pipelines and of one promotion.
 *
 * @public
 */
export const PromotionsPage = promotionsPlugin.provide(
  createRoutableExtension({
    name: 'PromotionsPage',
    component: () =>
      import('./PromotionsPage').then(m => inOldApp(m.PromotionsPage)),
    mountPoint: promotionsPlugin.routes.root,
  }),
);

/**
 * The tab of an entity.
 *
 * @public
 */
export const EntityPromotionsContent = promotionsPlugin.provide(
  createComponentExtension({
    name: 'EntityPromotionsContent',
    component: {
      lazy: () =>
        import('../components/PromotionsTab').then(m =>
          inOldApp(m.PromotionsTab),
        ),
    },
  }),
);

/**
 * The card for the overview of an entity.
 *
 * @public
 */
export const EntityPromotionsCard = promotionsPlugin.provide(
  createComponentExtension({
    name: 'EntityPromotionsCard',
    component: {
      lazy: () =>
        import('../components/OverviewCard').then(m =>
          inOldApp(m.OverviewCard),
        ),
    },
  }),
);

/**
 * The delivery metrics of what a group owns, for its page.
 *
 * @public
 */
export const EntityDeliveryMetricsCard = promotionsPlugin.provide(
  createComponentExtension({
    name: 'EntityDeliveryMetricsCard',
    component: {
      lazy: () =>
        import('../components/Delivery/Summary').then(m =>
          inOldApp(m.GroupDeliveryCard),
        ),
    },
  }),
);

/**
 * Leads from the sidebar to the pages.
 *
 * @public
 */
export const PromotionsSidebarItem = promotionsPlugin.provide(
  createComponentExtension({
    name: 'PromotionsSidebarItem',
    component: { sync: inOldApp(SidebarItem) },
  }),
);
