export { startPgBouncer } from './pgBouncer';
export { startPostgres } from './postgres';
export { createSqlite } from './sqlite';
export * from './testDatabases';
