import { upgradeStoredData } from '../../engine/upgrade/upgradeStoredData';
import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  CLUSTER,
  createTestEngine,
  singleStagePipeline,
} from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';
import { ConfigReader } from '@backstage/config';
import { readConfig } from '../../service/config';
import { downTo } from '../__testUtils__/migrations';
import { migrationsDirectory } from './migrate';

const { environments } = readConfig(
  new ConfigReader({
    promotions: {
      environments: [{ name: 'production', owns: { targets: ['eu'] } }],
    },
  }),
);

const announcing = (body: string, target = 'eu') =>
  singleStagePipeline({
    stage: {
      targets: [{ name: target }],
      promotionTasks: [
        {
          uses: 'http',
          with: { url: 'https://example.com', method: 'POST', body },
        },
      ],
    },
  });

describeEachDatabase('the task authorizations migration', databases => {
  async function upgrade(pipeline: ReturnType<typeof announcing>) {
    const setup = await createTestEngine(await databases.createEmpty(), {
      pipeline,
      environments: () => environments,
    });
    const { id, knex, store, engine, clock } = setup;
    await downTo(knex, '20261228000002_task_authorizations.js');
    await knex.migrate.latest({ directory: migrationsDirectory() });
    await upgradeStoredData(setup.access);
    expect(await knex('task_authorizations').whereNull('environment')).toEqual(
      [],
    );
    return {
      edit: (changes: Parameters<typeof goodDocument>[0]) =>
        store.savePipelineDocument(goodDocument(changes), clock.now),
      async taskAfter(revision: string) {
        setup.advanceSeconds(1);
        await setup.reports.accept(
          {
            id: revision,
            at: clock.now.toISOString(),
            pipeline: id,
            stage: 'dev',
            target: 'eu',
            revision,
            phase: 'Succeeded',
          },
          CLUSTER,
        );
        await engine.reconcile(id);
        const [run] = (await store.listRuns(id, { limit: 1 })).items;
        expect(run.environment).toBe('production');
        return (await store.listTasks(run.id))[0];
      },
    };
  }

  it('lets the tasks of reported deployments write until they are edited', async () => {
    const { edit, taskAfter } = await upgrade(announcing('as released'));

    expect(await taskAfter('1.0.0')).not.toHaveProperty('readOnly');
    await edit({ pipeline: announcing('edited') });
    expect((await taskAfter('2.0.0')).readOnly).toMatch(/is read-only/);
  });

  it('covers only the values that the tasks read at the upgrade', async () => {
    const pipeline = announcing('${{ entity.metadata.title }}');
    const { edit, taskAfter } = await upgrade(pipeline);

    expect(await taskAfter('1.0.0')).not.toHaveProperty('readOnly');
    await edit({ pipeline, entity: { metadata: { title: 'edited' } } });
    expect((await taskAfter('2.0.0')).readOnly).toMatch(/title` has changed/);
  });

  it('does not cover an environment that the stage joins later', async () => {
    const { edit, taskAfter } = await upgrade(announcing('same', 'test'));

    await edit({ pipeline: announcing('same') });
    expect((await taskAfter('1.0.0')).readOnly).toMatch(/is read-only/);
  });
});
