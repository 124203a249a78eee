/**
 * Rules, types and client of Promotions for Backstage.
 *
 * @packageDocumentation
 */
export * from './administration';
export * from './api';
export * from './client';
export type * from './model';
export { isControlFlow } from './model';
export * from './permissions';
export * from './pipelineRef';
export {
  acceptDeployment,
  deploymentChanges,
  type DeploymentOutcome,
  driftOf,
  type HistoryQuestion,
  impossibleDeployment,
  reportAbout,
  type ReportedPlaces,
} from './deployments';
export * from './lifecycle';
export * from './plan';
export {
  type Appended,
  emptyFreightStatus,
  type EndedStay,
  type Entry,
  expiredCondition,
  type NewPromotion,
  type NewTask,
  type NewTransition,
  type PromotionUpdate,
  type SettledEvent,
  type TaskUpdate,
  type Verified,
} from './state';
export {
  artifactRevisions,
  artifactVersion,
  compareFreight,
  defaultArtifactName,
  freeAlias,
  freightVersion,
  freightCreatedEntry,
  freightId,
  freightMatchesRevision,
  generateAlias,
  type OrderedFreight,
  revisionNames,
} from './freight';
export * from './environments/fleetEnvironment';
export * from './status/statuses';
export * from './time';
export * from './availability';
export * from './conditions';
export * from './decision';
export * from './candidate';
export * from './expression';
export {
  abortedBy,
  type AttemptResult,
  decideStart,
  endAttempt,
  endStep,
  hasEnded,
  isPassedOver,
  isTimedOut,
  nextStep,
  type PromotionFacts,
  promotionPhase,
  promotionVariables,
  retryDelay,
  startAttempt,
  type StartDecision,
  stepLimits,
  type StepLimits,
  stepOutputs,
  stepSecrets,
  stepVariables,
  type StepWork,
  type TimedStep,
  timeOut,
  timesOutAt,
  whyAbandoned,
} from './steps';
export * from './document';
export {
  type RepositoryLinks,
  repositoryLinks,
  repositoryName,
} from './forges';
export * from './support/csv';
export { instantName, personName } from './support/sentences';
export * from './windows';
