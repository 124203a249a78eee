export { EFFECTS } from './lib/documents';
export { extractRelease } from './lib/extractRelease';
export { checkIdle } from './lib/idle';
export { checkOutcome } from './lib/invariants';
export { type Journey, runJourney } from './lib/journey';
export type { Replica } from './lib/Replica';
export { Report } from './lib/Report';
export { TestCluster } from './lib/TestCluster';
export { sleep, until } from './lib/until';
