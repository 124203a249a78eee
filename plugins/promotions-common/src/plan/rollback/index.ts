export { incidentsOf } from './incidents';
export { graceInstants, holdAfterRollback, planRollback } from './rollback';
export * from './suggestRollback';
