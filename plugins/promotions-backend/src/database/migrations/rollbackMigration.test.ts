import { describeEachDatabase } from '@promotions/testkit/databases';
import { aPolicy, createTestEngine } from '@promotions/testkit/engine';
import { releaseActions } from '../../engine/__testUtils__/releaseActions';
import { downTo } from '../__testUtils__/migrations';
import { migrationsDirectory } from './migrate';

describeEachDatabase('the rollbacks migration', databases => {
  it('marks freight that a policy rolled back, unless it was promoted again', async () => {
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
