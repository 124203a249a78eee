import { DatabaseService } from '@backstage/backend-plugin-api';
import { Knex } from 'knex';

/** An isolated database for one test. */
export interface TestDatabase {
  client: 'better-sqlite3' | 'pg';
  knex: Knex;
  /** The service that a plugin receives. */
  database: DatabaseService;
  /** Opens a second connection pool, like another backend replica. PostgreSQL only. */
  replica(): Promise<TestDatabase>;
}

/** Creates databases, which are removed when the `describe` block ends. */
export interface TestDatabases {
  client: TestDatabase['client'];
  /** Creates a database that has all migrations applied and no rows. */
  create(): Promise<TestDatabase>;
  /** Creates a database without tables, for tests of migrations. */
  createEmpty(): Promise<TestDatabase>;
}

/** A new database of one kind. */
export interface DatabaseInstance {
  /** Opens a connection pool. */
  connect(): Knex;
  /** Removes the database, once its pools are closed. */
  drop?(): Promise<void>;
}
