/**
 * Merge requests, pipelines and deployments on GitLab for Promotions for
 * Backstage.
 *
 * @packageDocumentation
 */
export { promotionsModuleGitlab as default } from './module';
