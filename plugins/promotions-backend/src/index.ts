/**
 * The Promotions backend plugin.
 *
 * @packageDocumentation
 */
export { promotionsPlugin as default } from './plugin';
export * from './permissions';
export { catalogModulePipelineTemplates } from './catalog/templates/catalogModule';
