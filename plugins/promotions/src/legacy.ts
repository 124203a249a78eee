/**
 * Promotions for apps that use the legacy frontend system.
 *
 * @packageDocumentation
 */
export { HasPipelinePicker } from './pipeline/HasPipelinePicker';
export {
  EntityDeliveryMetricsCard,
  EntityPromotionsCard,
  EntityPromotionsContent,
  HomePagePromotionsCard,
  PromotionsPage,
  PromotionsSidebarItem,
} from './legacy/extensions';
export { promotionsPlugin } from './legacy/plugin';
export {
  isPromotionsAvailable,
  mayHavePipeline,
} from './pipeline/HasPipelinePicker/hasPipeline';
