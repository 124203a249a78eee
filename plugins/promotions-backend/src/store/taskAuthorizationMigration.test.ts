import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  CLUSTER,
  createTestEngine,
  singleStagePipeline,
} from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';
import { ConfigReader } from '@backstage/config';
import { readConfig } from '../config';
import { downTo } from './__testUtils__/migrations';
import { migrationsDirectory } from './migrate';

const { environments } = readConfig(
  new ConfigReader({
    promotions: {
      environments: [{ name: 'production', owns: { targets: ['eu'] } }],
    },
  }),
);

const announcing = (body: string) =>
  singleStagePipeline({
    stage: {
      targets: [{ name: 'eu' }],
      promotionTasks: [
        {
          uses: 'http',
          with: { url: 'https://example.com', method: 'POST', body },
        },
      ],
    },
  });

describeEachDatabase('the migration of task authorizations', databases => {
  it('lets the tasks of reported deployments write until they are edited', async () => {
    const setup = await createTestEngine(await databases.createEmpty(), {
      pipeline: announcing('as released'),
      environments: () => environments,
    });
    const { id, knex, store, engine, clock } = setup;
    await downTo(knex, '20261228000002_task_authorizations.js');
    await knex.migrate.latest({ directory: migrationsDirectory() });
    const taskAfter = async (revision: string) => {
      setup.advanceSeconds(1);
      await engine.acceptEvent(
        {
          ...{ id: revision, at: clock.now.toISOString(), pipeline: id },
          ...{ stage: 'dev', target: 'eu', revision, phase: 'Succeeded' },
        },
        CLUSTER,
      );
      await engine.reconcile(id);
      const [run] = (await store.listRuns(id, { limit: 1 })).items;
      expect(run.environment).toBe('production');
      return (await store.listTasks(run.id))[0];
    };

    expect(await taskAfter('1.0.0')).not.toHaveProperty('readOnly');
    await store.savePipelineDocument(
      goodDocument({ pipeline: announcing('edited') }),
      clock.now,
    );
    expect((await taskAfter('2.0.0')).readOnly).toMatch(/is read-only/);
  });
});
