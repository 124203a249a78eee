export * from './rollback';
export { findUnfinished, suggestRollback } from './suggestRollback';
export * from './wayBack';
export * from './sideEffects';
