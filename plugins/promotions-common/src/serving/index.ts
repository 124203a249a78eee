export { isFirstSighting, isUnsynced } from './agreement';
export * from './describe';
export * from './git';
export * from './held';
export { type ImageComparer, listImageComparers } from './images';
export {
  listFailingEdits,
  listReportedCanaries,
  listUnsettledImages,
} from './observations';
export { areNewPodsFailing, isRolling, summarizeNewest } from './pods';
export * from './checkedFreight';
export * from './readServing';
export * from './reports';
export * from './stuckWorkloads';
export * from './versionFacts';
export { isEndedCheck } from './endedChecks';
