import { ComponentType } from 'react';
import {
  createComponentExtension,
  createReactExtension,
  createRoutableExtension,
} from '@backstage/core-plugin-api';
import { PromotionsSidebarItem as SidebarItem } from '../fleet/PromotionsSidebarItem';
import { withLegacyCompat } from './withLegacyCompat';
import { promotionsPlugin } from './plugin';

/** Returns an extension whose component is loaded when it is first shown. */
function lazyExtension(name: string, load: () => Promise<ComponentType>) {
  return createComponentExtension({
    name,
    component: { lazy: () => load().then(withLegacyCompat) },
  });
}

/**
 * Routable extension with the fleet pages and the promotion page.
 *
 * @public
 */
export const PromotionsPage = promotionsPlugin.provide(
  createRoutableExtension({
    name: 'PromotionsPage',
    component: () =>
      import('../fleet/PromotionsPage').then(m =>
        withLegacyCompat(m.PromotionsPage),
      ),
    mountPoint: promotionsPlugin.routes.root,
  }),
);

/**
 * Entity tab that shows the entity's pipelines, and a System's trains.
 *
 * @public
 */
export const EntityPromotionsContent = promotionsPlugin.provide(
  lazyExtension('EntityPromotionsContent', () =>
    import('../fleet/EntityTab').then(m => m.EntityTab),
  ),
);

/**
 * Entity overview card with the status of each stage.
 *
 * @public
 */
export const EntityPromotionsCard = promotionsPlugin.provide(
  lazyExtension('EntityPromotionsCard', () =>
    import('../pipeline/OverviewCard').then(m => m.OverviewCard),
  ),
);

/**
 * Card for group pages with the delivery metrics of the group's entities.
 *
 * @public
 */
export const EntityDeliveryMetricsCard = promotionsPlugin.provide(
  lazyExtension('EntityDeliveryMetricsCard', () =>
    import('../metrics/Summary').then(m => m.GroupDeliveryCard),
  ),
);

/**
 * Home page card with the user's pending approvals and failing stages.
 *
 * @public
 */
export const HomePagePromotionsCard = promotionsPlugin.provide(
  createReactExtension({
    name: 'HomePagePromotionsCard',
    // Shown in the widget list of a customizable home page.
    data: {
      title: 'Promotions',
      description: 'Your pending approvals and failing stages',
    },
    component: {
      lazy: () =>
        import('./HomePageCard').then(m => withLegacyCompat(m.HomePageCard)),
    },
  }),
);

/**
 * Sidebar item that links to the Promotions page.
 *
 * @public
 */
export const PromotionsSidebarItem = promotionsPlugin.provide(
  createComponentExtension({
    name: 'PromotionsSidebarItem',
    component: { sync: withLegacyCompat(SidebarItem) },
  }),
);
