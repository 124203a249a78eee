import {
  describeAnyDatabase,
  describeSqlite,
} from '@promotions/testkit/databases';
import { ADA, createTestApi } from '@promotions/testkit/api';
import { singleStagePipeline } from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';

describeAnyDatabase('environment routes', databases => {
  it('create, update and delete environments, and assign stages immediately', async () => {
    const { call, id, state } = await createTestApi(await databases.create());
    const environmentOf = async () => {
      const { body } = await call('get', `/pipelines/${id}/board`, ADA);
      return body.stages[0].environment;
    };
    expect(await environmentOf()).toBeUndefined();

    const production = {
      name: 'production',
      title: 'Production',
      owners: ['group:release'],
      owns: { targets: ['*'] },
    };
    const created = await call('post', '/environments', ADA).send(production);
    expect([created.status, created.body]).toMatchObject([
      201,
      { source: 'database', owners: ['group:default/release'] },
    ]);
    expect(await environmentOf()).toMatchObject({
      name: 'production',
      title: 'Production',
    });

    const path = `/environments/${created.body.id}`;
    state.configured.environments = [
      {
        ...created.body,
        id: 'config:dev',
        name: 'dev',
        source: 'configuration',
      },
    ];
    const taken = await call('put', path, ADA).send({ name: 'dev' });
    expect([taken.status, taken.body.error.message]).toEqual([
      409,
      'name: dev is already used in the configuration. Choose another name.',
    ]);
    const { body: all } = await call('get', '/environments', ADA);
    expect(all.items.map(({ name }: any) => name)).toEqual([
      'dev',
      'production',
    ]);
    expect((await call('delete', '/environments/config:dev', ADA)).status).toBe(
      409,
    );
    expect((await call('delete', path, ADA)).status).toBe(204);
    expect((await call('delete', path, ADA)).status).toBe(404);
    expect(await environmentOf()).toMatchObject({ name: 'dev' });
  });

  it('report validation errors', async () => {
    const { call } = await createTestApi(await databases.create());
    const { status, body } = await call('post', '/environments', ADA).send({
      name: 'production',
      owns: { repositories: [{ url: 'git.example.com' }], folders: [] },
    });
    expect(status).toBe(400);
    expect(body.error.message).toMatch(/owns\.repositories\[0\]\.url/);
    expect(body.error.message).toMatch(/folders/);
  });
});

describeSqlite(
  'a stage that joins an environment after the permission check',
  databases => {
    const inEnvironment = (environment?: string) =>
      singleStagePipeline({
        stage: {
          environment,
          gates: [{ name: 'release', approval: {} }],
          promotion: { steps: [{ uses: 'compose-output', with: {} }] },
        },
      });

    it('refuses the command', async () => {
      const api = await createTestApi(await databases.create(), {
        pipeline: inEnvironment(),
      });
      const { call, id, store, state } = api;
      await call('post', '/environments', ADA).send({ name: 'production' });
      const about = { stage: 'dev', freight: (await api.freight('1.0.0')).id };
      const expiresAt = new Date(state.now.getTime() + 60_000).toISOString();
      const commands = {
        promotions: { request: true },
        approvals: { gate: 'release', decision: 'approve' },
        overrides: { gates: ['release'], reason: 'Hotfix.', expiresAt },
        clearings: {},
      };
      const save = (environment?: string) =>
        store.savePipelineDocument(
          goodDocument({ pipeline: inEnvironment(environment) }),
          state.now,
        );
      const { readSnapshot } = store;
      for (const [route, body] of Object.entries(commands)) {
        await save();
        jest
          .spyOn(store, 'readSnapshot')
          .mockImplementationOnce(async (...args) => {
            await save('production');
            return readSnapshot.apply(store, args);
          });
        const response = await call(
          'post',
          `/pipelines/${id}/${route}`,
          ADA,
        ).send({ ...about, ...body });
        expect([route, response.status, response.body.error?.message]).toEqual([
          route,
          409,
          'The environment of dev has just changed. Try again.',
        ]);
      }
    });
  },
);
