export * from './classifyRequest';
export * from './rollback';
export { findUnfinished } from './findWayBack';
export { suggestRollback } from './suggestRollback';
export * from './wayBack';
export * from './sideEffects';
