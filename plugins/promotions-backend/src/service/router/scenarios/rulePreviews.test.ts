import {
  Board,
  freightVersion,
  PolicyPreview,
} from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ADA,
  BEN,
  component,
  createTestApi,
  declared,
} from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';
import { aPolicy } from '@promotions/testkit/engine';
import { calendarWorld } from '../__testUtils__/calendarWorld';
import { expectResponse } from '../__testUtils__/expectResponse';

const ALWAYS = [{ from: '2026-01-01T00:00:00Z' }];

describeSqlite('the preview of a rule', databases => {
  /** Both stages run 1.1.0 after 1.0.0, and 1.2.0 is available. */
  async function setUp() {
    const [a, b] = ['a', 'b'].map(name =>
      declared(name, [], [], { targets: [] }),
    );
    const api = await createTestApi(await databases.create(), {
      entities: [component('podinfo')],
      pipeline: {
        name: 'podinfo',
        origins: [{ name: 'app', subscriptions: [], creation: 'Automatic' }],
        stages: [a, { ...b, promotion: { ...b.promotion, manual: true } }],
      },
    });
    const post = async (path: string, body: object) =>
      (await api.call('post', path).send(body).expect(201)).body;
    const promote = (body: object) =>
      post(`/pipelines/${api.id}/promotions`, body);
    for (const freight of ['1.0.0', '1.1.0']) {
      await api.freight(freight);
      for (const stage of ['a', 'b']) {
        await promote({ stage, freight });
        await api.finish(api.id, stage);
      }
      api.pass(1000);
    }
    await api.freight('1.2.0');
    const board = async (): Promise<Board> => {
      await api.settle();
      return (await api.call('get', `/pipelines/${api.id}/board`)).body;
    };
    return {
      api,
      post,
      promote,
      /** The running promotions, in the form of a preview's effects. */
      async started() {
        const { stages, freight } = await board();
        return stages.flatMap(({ name, promotion }) =>
          promotion
            ? {
                kind: promotion.rollback ? 'rollBack' : 'promote',
                pipelineId: api.id,
                entityRef: 'component:default/podinfo',
                stage: name,
                versions: freight
                  .filter(it => promotion.freight.includes(it.id))
                  .map(it => freightVersion(it)),
              }
            : [],
        );
      },
      async previewPolicy(
        fields: object,
        replaces?: string,
      ): Promise<PolicyPreview> {
        const response = await api
          .call('post', '/fleet/policy-preview')
          .send({ draft: { fields, replaces } });
        expectResponse(response, operations.previewPolicy, 200);
        return response.body;
      },
    };
  }

  const approval = { name: 'release', approval: { from: [ADA, BEN] } };

  it.each<[string, object | undefined, object, number, number]>([
    ['alone', undefined, {}, 0, 1],
    ['with an approval', undefined, { gates: [approval] }, 0, 0],
    ['after an older one', { autoPromotion: false }, {}, 1, 0],
    ['before an older one', { autoPromotion: false }, { position: -1 }, 0, 1],
  ])(
    'equals what a policy does %s',
    async (_, older, more, overruled, count) => {
      const { api, post, previewPolicy, started } = await setUp();
      if (older) {
        await post('/policies', { name: 'older', ...older });
        api.pass(1000);
      }
      const fields = { name: 'new', autoPromotion: true, ...more };
      const { warnings, effects } = await previewPolicy(fields);
      expect(await started()).toEqual([]);
      expect(warnings).toHaveLength(overruled);
      expect(effects).toHaveLength(count);

      await post('/policies', fields);
      expect(await started()).toEqual(effects);
    },
  );

  it('names the policy that decides instead, also after saving', async () => {
    const { api, post, previewPolicy } = await setUp();
    api.state.configured.policies = [aPolicy('all', { autoPromotion: true })];
    const fields = { name: 'stop', autoPromotion: false, position: -5 };
    const warnings = ['No effect on automatic promotion: policy all decides.'];
    expect((await previewPolicy(fields)).warnings).toEqual(warnings);
    expect((await post('/policies', fields)).warnings).toEqual(warnings);
  });

  it('counts the stages of an exception, which is no warning after saving', async () => {
    const { post, previewPolicy } = await setUp();
    await post('/policies', {
      name: 'only-a',
      autoRollback: false,
      stages: ['a'],
    });
    const fields = { name: 'all', autoRollback: true, position: 1 };
    expect((await previewPolicy(fields)).warnings).toEqual([
      'No effect on automatic rollback in 1 of 2 stages: policy only-a decides.',
    ]);
    expect((await post('/policies', fields)).warnings ?? []).toEqual([]);
  });

  it('equals what an edit of a policy does', async () => {
    const { api, post, previewPolicy, started } = await setUp();
    const { id } = await post('/policies', {
      name: 'off',
      autoPromotion: false,
    });
    await post('/policies', { name: 'on', autoPromotion: true, position: 1 });
    const fields = { name: 'off', autoPromotion: false, position: 2 };
    const { effects } = await previewPolicy(fields, id);
    expect(effects).toHaveLength(1);
    await api.call('put', `/policies/${id}`).send(fields).expect(200);
    expect(await started()).toEqual(effects);
  });

  it('lists no effects while the draft is invalid', async () => {
    const { previewPolicy } = await setUp();
    const preview = await previewPolicy({ autoPromotion: true, gates: [{}] });
    expect(preview.stages).toBe(2);
    expect(preview.effects).toBeUndefined();
  });

  it.each([
    ['the only freeze', [], ['promote', 'rollBack']],
    ['one of two freezes', ['a'], ['rollBack']],
  ])('equals what starts at the end of %s', async (_, stages, kinds) => {
    const { api, post, promote, started } = await setUp();
    const freeze = { reason: 'Incident', windows: ALWAYS };
    const { id } = await post('/freezes', { ...freeze, name: 'one' });
    if (stages.length > 0) {
      await post('/freezes', { ...freeze, name: 'two', stages });
    }
    await post('/policies', { name: 'all', autoPromotion: true });
    await promote({
      stage: 'b',
      freight: '1.0.0',
      rollback: true,
      request: true,
      requestOverride: true,
    });
    const response = await api.call('get', `/freezes/${id}/end-preview`);
    expectResponse(response, operations.previewFreezeEnd, 200);
    const effects: NonNullable<PolicyPreview['effects']> =
      response.body.effects;
    effects.sort((x, y) => x.stage.localeCompare(y.stage));
    expect(effects.map(({ kind }) => kind)).toEqual(kinds);
    expect(await started()).toEqual([]);

    await api.call('delete', `/freezes/${id}`).expect(204);
    expect(await started()).toEqual(effects);
    await api.call('get', `/freezes/${id}/end-preview`).expect(404);
  });

  it('lists a version that needs only a check after the end of a freeze', async () => {
    const { api, post, promote } = await setUp();
    const windows = [{ to: '2099-01-01T00:00:00Z' }];
    const freeze = { name: 'one', reason: 'Incident', windows };
    const { id } = await post('/freezes', freeze);
    const check = { uses: 'http', with: { url: 'https://example.com/' } };
    await post('/policies', {
      name: 'all',
      autoPromotion: true,
      gates: ['first', 'second'].map(name => ({ name, check })),
    });
    await api.settle();

    const effects = async () =>
      (await api.call('get', `/freezes/${id}/end-preview`)).body.effects;
    const inA = { kind: 'check', stage: 'a', versions: ['1.2.0'] };
    expect(await effects()).toMatchObject([inA]);

    await promote({ stage: 'b', freight: '1.2.0', request: true });
    expect(await effects()).toMatchObject([inA, { ...inA, stage: 'b' }]);
  });

  it('omits the effects in hidden stages and pipelines', async () => {
    const { api, freeze, request } = await calendarWorld(
      await databases.create(),
    );
    const id = await freeze({ windows: [{ to: '2099-01-01T00:00:00Z' }] });
    await request('cart', 'dev');
    await request('shop', 'prod');
    await request('pay', 'dev');
    const effectsFor = async (user: string) =>
      (await api.call('get', `/freezes/${id}/end-preview`, user)).body.effects;
    expect(await effectsFor(ADA)).toHaveLength(3);
    expect(await effectsFor(BEN)).toMatchObject([
      { entityRef: 'component:default/cart', stage: 'dev' },
    ]);
  });

  it('names a stage of another environment that a freeze skips', async () => {
    const { api } = await calendarWorld(await databases.create());
    const targets = [{ name: 'vault', labels: {} }];
    await api.declare('pay', component('pay', 'group:default/money'), {
      stages: [{ ...declared('prod', []), targets }],
    });
    for (const [name, target] of [
      ['live', 'prod'],
      ['pci', 'vault'],
    ]) {
      await api
        .call('post', '/environments')
        .send({ name, owns: { targets: [target] } })
        .expect(201);
    }
    await api.settle();
    const { body } = await api
      .call('post', '/fleet/freeze-preview')
      .send({ selection: { environments: ['live'] } });
    expect(body.skipped).toEqual([
      { entityRef: 'component:default/pay', stage: 'prod', environment: 'pci' },
    ]);
  });
});
