export * from './blockers';
export * from './canaries';
export * from './failures';
export * from './healthFailures';
export * from './releases';
export * from './stageRecords';
