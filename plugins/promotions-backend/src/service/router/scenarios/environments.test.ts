import { describeEachDatabase } from '@promotions/testkit/databases';
import { ADA, createTestApi } from '@promotions/testkit/api';

describeEachDatabase('environment routes', databases => {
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
