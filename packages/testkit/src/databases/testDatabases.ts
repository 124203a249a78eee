import { Knex } from 'knex';
import { createPostgres, startPostgres } from './postgres';
import { createSqlite } from './sqlite';
import { DatabaseInstance, TestDatabase, TestDatabases } from './types';

export type { TestDatabase, TestDatabases };

type Tests = (databases: TestDatabases) => void;

const POSTGRES_START_TIMEOUT_MS = 120_000;

/**
 * Runs tests of SQL, locks or concurrency on SQLite, and in the integration
 * suite on PostgreSQL.
 *
 * @example
 * describeEachDatabase('freight', databases => {
 *   it('is stored', async () => {
 *     const { database } = await databases.create();
 *     const store = await Store.create({ database });
 *   });
 * });
 */
export function describeEachDatabase(name: string, tests: Tests): void {
  describeSqlite(name, tests);
  describePostgres(name, tests);
}

/**
 * Runs tests that need a database, but do not depend on its kind, on SQLite.
 * Only the release stage `postgres` repeats them on PostgreSQL.
 */
export function describeAnyDatabase(name: string, tests: Tests): void {
  describeSqlite(name, tests);
  if (process.env.PROMOTIONS_POSTGRES_TESTS === 'all') {
    // The stage selects these blocks by their title.
    describePostgres(`${name}, before a release`, tests);
  }
}

/** Runs the tests on SQLite only. */
export function describeSqlite(name: string, tests: Tests): void {
  describe(`${name} (SQLite)`, () => {
    defineTests(tests, 'better-sqlite3', createSqlite);
  });
}

/**
 * Runs the tests on PostgreSQL only, in the integration suite. A file without
 * other tests must be an `*.integration.test.ts`.
 */
export function describePostgres(name: string, tests: Tests): void {
  if (process.env.PROMOTIONS_TEST_SUITE !== 'integration') {
    return;
  }
  describe(`${name} (PostgreSQL)`, () => {
    beforeAll(startPostgres, POSTGRES_START_TIMEOUT_MS);
    defineTests(tests, 'pg', createPostgres);
  });
}

function defineTests(
  tests: Tests,
  client: TestDatabase['client'],
  createInstance: (migrated: boolean) => Promise<DatabaseInstance>,
): void {
  const instances: DatabaseInstance[] = [];
  const pools: Knex[] = [];
  const connect = (instance: DatabaseInstance): TestDatabase => {
    const knex = instance.connect();
    pools.push(knex);
    return {
      client,
      knex,
      database: { getClient: async () => knex, migrations: { skip: false } },
      replica: async () => connect(instance),
    };
  };
  const create = async (migrated: boolean) => {
    const instance = await createInstance(migrated);
    instances.push(instance);
    return connect(instance);
  };
  tests({
    client,
    create: () => create(true),
    createEmpty: () => create(false),
  });
  // Hooks run in order, so this one follows those of the tests. A backend that
  // stopped after its pool had closed would wait a minute for a connection.
  afterAll(async () => {
    await Promise.all(pools.splice(0).map(knex => knex.destroy()));
    for (const instance of instances.splice(0)) {
      await instance.drop?.();
    }
  });
}
