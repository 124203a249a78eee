import { describeEachDatabase } from '@promotions/testkit/databases';
import { aPolicy, createTestEngine } from '@promotions/testkit/engine';
import { releaseActions } from '../../engine/__testUtils__/releaseActions';
import { downTo } from '../__testUtils__/migrations';
import { migrationsDirectory } from './migrate';

describeEachDatabase('the migration of rollbacks', databases => {
  it('marks what a policy had rolled back, unless it came back', async () => {
    const setup = await createTestEngine(await databases.createEmpty(), {
      policies: [aPolicy('safe', { autoRollback: true })],
    });
    const dev = releaseActions(setup);
    await dev.release('1.0.0', 'dev');
    for (const version of ['2.0.0', '3.0.0']) {
      await dev.request(version, 'dev');
      await setup.finish('dev');
      await dev.report(version, 'dev', 'Failed');
      await dev.wait(60);
      await dev.arrive('1.0.0', 'dev');
    }
    await dev.release('2.0.0', 'dev');

    await downTo(setup.knex, '20261226000010_outbox_quiet.js');
    await setup.knex.migrate.latest({ directory: migrationsDirectory() });

    expect((await dev.status('2.0.0')).rolledBackFrom).toBeUndefined();
    expect((await dev.status('3.0.0')).rolledBackFrom).toMatchObject({
      dev: { by: 'policy:safe' },
    });
  });
});
