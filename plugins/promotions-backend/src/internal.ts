// Entry point for this repository's tests and benchmarks. It is removed when the
// package is packed, and `@internal` keeps each export out of the declarations.

/** @internal */
export { type ActionSources, registerActions } from './actions/registerActions';
/** @internal */
export { PipelineCatalog } from './catalog';
/** @internal */
export { CatalogPeople } from './catalog/people';
/** @internal */
export { PipelineIdentities } from './identity/PipelineIdentities';
/** @internal */
export { toStoredEntity } from './catalog/storedEntity';
/** @internal */
export { Comparer } from './changes/Comparer';
/** @internal */
export { readConfig } from './config';
/** @internal */
export { buildBoard } from './engine/board';
/** @internal */
export { type Actor, type EventSender } from './engine/callers';
/** @internal */
export { type PipelineAccess, readSnapshot } from './engine/changePipeline';
/** @internal */
export {
  type Engine,
  type EngineHooks,
  createEngine,
} from './engine/createEngine';
/** @internal */
export { type IntakeLimits } from './engine/events/EventIntake';
/** @internal */
export { readHealth } from './engine/health';
/** @internal */
export { type Registry, createRegistry } from './engine/registry';
/** @internal */
export { type RulesAccess } from './engine/rules';
/** @internal */
export { LogSink } from './engine/work/LogSink';
/** @internal */
export { StepWorker, type StepWorkerOptions } from './engine/work/StepWorker';
/** @internal */
export { dueWork } from './queue/dueWork';
/** @internal */
export { InProcessQueue } from './queue/InProcessQueue';
/** @internal */
export { type PassResult, type WorkHost, advance } from './engine/work/advance';
/** @internal */
export { type Work, ofPromotion } from './engine/work/work';
/** @internal */
export { KnownEnvironments } from './environments/KnownEnvironments';
/** @internal */
export { Fleet } from './fleet/scope';
/** @internal */
export { commitStatusSource } from './forges/commitStatus';
/** @internal */
export { createOutbounds } from './outbound';
/** @internal */
export { createAuthorizer } from './permissions/Authorizer';
/** @internal */
export { registerPermissions } from './permissions/registerPermissions';
/** @internal */
export { Previewer } from './preview/Previewer';
/** @internal */
export { createEventRouter } from './router/events/router';
/** @internal */
export { createRouter } from './router/router';
/** @internal */
export { type EventLimits, EventReceiver } from './senders/EventReceiver';
/** @internal */
export { createRevisionMatcher } from './watch/RevisionMatcher';
/** @internal */
export { type KnownSender } from './senders/Sender';
/** @internal */
export { configuredSenders } from './senders/configuredSenders';
/** @internal */
export { builtInConditionSources, serviceConditionSources } from './sources';
/** @internal */
export { httpConditionSource } from './sources/http/http';
/** @internal */
export { builtInSteps } from './steps';
/** @internal */
export { engineSteps } from './steps/engineSteps';
/** @internal */
export { parseKey } from './steps/files/keyPath';
/** @internal */
export { editJson } from './steps/json-update/editJson';
/** @internal */
export { type StepServices } from './steps/services';
/** @internal */
export { editYaml } from './steps/yaml-update/editYaml';
/** @internal */
export { DatabaseStore } from './store/DatabaseStore';
/** @internal */
export type {
  PipelineChanges,
  PipelineDocumentUpdate,
  Store,
  StoredSnapshot,
  WakeRef,
  WorkRef,
} from './store/Store';
/** @internal */
export { changesBetween } from './store/difference';
/** @internal */
export { migrate, migrationsDirectory } from './store/migrate';
/** @internal */
export { conditions } from './store/tables/conditions';
/** @internal */
export { COUNTERS, GAUGES, HISTOGRAMS, type Metric } from './telemetry/metrics';
/** @internal */
export { checkedTemplate } from './templates/checks';
/** @internal */
export { readTemplates } from './templates/config';
/** @internal */
export { createTemplates } from './templates/createTemplates';
/** @internal */
export { Watcher } from './watch/Watcher';
/** @internal */
export { askCheck } from './watch/checks';
