// Entry point for this repository's tests and benchmarks. It is removed when the
// package is packed, and `@internal` keeps each export out of the declarations.

/** @internal */
export {
  type ActionSources,
  registerActions,
} from './service/actions/registerActions';
/** @internal */
export { PipelineCatalog } from './catalog';
/** @internal */
export { CatalogPeople } from './catalog/people';
/** @internal */
export { PipelineIdentities } from './catalog/identity/PipelineIdentities';
/** @internal */
export { toStoredEntity } from './database/pipelines/storedEntity';
/** @internal */
export { Comparer } from './integrations/comparison/Comparer';
/** @internal */
export {
  configuredEnvironments,
  environmentWarnings,
  policyWarnings,
  readConfig,
  suspiciousKeyWarnings,
} from './service/config';
/** @internal */
export { groupOrUser } from './engine/administration/schemas';
/** @internal */
export { readPolicySettings } from './permissions/policy/settings';
/** @internal */
export { Environments } from './outbound/environments/Environments';
/** @internal */
export { findInvalidRules } from './outbound/environments/invalidRules';
/** @internal */
export { buildBoard } from './engine/queries/board';
/** @internal */
export { type Actor, type EventSender } from './engine/callers';
/** @internal */
export { changePipeline, readSnapshot } from './engine/changePipeline';
/** @internal */
export {
  type Engine,
  type EngineHooks,
  createEngine,
} from './engine/createEngine';
/** @internal */
export { type IntakeLimits } from './integrations/reportResolver/EventIntake';
/** @internal */
export { readHealth } from './engine/queries/health';
/** @internal */
export { type Registry, createRegistry } from './engine/registry';
/** @internal */
export { type RulesAccess } from './engine/administration/rules';
/** @internal */
export { LogSink } from './execution/logs/LogSink';
/** @internal */
export {
  StepWorker,
  type StepWorkerOptions,
} from './execution/worker/StepWorker';
/** @internal */
export { dueWork } from './queue/dueWork';
/** @internal */
export { InProcessQueue } from './queue/InProcessQueue';
/** @internal */
export {
  type SessionResult,
  type WorkHost,
  advance,
} from './execution/worker/advance';
/** @internal */
export { type Work, ofPromotion } from './engine/work/work';
/** @internal */
export { EnvironmentCache } from './outbound/environments/EnvironmentCache';
/** @internal */
export { Fleet } from './fleet/scope';
/** @internal */
export { commitStatusSource } from './integrations/forges/commitStatus';
/** @internal */
export { host as grantedHost } from './engine/administration/schemas/host';
/** @internal */
export { grantedCluster } from './outbound/clusters';
/** @internal */
export { createOutbounds } from './outbound';
/** @internal */
export { parseHttpUrl, parseRepositoryUrl } from './outbound/urls';
/** @internal */
export { createAuthorizer } from './permissions/Authorizer';
/** @internal */
export { registerPermissions } from './permissions/registerPermissions';
/** @internal */
export { Previewer } from './execution/preview/Previewer';
/** @internal */
export { createEventRouter } from './service/router/routes/events';
/** @internal */
export { OperationRunner } from './service/router/OperationRunner';
export { createRouter } from './service/router/router';
/** @internal */
export {
  type EventLimits,
  EventReceiver,
} from './integrations/events/EventReceiver';
/** @internal */
export { DesiredStateObserver } from './execution/desiredState/DesiredStateObserver';
/** @internal */
export {
  ReportResolver,
  type ReportResolverOptions,
} from './integrations/reportResolver/ReportResolver';
/** @internal */
export { type ConfiguredSender } from './integrations/events/Sender';
/** @internal */
export { configuredSenders } from './integrations/events/configuredSenders';
/** @internal */
export {
  builtInConditionSources,
  serviceConditionSources,
} from './execution/sources';
/** @internal */
export { httpConditionSource } from './execution/sources/http/http';
/** @internal */
export { builtInSteps } from './execution/steps';
/** @internal */
export { engineSteps } from './execution/steps/engineSteps';
/** @internal */
export { parseKey } from './execution/steps/files/keyPath';
/** @internal */
export { isFormat, readFormat } from './execution/steps/formats/formats';
/** @internal */
export { editJson } from './execution/steps/json-update/editJson';
/** @internal */
export { type StepServices } from './execution/steps/services';
/** @internal */
export { editYaml } from './execution/steps/yaml';
/** @internal */
export { upgradeStoredData } from './engine/upgrade/upgradeStoredData';
/** @internal */
export { Store } from './database/Store';
/** @internal */
export type {
  PipelineChanges,
  PipelineDocumentUpdate,
  StoredSnapshot,
  WakeRef,
  WorkRef,
} from './database/Store';
/** @internal */
export { changesBetween } from './database/snapshots/difference';
/** @internal */
export { migrate, migrationsDirectory } from './database/migrations/migrate';
/** @internal */
export {
  COUNTERS,
  GAUGES,
  HISTOGRAMS,
  type Metric,
} from './lib/telemetry/metrics';
/** @internal */
export { validateTemplate } from './catalog/templates/validation';
/** @internal */
export { readTemplates } from './catalog/templates/config';
/** @internal */
export { createTemplates } from './catalog/templates/createTemplates';
/** @internal */
export { createOutboxSender } from './integrations/outbox/createOutboxSender';
/** @internal */
export { Watcher } from './integrations/watcher/Watcher';
/** @internal */
export { runCheck } from './integrations/probes/checks';
/** @internal */
export { ReadinessChecker } from './service/readiness/ReadinessChecker';
export { DocumentValidator } from './service/validation/DocumentValidator';
/** @internal */
/** @internal */
export { projectDocument } from './fleet/scope/project';
/** @internal */
export { ChangeReader } from './integrations/changes/ChangeReader';
/** @internal */
export { withResult } from './integrations/probes/writeResult';
/** @internal */
export { isNews } from './integrations/reportResolver/observations';
/** @internal */
export { getStatusAction } from './service/actions/getStatus';
export { RestoreCatchUp } from './integrations/restore/RestoreCatchUp';
export type { EngineSnapshot } from './engine/administration/rules';
export type { PipelineAccess } from './engine/PipelineAccess';
export { TrainCoordinator } from './fleet/trains/TrainCoordinator';
