import createKnex, { Knex } from 'knex';
import { manyRows } from './manyRows';
import { cacheSqliteStatements } from './sqliteStatements';

describe('cacheSqliteStatements', () => {
  let knex: Knex;

  beforeEach(async () => {
    knex = createKnex({
      client: 'better-sqlite3',
      connection: { filename: ':memory:' },
      useNullAsDefault: true,
    });
    await cacheSqliteStatements(knex);
    await knex.raw('create table numbers (n integer)');
    await knex('numbers').insert([{ n: 1 }, { n: 2 }]);
  });

  afterEach(() => knex.destroy());

  it('compiles a query once, and a pragma every time', async () => {
    const connection = await knex.client.acquireConnection();
    await knex.client.releaseConnection(connection);
    const isReused = (sql: string) =>
      new Set([connection.prepare(sql), connection.prepare(sql)]).size === 1;

    expect(isReused('select n from numbers')).toBe(true);
    expect(isReused('pragma foreign_keys = on')).toBe(false);
  });

  it('hides limits and pipeline IDs from the planner, but no other values', async () => {
    await knex.raw('alter table numbers add column pipeline_id text');
    const connection = await knex.client.acquireConnection();
    await knex.client.releaseConnection(connection);
    const query = knex('numbers').where({ pipeline_id: 'p', n: 1 }).limit(1);

    expect(connection.prepare(query.toSQL().sql).source).toBe(
      'select * from `numbers` where `pipeline_id` = +? and `n` = ? limit +?',
    );
  });

  it('runs one query concurrently with different bindings', async () => {
    const rows = await knex.transaction(tx =>
      Promise.all(
        [1, 2].map(n => manyRows(tx, tx('numbers').where({ n }).toSQL())),
      ),
    );

    expect(rows).toEqual([[{ n: 1 }], [{ n: 2 }]]);
  });

  it('returns a column that was added after the query was compiled', async () => {
    const first = () => knex('numbers').where({ n: 1 });
    await first();

    await knex.raw("alter table numbers add column name text default 'one'");

    expect(await first()).toEqual([{ n: 1, name: 'one' }]);
  });
});
