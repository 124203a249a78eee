import { isPermission } from '@backstage/plugin-permission-common';
import { promotionCreatePermission } from '@promotions/backstage-plugin-promotions-common';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { ALLOW, createTestApi, declared, DENY } from '@promotions/testkit/api';

const changes = {
  step: 0,
  files: [{ repository: 'deploy', path: 'values.yaml', diff: '+tag: 1\n' }],
};

describeEachDatabase('the changes of a promotion', databases => {
  async function setUp() {
    const commit = {
      id: 'commit',
      uses: 'git-commit',
      with: {},
      continueOnError: false,
      retry: {},
    };
    const promotion = { vars: {}, steps: [commit], manual: false };
    const api = await createTestApi(await databases.create(), {
      pipeline: {
        name: 'podinfo',
        origins: [{ name: 'app', subscriptions: [], creation: 'Automatic' }],
        stages: [declared('dev', [], [], { promotion })],
      },
    });
    const { engine, store, state } = api;
    const promote = async (version: string) => {
      const freight = await api.freight(version);
      const { body } = await api
        .call('post', `/pipelines/${api.id}/promotions`)
        .send({ stage: 'dev', freight: freight.id });
      return { id: body.promotion.id as string, freight: freight.id };
    };
    /** Does the work of a step worker. */
    const complete = async (id: string) => {
      const work = { kind: 'promotion' as const, id };
      const { fence, steps } = (await store.claimWork(
        work,
        'test',
        state.now,
        20_000,
      ))!;
      await store.saveStepChanges(id, fence, changes);
      await store.saveSteps(work, fence, [{ ...steps[0], state: 'Succeeded' }]);
      const stored = await store.getPromotion(id);
      await engine.finishPromotion(stored!.promotion, fence, 'Succeeded');
      state.now = new Date(state.now.getTime() + 1000);
      return fence;
    };
    const forbidPromoting = () => {
      state.policy = permission =>
        isPermission(permission, promotionCreatePermission) ? DENY : ALLOW;
    };
    const get = async (path: string) => (await api.call('get', path)).body;
    return { ...api, promote, complete, forbidPromoting, get };
  }

  it('start at the version that a queued promotion really replaced', async () => {
    const { promote, complete, get } = await setUp();
    const first = await promote('1.0.0');
    const queued = await promote('1.1.0');
    await complete(first.id);

    expect(await get(`/promotions/${queued.id}/changes`)).toMatchObject({
      source: [{ from: first.freight, to: queued.freight }],
    });
  });

  it('include diffs only for callers who may preview them', async () => {
    const { promote, complete, forbidPromoting, get } = await setUp();
    const { id } = await promote('1.0.0');
    await complete(id);
    const { source, committed } = await get(`/promotions/${id}/changes`);
    expect(committed).toEqual([changes]);

    forbidPromoting();
    expect(await get(`/promotions/${id}/changes`)).toEqual({ source });
  });

  it('cannot be overwritten by a worker that lost its lease', async () => {
    const { promote, complete, store } = await setUp();
    const { id } = await promote('1.0.0');
    const fence = await complete(id);

    await expect(
      store.saveStepChanges(id, fence, { step: 0 }),
    ).rejects.toMatchObject({
      name: 'LeaseLostError',
    });
  });

  it('stay with a retry that reused them when the failed promotion is archived', async () => {
    const { promote, complete, store, knex, state, get } = await setUp();
    const failed = await promote('1.0.0');
    await complete(failed.id);
    await complete((await promote('1.1.0')).id);
    const retry = await promote('1.0.0');
    await complete(retry.id);
    await knex('promotions')
      .where({ id: failed.id })
      .update({ phase: 'Failed' });
    await knex('promotions')
      .where({ id: retry.id })
      .update({ retry_of: failed.id });
    const ofRetry = { promotion_id: retry.id };
    await knex('promotion_changes').where(ofRetry).delete();
    await knex('promotion_steps')
      .where(ofRetry)
      .update({ reused_from: failed.id });

    const { now } = state;
    await store.archiveHistory({
      before: now.toISOString(),
      keep: 1,
      limit: 100,
      now,
    });

    expect(await store.getPromotion(failed.id)).toBeUndefined();
    expect(await get(`/promotions/${retry.id}/changes`)).toMatchObject({
      committed: [changes],
    });
  });

  it('are archived with it, under the same permission', async () => {
    const api = await setUp();
    const { store, knex, state, get } = api;
    const { id } = await api.promote('1.0.0');
    await api.complete(id);
    for (const version of ['1.1.0', '1.2.0']) {
      await api.complete((await api.promote(version)).id);
    }
    const { now } = state;
    await store.archiveHistory({
      before: now.toISOString(),
      keep: 1,
      limit: 100,
      now,
    });
    const archived = async () => {
      const { items } = await get(
        `/pipelines/${api.id}/archive?kind=promotion`,
      );
      return items.find((item: { id: string }) => item.id === id).record
        .changes;
    };

    expect(await knex('promotion_changes').where({ promotion_id: id })).toEqual(
      [],
    );
    expect(await archived()).toEqual({ source: [], committed: [changes] });
    api.forbidPromoting();
    expect(await archived()).toEqual({ source: [] });
  });
});
