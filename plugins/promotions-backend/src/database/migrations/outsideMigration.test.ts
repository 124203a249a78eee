import { describeEachDatabase } from '@promotions/testkit/databases';
import { freight } from '@promotions/testkit/fixtures';
import { Store } from '../Store';
import { migrationsDirectory } from './migrate';
import { downTo, insertRows } from '../__testUtils__/migrations';

const OUTSIDE = '20261218060000_outside.js';

describeEachDatabase('the external revisions migration', databases => {
  it('backfills earlier pushes and re-evaluates unmatched reports', async () => {
    const { database, knex } = await databases.createEmpty();
    const config = { directory: migrationsDirectory() };
    await knex.migrate.up(config);
    await insertRows(knex);
    await knex.migrate.latest(config);
    await downTo(knex, OUTSIDE);
    const commit = 'c'.repeat(40);
    await knex('promotion_steps').update({
      uses: 'git-push',
      state: 'Succeeded',
      output: JSON.stringify({ commit, branch: 'main', pushed: true }),
    });
    await knex('target_states').delete();
    await knex('target_states').insert({
      pipeline_id: 'L1',
      stage: 'dev',
      target: 'dev',
      revision: commit,
      phase: 'Succeeded',
      drift: true,
      at: 1,
      received_at: 1,
    });
    await knex('pipelines').update({ wake_at: null });
    await knex.migrate.latest(config);

    const store = await Store.create({ database });
    expect(await store.readSnapshot('L1')).toMatchObject({
      left: [
        {
          promotionId: 'P1',
          stage: 'dev',
          freight: freight(1).id,
          revision: commit,
          branch: 'main',
        },
      ],
      targets: [{ revision: commit, drift: false }],
    });
    expect(await store.duePipelines(new Date(), 10)).toEqual(['L1']);

    await downTo(knex, OUTSIDE);
    const [{ drift }] = await knex('target_states').select('drift');
    expect(Boolean(drift)).toBe(true);
  });
});
