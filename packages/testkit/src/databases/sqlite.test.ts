import { Knex } from 'knex';
import { createTestEngine } from '../engine';
import { createSqlite } from './sqlite';

/** Returns the connection and the initial rows of a database, after using it. */
async function withDatabase(use?: (knex: Knex) => Promise<unknown>) {
  const knex = (await createSqlite(true)).connect();
  try {
    const connection: object = await knex.client.acquireConnection();
    await knex.client.releaseConnection(connection);
    const tables: string[] = await knex('sqlite_master')
      .where({ type: 'table' })
      .pluck('name');
    const rows = await Promise.all(tables.map(name => knex(name)));
    await use?.(knex);
    return { connection, rows };
  } finally {
    await knex.destroy();
  }
}

describe('a migrated SQLite database', () => {
  it('is reused without the changes of the previous test', async () => {
    const first = await withDatabase(async knex => {
      await createTestEngine({
        knex,
        database: { getClient: async () => knex },
      });
      await knex('knex_migrations').insert({ name: 'later.js' });
    });
    const second = await withDatabase();
    expect(second.connection).toBe(first.connection);
    expect(second.rows).toEqual(first.rows);
  });

  it.each(['drop table outbox', 'pragma foreign_keys = off', 'begin'])(
    'is not reused after "%s"',
    async sql => {
      const first = await withDatabase(knex => knex.raw(sql));
      const second = await withDatabase();
      expect(second.connection).not.toBe(first.connection);
    },
  );

  it('enforces foreign keys', async () => {
    await withDatabase(async knex =>
      expect(await knex.raw('pragma foreign_keys')).toEqual([
        { foreign_keys: 1 },
      ]),
    );
  });
});
