export * from './accept';
export * from './changes';
export * from './impossible';
export type { HistoryQuestion } from './resolveRevision';
export { hasArrived } from './arrived';
export { driftOf, reportAbout, runningOn } from './reports';
