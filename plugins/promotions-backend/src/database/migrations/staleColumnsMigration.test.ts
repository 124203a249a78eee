import { describeEachDatabase } from '@promotions/testkit/databases';
import { migrationsDirectory } from './migrate';
import { downTo, insertRows } from '../__testUtils__/migrations';

describeEachDatabase('the migration of stale columns', databases => {
  it('clears only the columns that no longer apply, and adds the revisions of pushes', async () => {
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
    const push = {
      uses: 'git-push',
      output: { commit: 'c1', branch: 'main', pushed: true },
    };
    const left = [{ revision: 'c1', branch: 'main' }];
    await knex('archive').insert({
      id: 'A1',
      pipeline_id: 'L1',
      kind: 'promotion',
      at: 1,
      record: JSON.stringify({ steps: [push] }),
    });

    await knex.migrate.latest(config);

    expect(JSON.parse((await knex('archive').first()).record)).toEqual({
      steps: [{ ...push, left }],
    });
    expect(await knex('promotions').distinct().pluck('request')).toEqual([
      null,
    ]);
    const { down_since, unhealthy_since } = await knex('conditions').first();
    expect([Number(down_since), unhealthy_since]).toEqual([2, null]);
  });
});
