export * from './actors';
export * from './createTestEngine';
export * from './outbound';
export * from './pipelines';
export { boardStages } from './queries';
export { aFreeze, aPolicy } from './rules';
export * from './startStage';
export type { TestWorker, TestWorkerOptions } from './TestWorker';
export * from './until';

// Former names. Remove each when its last import is gone.
export { createTestEngine as setUp } from './createTestEngine';
export { approvalGate as asking, linearPipeline as line } from './pipelines';
