import { describeEachDatabase } from '@promotions/testkit/databases';
import { migrationsDirectory } from './migrate';
import { downTo, insertRows } from '../__testUtils__/migrations';

describeEachDatabase('the migration of stale columns', databases => {
  it('clears only the columns that no longer apply', async () => {
    const { knex } = await databases.createEmpty();
    const config = { directory: migrationsDirectory() };
    await knex.migrate.up(config);
    await insertRows(knex);
    await knex.migrate.latest(config);
    await downTo(knex, '20270117000050_stale_columns.js');
    await knex('promotions').update({ phase: 'Running', request: '{}' });
    await knex('conditions').update({
      status: 'False',
      down_since: 2,
      unhealthy_since: 1,
    });

    await knex.migrate.latest(config);

    expect(await knex('promotions').distinct().pluck('request')).toEqual([
      null,
    ]);
    const { down_since, unhealthy_since } = await knex('conditions').first();
    expect([Number(down_since), unhealthy_since]).toEqual([2, null]);
  });
});
