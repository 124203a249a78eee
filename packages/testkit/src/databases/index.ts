export { startPgBouncer } from './pgBouncer';
export { startPostgres } from './postgres';
export { runsOnPostgres } from './postgresScope';
export { createSqlite } from './sqlite';
export * from './testDatabases';
