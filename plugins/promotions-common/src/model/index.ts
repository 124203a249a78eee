export * from './accessProblem';
export * from './administration';
export * from './change';
export * from './clearance';
export * from './condition';
export * from './decision';
export * from './desiredState';
export * from './environment';
export * from './event';
export * from './incomingDeployment';
export type { Fields, Schema } from './fields';
export * from './finding';
export * from './findingActions';
export * from './findingKinds';
export {
  type CauseKind,
  type ExplanationStatus,
  type NotificationKind,
  type ProblemEnd,
  type RootCauseKind,
  type StageTone,
  TONES,
} from './findingTraits';
export * from './landing';
export * from './freight';
export * from './gates';
export * from './originNote';
export * from './pipeline';
export type { MergeBlocker } from './problem';
export * from './promotion';
export * from './release';
export * from './request';
export * from './retry';
export * from './rollback';
export * from './serving';
export * from './snapshot';
export * from './stage';
export * from './timeline';
export * from './timelineData';
export * from './stepResults';
export * from './measurements';
export * from './documentError';
export * from './stageRole';
export * from './stageStatus';
export * from './appended';
export * from './failure';
export * from './templates';
export * from './actors';
