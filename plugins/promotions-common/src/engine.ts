/**
 * Everything that the Promotions packages share, including the public API.
 * This entry point can change in any version. Other packages should import
 * from the package root.
 *
 * @packageDocumentation
 */
export * from './api';
export * from './document';
export * from './document/templates';
export * from './document/validation';
export * from './execution/lifecycle';
export * from './execution/releases';
export * from './execution/steps';
export * from './execution/steps/missingDigests';
export * from './expression';
export * from './findings';
export * from './lib/backoff';
export * from './lib/budget';
export * from './lib/commitHash';
export * from './lib/csv';
export * from './lib/describeMissingTls';
export * from './lib/exactJson';
export * from './lib/forges';
export * from './lib/glob';
export * from './lib/isRecord';
export * from './lib/keyPath';
export * from './lib/memoize';
export * from './lib/packageCopies';
export * from './lib/pathSegments';
export * from './lib/pause';
export * from './lib/replaceNames';
export * from './lib/sentences';
export * from './lib/suggest';
export * from './lib/time';
export type * from './model';
export {
  approvalIncidentKey,
  describeExternal,
  ENGINE_ACTOR,
  isControlFlow,
  STAGE_STATUSES,
  takesPromotions,
  withDescribingSteps,
} from './model';
export { isManualHold, permissionToLift } from './model/actors';
export {
  DEFAULT_ROLLBACK_TRIGGERS,
  ROLLBACK_TRIGGERS,
} from './model/administration';
export * from './model/annotations';
export * from './model/canary';
export { MAX_APPLIED_CHANGES } from './model/change';
export { conditionFields } from './model/condition';
export * from './model/conditionAt';
export * from './model/conditionTypes';
export * from './model/entityFilter';
export * from './model/expectedWait';
export * from './model/findingActions';
export * from './model/findingKinds';
export { NOTIFICATION_KINDS, TONES } from './model/findingTraits';
export { rolloutState } from './model/landing';
export { isLiveRequest } from './model/request';
export { AGREEMENTS, DEPLOYMENT_PAUSED } from './model/serving';
export { targetHealth } from './model/targetHealth';
export * from './pass';
export * from './pass/deployments';
export * from './pass/retry';
export * from './pass/state';
export * from './rules/administration';
export * from './rules/availability';
export * from './rules/baseline';
export * from './rules/retraction';
export * from './rules/candidate';
export * from './rules/conditions';
export * from './rules/decision';
export { snapshotIndex } from './rules/lookup/SnapshotIndex';
export * from './rules/desired';
export * from './rules/excludedTags';
export * from './rules/finalStages';
export { isRejection } from './rules/gates/approval/obstacle';
export { isAccessProblem } from './rules/gates/access';
export * from './rules/gates/freeze';
export * from './rules/gates/window';
export * from './rules/isMuted';
export * from './rules/objections';
export * from './rules/releasePlan';
export * from './rules/rollbackMarks';
export * from './serving';
export * from './versions';
export * from './versions/tags';
export * from './views/delivery';
export * from './views/status/awaitedStages';
export {
  adviceOf,
  findAbortForRollback,
  findingsOf,
  whyNameVersion,
} from './views/status/boardFindings';
export * from './views/status/departures';
export * from './views/status/explainStage';
export * from './views/status/findLikelyFailure';
export * from './views/status/matrixStates';
export * from './views/status/namedFacts';
export {
  awaitsFirstPromotion,
  READINESS_TITLES,
} from './views/status/readiness';
export * from './views/status/rootCauses';
export * from './windows';
export * from './versions/isUnlisted';
export { entityPredicate } from './document/validation/entityPredicate';
export { isOpen } from './model/decision';
