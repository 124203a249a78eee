/**
 * Scaffolder actions for Promotions for Backstage.
 *
 * @packageDocumentation
 */
export { scaffolderModulePromotions as default } from './module';
