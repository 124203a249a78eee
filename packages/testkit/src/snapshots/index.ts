export {
  HOUR,
  MINUTE,
  NOW,
  aCondition,
  aPromotion,
  aRequest,
  aSnapshot,
  aStage,
  currentlyIn,
  minutesAgo,
  someFreight,
  verifiedIn,
} from './builders';
export {
  OTHER_PROMOTION,
  OWN_SYNC,
  RELEASE_COMMIT,
  type Sync,
  aCommit,
  afterSyncs,
} from './changes';
export { document, registry, stages, strategyRegistry } from './documents';
export { errorsOf } from './errorsOf';
export { UNHEALTHY, at, down, health, prod, run } from './facts';
export { propertyRuns } from './propertyRuns';
