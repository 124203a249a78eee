/**
 * Jobs, workloads, Argo CD and Flux for Promotions for Backstage.
 *
 * @packageDocumentation
 */
export { promotionsModuleKubernetes as default } from './module';
