import { Board } from '@promotions/backstage-plugin-promotions-common';
import { createTestApi } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { linearPipeline } from '@promotions/testkit/engine';

const artifacts = (version: string) => [
  { kind: 'generic', name: 'app', version },
];

describeAnyDatabase('a mistyped version', databases => {
  async function setUp(pipeline = linearPipeline()) {
    const api = await createTestApi(await databases.create(), {
      pipeline,
    });
    const post = (path: string, body: object) => {
      api.pass(1000);
      return api.call('post', `/pipelines/${api.id}/${path}`).send(body);
    };
    const board = async (): Promise<Board> =>
      (await api.call('get', `/pipelines/${api.id}/board`).expect(200)).body;
    const create = (version: string) =>
      post('freight', { artifacts: artifacts(version) });
    const versions = async () =>
      (await board()).freight.map(
        it => (it.artifacts[0] as { version: string }).version,
      );
    await api
      .call('post', '/policies')
      .send({ name: 'auto', stages: ['dev'], autoPromotion: true })
      .expect(201);
    for (const version of ['3.1.1', '31.2.0']) {
      await create(version).expect(201);
      await api.finish(api.id, 'dev');
    }
    return { api, post, board, create, versions };
  }

  it('gets a warning before it is created', async () => {
    const { post, versions } = await setUp();
    const check = async (version: string) =>
      (await post('freight-checks', { artifacts: artifacts(version) })).body
        .warnings;

    expect(await check('31.3.0')).toEqual([]);
    expect(await check('31.20.0')).toEqual([
      expect.stringContaining('This skips numbers after 31.2.0'),
    ]);
    expect(await versions()).toEqual(['31.2.0', '3.1.1']);
  });

  it('is reported with the version that it holds back', async () => {
    const { board, create } = await setUp();
    const findingOf = async () =>
      (await board()).stages[0].findings!.find(it => it.kind === 'heldBack');
    expect(await findingOf()).toBeUndefined();

    await create('3.1.2');

    expect(await findingOf()).toMatchObject({
      needs: 'owners',
      summary: expect.stringMatching(/^31.2.0 blocks .* 3.1.2 was built later/),
      actions: [{ kind: 'retract' }],
    });
  });

  it('is not reported for a version that was built before it', async () => {
    const { board, post } = await setUp();
    const [artifact] = artifacts('3.0.9');
    await post('freight', {
      artifacts: [{ ...artifact, createdAt: '2020-01-01T00:00:00Z' }],
    }).expect(201);

    const { findings } = (await board()).stages[0];
    expect(findings!.map(({ kind }) => kind)).not.toContain('heldBack');
  });

  it('lets the policy promote lower numbers once it is retracted', async () => {
    const { api, post, board, create, versions } = await setUp();
    const { body: held } = await create('3.1.2');

    await post('retractions', { freight: '31.2.0', reason: 'A typo.' }).expect(
      204,
    );

    const [dev] = (await board()).stages;
    expect(dev.promotion).toMatchObject({
      freight: [held.id],
      trigger: 'policy',
    });
    expect(dev.promotion).not.toHaveProperty('rollback');
    expect(dev.findings!.map(it => it.kind)).not.toContain('heldBack');
    await api.finish(api.id, 'dev');
    const { body: later } = await create('3.1.3');
    expect((await board()).stages[0].suggestion?.freight).toBe(later.id);
    expect(await versions()).toEqual(['3.1.3', '3.1.2', '3.1.1', '31.2.0']);
  });

  it('regains its place when it is created again', async () => {
    const { post, board, create, versions } = await setUp();
    await post('retractions', { freight: '31.2.0' }).expect(204);

    await create('31.2.0').expect(200);

    expect(await versions()).toEqual(['31.2.0', '3.1.1']);
    expect((await board()).freight[0]).not.toHaveProperty('withdrawn');
  });

  it('cannot be retracted while a final stage runs it', async () => {
    const { api, post, board, create } = await setUp();
    await post('clearings', { stage: 'prod', freight: '31.2.0' }).expect(204);
    await post('promotions', { stage: 'prod', freight: '31.2.0' }).expect(201);
    await api.finish(api.id, 'prod');

    const { body } = await post('retractions', { freight: '31.2.0' }).expect(
      409,
    );

    expect(body.error.message).toBe(
      'A final stage runs 31.2.0. Roll that stage back first.',
    );
    const findingOf = async () =>
      (await board()).stages[0].findings!.find(it => it.kind === 'heldBack');
    await create('3.1.2');
    expect(await findingOf()).toMatchObject({
      actions: [{ kind: 'rollBackFinal' }],
    });
  });

  it('cannot be retracted while it is the way back of a final stage', async () => {
    const line = linearPipeline();
    // Without targets, a stage verifies a version when its promotion ends.
    const stages = line.stages.map(it => ({
      ...it,
      targets: [],
      requiredTargets: 0,
    }));
    const { api, post } = await setUp({ ...line, stages });
    for (const freight of ['3.1.1', '31.2.0']) {
      await post('clearings', { stage: 'prod', freight }).expect(204);
      await post('promotions', { stage: 'prod', freight }).expect(201);
      await api.finish(api.id, 'prod');
    }

    const { body } = await post('retractions', { freight: '3.1.1' }).expect(
      409,
    );

    expect(body.error.message).toContain('A final stage has verified 3.1.1');
  });
});
