export { createSqlite } from './sqlite';
export * from './testDatabases';
