import { createMockDirectory } from '@backstage/backend-test-utils';
import knexFactory from 'knex';
import { describeSqlite } from '@promotions/testkit/databases';
import { storeWithPipeline, when } from '@promotions/testkit/fixtures';
import { Store } from './Store';

describeSqlite('Store', databases => {
  it('yields to the event loop between queries', async () => {
    const { store, id } = await storeWithPipeline(databases);
    let ticks = 0;
    let done = false;
    const count = () => {
      ticks += 1;
      if (!done) {
        setImmediate(count);
      }
    };
    setImmediate(count);
    for (let n = 0; n < 20; n++) {
      await store.readSnapshot(id);
      await store.duePipelines(when(1), 10);
      await store.wakePipelines(when(1), [id]);
    }
    done = true;
    expect(ticks).toBeGreaterThan(20);
  });
});

describe('an SQLite file', () => {
  const directory = createMockDirectory();

  it('uses the write-ahead log with full synchronization', async () => {
    const knex = knexFactory({
      client: 'better-sqlite3',
      connection: { filename: directory.resolve('promotions.sqlite') },
      useNullAsDefault: true,
    });
    try {
      await Store.create({ database: { getClient: async () => knex } });
      expect(await knex.raw('pragma journal_mode')).toEqual([
        { journal_mode: 'wal' },
      ]);
      expect(await knex.raw('pragma synchronous')).toEqual([
        { synchronous: 2 },
      ]);
    } finally {
      await knex.destroy();
    }
  });
});
