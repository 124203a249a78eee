/**
 * The Helm chart rendering step of Promotions for Backstage.
 *
 * @packageDocumentation
 */
export { promotionsModuleHelm as default } from './module';
