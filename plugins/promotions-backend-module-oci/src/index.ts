/**
 * Versions from image and chart registries for Promotions for Backstage.
 *
 * @packageDocumentation
 */
export { promotionsModuleOci as default } from './module';
