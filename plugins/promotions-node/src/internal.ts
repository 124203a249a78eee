/**
 * Helpers shared by the packages of Promotions. They may change with every
 * version; the stable API is in the root.
 *
 * @packageDocumentation
 */
export * from './Cache';
export type * from './canaryActions';
export * from './checkout';
export * from './collectPages';
export * from './commentOnce';
export * from './commitStatuses';
export { ConfigError } from './ConfigError';
export { argoCdDeployment } from './controllers/argocd';
export * from './controllers/argocdFacts';
export {
  describeFailedHooks,
  type UnhealthyResource,
  unhealthyResources,
} from './controllers/argocdResources';
export * from './controllers/argocdState';
export {
  isLongRunning,
  listVersionedWorkloads,
} from './controllers/argocdWorkloads';
export { condenseError } from './controllers/condenseError';
export { readFluxStatus } from './controllers/flux';
export { fluxAliases, type FluxReading } from './controllers/fluxStatus';
export * from './controllers/fluxCause';
export * from './controllers/fluxReasons';
export { isOutage, isUnreachable } from './controllers/outage';
export * from './createForgeModule';
export * from './credentialsSetting';
export * from './diagnosis';
export * from './files/linkTargets';
export { openTextFile } from './files/textFile';
export * from './ForgePauses';
export * from './forgeRefusal';
export type { CommitStatus, CommitStatuses } from './forges';
export * from './forgeStatus';
export * from './forgeUrls';
export * from './unknownBranch';
export type * from './generation';
export * from './inheritedEnvironment';
export * from './markers';
export * from './mergeAnswers';
export {
  describeUntrustedCertificate,
  readCertificates,
  trustedCertificates,
} from './network/certificates';
export { ConnectionError } from './network/errors';
export * from './network/hostFailure';
export * from './network/networkFetch';
export * from './network/proxy';
export * from './network/request';
export type {
  GrantedRepository,
  Outbound,
  OutboundRequest,
  OutboundResponse,
} from './outbound';
export * from './pullRequestAnswers';
export type { MergeAnswer, MergeMethod, PullRequest } from './pullRequests';
export * from './registry/address';
export * from './registry/chartVersions';
export * from './registry/cloudLogin';
export * from './registry/Registries';
export { parseJson, readJson } from './registry/responses';
export * from './registry/Session';
export type * from './registry/tagLookup';
export * from './registry/tags';
export type * from './repositoryFiles';
export { followLinks } from './safePath';
export type { DeployedSource, SeenDeployment } from './sources';
export * from './temporaryDirectory';
export type * from './watching';
export * from './webhookSecrets';
export * from './packageVersions';
export * from './withBranchHead';
export type * from './withdrawal';
export * from './timeouts';
