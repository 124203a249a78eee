import { Board } from '@promotions/backstage-plugin-promotions-common';
import { explainStage } from '@promotions/backstage-plugin-promotions-common/internal';
import { createTestApi } from '@promotions/testkit/api';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { linearPipeline } from '@promotions/testkit/engine';
import { insertEvents, pendingEvent } from '@promotions/testkit/fixtures';

describeEachDatabase('a rollback in the cluster', databases => {
  async function rolledBackInStaging() {
    const api = await createTestApi(await databases.create(), {
      pipeline: linearPipeline(),
    });
    const get = async (path: string) =>
      (await api.call('get', path).expect(200)).body;
    let events = 0;
    const report = async (stage: string, revision: string) => {
      api.pass(1000);
      const at = api.state.now.toISOString();
      const event = { at, receivedAt: at, stage, target: stage, revision };
      await insertEvents(
        api.store,
        [pendingEvent(api.id, ++events, event)],
        api.state.now,
      );
      await api.settle();
      api.pass(1000);
    };
    const promote = async (stage: string, freight: string) => {
      const { body } = await api
        .call('post', `/pipelines/${api.id}/promotions`)
        .send({ stage, freight })
        .expect(201);
      await api.finish(api.id, stage);
      return body.promotion.id as string;
    };
    let bad = '';
    for (const version of ['1.0.0', '1.1.0']) {
      await api.freight(version);
      for (const stage of ['dev', 'staging']) {
        bad = await promote(stage, version);
        await report(stage, version);
      }
    }
    await report('staging', '1.0.0');
    const outcome = async (id: string) =>
      (await get(`/promotions/${id}`)).outcome.state;
    const places = async (version: string) =>
      (await get(`/fleet/versions?search=${version}`)).items[0].freight[0]
        .places;
    return { api, get, report, promote, outcome, places, bad };
  }

  it('shows on the board, in the fleet views and in the history', async () => {
    const { api, get, promote, places, bad } = await rolledBackInStaging();
    const board: Board = await get(`/pipelines/${api.id}/board`);
    const stage = board.stages[1];
    expect(stage.lastPromotion?.outcome?.state).toBe('RolledBack');
    expect(explainStage({ board, stage }).summary).toContain(
      'Running 1.0.0, expected 1.1.0',
    );
    expect(await places('1.0.0')).toMatchObject([
      { state: 'ran' },
      { state: 'runs' },
    ]);
    expect(await places('1.1.0')).toMatchObject([
      { state: 'runs' },
      { state: 'ran', rolledBackByHand: true },
    ]);
    const matrix = await get('/fleet/matrix?state=behind');
    expect(matrix.items[0].cells[1].stages).toMatchObject([
      {
        current: [{ version: '1.1.0' }],
        serving: { version: '1.0.0', behind: 1 },
      },
    ]);
    const plan = await get(
      `/fleet/plan?action=rollBack&environment=staging&pipeline=${api.id}`,
    );
    expect(plan.items).toMatchObject([
      { replaces: { version: '1.1.0' }, actual: '1.0.0' },
    ]);
    expect((await get('/fleet/deployments')).items[0]).toMatchObject({
      promotionId: bad,
      failure: 'rolledBack',
    });
    expect((await get('/change-log?category=writes')).items[0]).toMatchObject({
      kind: 'outside',
      versions: ['1.0.0'],
    });

    await api.freight('1.2.0');
    await promote('dev', '1.2.0');
    expect(await places('1.2.0')).toMatchObject([{ state: 'arrives' }]);
  });

  it('is not searchable as present while an unknown image runs', async () => {
    const { report, places } = await rolledBackInStaging();
    await report('dev', 'acme/shop:debug');
    expect((await places('1.1.0'))[0]).toMatchObject({ state: 'ran' });
  });

  it('remains the outcome after a promotion restores the version', async () => {
    const { get, report, promote, outcome, bad } = await rolledBackInStaging();
    const restore = await promote('staging', '1.1.0');
    await report('staging', '1.1.0');
    expect(await outcome(bad)).toBe('RolledBack');
    expect(await get(`/promotions/${restore}`)).toMatchObject({
      outcome: { state: 'Succeeded' },
      replaces: [{ artifacts: [{ version: '1.0.0' }] }],
    });

    await report('staging', '1.0.0');
    expect(await outcome(restore)).toBe('RolledBack');
    await report('staging', '1.1.0');
    expect(await outcome(restore)).toBe('Succeeded');
  });
});
