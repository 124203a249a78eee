/**
 * Kubernetes Jobs, workloads, Argo CD and Flux support in Promotions for
 * Backstage.
 *
 * @packageDocumentation
 */
export { promotionsModuleKubernetes as default } from './module';
