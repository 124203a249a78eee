export { EFFECTS } from './lib/documents';
export { extractRelease } from './lib/extractRelease';
export { checkIdle } from './lib/idle';
export { checkOutcome } from './lib/invariants';
export {
  finishJourney,
  type Journey,
  reportDeployment,
  startJourney,
  waitForPromotion,
} from './lib/journey';
export type { Replica } from './lib/Replica';
export { Report } from './lib/Report';
export { TestCluster } from './lib/TestCluster';
export { sleep, until } from './lib/until';
