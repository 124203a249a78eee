export { startPgBouncer } from './pgBouncer';
export { createSqlite } from './sqlite';
export * from './testDatabases';
