import { describeEachDatabase } from '@promotions/testkit/databases';
import { ADA, ALLOW, createTestApi, DENY } from '@promotions/testkit/api';
import { component } from '../../../catalog/__testUtils__/catalogFixture';
import {
  service,
  user,
} from '../../../catalog/templates/__testUtils__/service';

describeEachDatabase('template routes', databases => {
  async function setUp() {
    const api = await createTestApi(await databases.create(), {
      pipeline: null,
      entities: [
        user('shop'),
        user('tiny', { replicas: 1 }),
        component('plain', {}),
      ],
    });
    const publish = (document: string) =>
      api.call('post', '/templates').send({ document });
    await publish(service(1)).expect(201);
    await publish(service(2)).expect(201);
    const wave = () => api.templates.pipelines.syncAll();
    await wave();
    return {
      api,
      publish,
      wave,
      summary: async () => (await api.call('get', '/templates')).body.items[0],
      preview: async (body: object) =>
        (await api.call('post', '/templates/service/preview').send(body)).body,
      rollOut: (body: object) =>
        api.call('put', '/templates/service/rollout').send(body),
      pipelines: async () =>
        (await api.store.listPipelines({ limit: 9 })).items,
    };
  }

  it('reject changes to a published version, and invalid rollouts', async () => {
    const { publish, rollOut } = await setUp();

    expect((await publish(service(1))).status).toBe(200);
    await publish(service(2, '- { name: more }')).expect(409, /version to 3/);
    await publish(service(3, '- { name: dev }')).expect(400, /Line 10/);
    await rollOut({ version: 3 }).expect(400, /Available versions: 1, 2/);
    await rollOut({ version: 1, assign: { 'spec.x': 1 } }).expect(
      400,
      /cannot select by spec.x/,
    );
    await rollOut({ version: 1, assign: null }).expect(400);
  });

  it('render the targets and stages that parameters select', async () => {
    const api = await createTestApi(await databases.create(), {
      pipeline: null,
      entities: [user('shop', { regions: ['eu', 'us'] })],
    });
    const document = `apiVersion: promotions/v1alpha1
kind: PipelineTemplate
metadata: { name: service, version: "1" }
spec:
  parameters:
    regions: { type: array }
    replicas: { type: integer, minimum: "1", default: 1 }
  stages:
    - { name: dev, targets: [dev] }
    - { name: canary, if: parameters.replicas > 1, targets: [canary] }
    - name: prod
      targets: \${{ parameters.regions }}
`;
    await api.call('post', '/templates').send({ document }).expect(201);
    await api.templates.pipelines.syncAll();
    const [{ id }] = (await api.store.listPipelines({ limit: 1 })).items;

    const { body } = await api.call('get', `/pipelines/${id}/board`);
    expect(body.stages).toMatchObject([
      { name: 'dev' },
      {
        name: 'prod',
        requests: [{ sources: { stages: ['dev'] } }],
        targets: [{ name: 'eu' }, { name: 'us' }],
      },
    ]);
  });

  it('preview changed and broken components without changing anything', async () => {
    const { preview, pipelines, rollOut, wave } = await setUp();
    const before = await pipelines();

    const { counts, effects } = await preview({ version: 2, assign: {} });

    expect(counts).toEqual({
      changed: 1,
      broken: 1,
      added: 1,
      removed: 0,
      unchanged: 0,
    });
    expect(effects).toContainEqual({
      entityRef: 'component:default/shop',
      outcome: 'changed',
      from: 'service@1',
      to: 'service@2',
      errors: [],
      differences: [
        { path: 'spec.stages.prod.gates[0].wait', before: '1m', after: '2m' },
      ],
    });
    expect(await pipelines()).toEqual(before);
    await rollOut({ version: 1, assign: {} });
    await wave();
    expect((await preview({ version: 1 })).counts).toMatchObject({
      removed: 1,
      unchanged: 2,
    });
  });

  it('report progress, keep broken components on their last good version, and roll back', async () => {
    const { api, rollOut, summary, wave, pipelines } = await setUp();
    const [, tiny] = await pipelines();
    const good = await api.store.getPipelineDocument(tiny.id);

    await rollOut({ version: 2 }).expect(202);
    await rollOut({ version: 2 }).expect(202);
    expect(await summary()).toMatchObject({
      rollingOut: true,
      pending: 2,
      changedBy: ADA,
    });
    await wave();
    expect(await summary()).toMatchObject({
      rollingOut: false,
      versions: [{ components: 1 }, { components: 1 }],
      failures: [
        { entityRef: tiny.entityRef, from: 'service@1', errors: [{ line: 6 }] },
      ],
    });
    expect(await api.store.getPipelineDocument(tiny.id)).toEqual(good);
    expect((await pipelines())[1].document.ref).toBe('template:service@1');

    await rollOut((await summary()).previous);
    await wave();
    expect(await summary()).toMatchObject({
      broken: 0,
      versions: [{ components: 2 }, { components: 0 }],
    });
  });

  it('assign a stage to the environment that owns its substituted target', async () => {
    const { api, pipelines } = await setUp();
    await api
      .call('post', '/environments')
      .send({ name: 'production', owns: { targets: ['shop'] } })
      .expect(201);

    const boards = await Promise.all(
      (await pipelines()).map(({ id }) =>
        api.call('get', `/pipelines/${id}/board`),
      ),
    );

    expect(boards.map(({ body }) => body.stages[0].environment?.name)).toEqual([
      'production',
      undefined,
    ]);
  });

  it('deny access under a permission policy that predates templates', async () => {
    const { api, publish, rollOut } = await setUp();
    api.state.policy = ({ name }) =>
      name === 'promotions.policy.manage' ? DENY : ALLOW;

    const answers = [
      await publish(service(3)),
      await rollOut({ version: 2, assign: {} }),
      await api.call('get', '/templates'),
    ];

    expect(answers.map(({ status }) => status)).toEqual([403, 403, 403]);
  });

  it('do not reveal hidden components and stages', async () => {
    const { api, summary, preview } = await setUp();
    api.state.hidden.set(ADA, 'component:default/tiny');
    api.state.policy = ({ name }) =>
      name === 'promotions.stage.read' ? DENY : ALLOW;

    expect(await summary()).toMatchObject({ components: 1 });
    expect(await preview({ version: 2 })).toMatchObject({
      counts: { changed: 1, broken: 0 },
      effects: [{ differences: [] }],
    });
  });
});
