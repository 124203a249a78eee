export * from './blockers';
export * from './healthFailures';
export * from './releases';
export * from './stageRecords';
