import { describePostgres } from '@promotions/testkit/databases';
import { storeWithPipeline } from '@promotions/testkit/fixtures';

/*
 * Behind a pooler, the next transaction may get a different server connection.
 * `deallocate all` simulates that.
 */
describePostgres('prepared statements', databases => {
  it('fall back to plain queries if the connection loses them', async () => {
    const { store, id, database } = await storeWithPipeline(databases);
    const names = new Set<string | undefined>();
    database.knex.on('query', ({ sql, options }) => {
      if (sql.includes('to_json')) {
        names.add(options?.name);
      }
    });
    const read = async () => {
      names.clear();
      return store.readSnapshot(id);
    };
    const before = await read();
    expect(before).toMatchObject({ pipelineId: id });
    expect(names).not.toContain(undefined);
    await database.knex.raw('deallocate all');

    expect(await read()).toEqual(before);
    expect(await read()).toEqual(before);
    expect([...names]).toEqual([undefined]);
  });
});
