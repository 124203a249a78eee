export * from './health';
export * from './incidents';
export * from './rollback';
export { suggestRollback, unfinishedPromotions } from './suggestRollback';
export * from './wayBack';
