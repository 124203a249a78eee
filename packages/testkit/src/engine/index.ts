export * from './actors';
export * from './createTestEngine';
export * from './outbound';
export * from './pipelines';
export { boardStages } from './queries';
export { aFreeze, aPolicy } from './rules';
export * from './startStage';
export type { TestWorker, TestWorkerOptions } from './TestWorker';
export * from './until';
