import {
  ADA,
  BEN,
  component,
  createTestApi,
  declared,
} from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';
import { singleStagePipeline } from '@promotions/testkit/engine';
import { withChangeReading } from '../../planner/pass/changeReadings';
import { withConditions } from '../../planner/pass/state/conditions';
import { bensPolicy } from '../../service/router/__testUtils__/hiddenWorld';
import { changePipeline } from '../changePipeline';

describeSqlite('the changes of a failing stage', databases => {
  it.each([
    ['a hidden stage', 'team-a', 'vault', false],
    ['a hidden pipeline', 'team-b', 'prod', false],
    ['a visible pipeline', 'team-a', 'prod', true],
  ])('with a promotion of %s', async (_, team, stage, isVisible) => {
    const theirs = component('cart', `group:default/${team}`);
    const api = await createTestApi(await databases.create(), {
      entities: [component('podinfo', 'group:default/team-a'), theirs],
      pipeline: singleStagePipeline({
        stage: {
          healthy: ['Healthy'],
          promotion: { steps: [{ uses: 'compose-output', with: { a: 'b' } }] },
        },
      }),
    });
    api.state.policy = bensPolicy;
    const other = await api.declare('cart', theirs, {
      stages: [declared(stage, [])],
    });
    const ada = { ref: ADA, kind: 'person' as const };
    const release = async (id: string, name: string) => {
      const { freight } = await api.engine.createFreight(
        id,
        {
          artifacts: [{ kind: 'generic', name: 'app', version: '1.0.0' }],
        },
        ada,
      );
      const { promotion } = await api.engine.createPromotion(
        id,
        { stage: name, freight: freight.id },
        ada,
      );
      await api.finish(id, name);
      return promotion!.id;
    };
    await release(api.id, 'dev');
    api.pass(1000);
    await api.engine.reportCondition(
      api.id,
      'dev',
      'Healthy',
      { status: 'True' },
      ada,
    );
    await api.settle();
    const promotionId = await release(other.id, stage);
    api.pass(60_000);
    const at = api.state.now.toISOString();
    const writer = {
      promotionId,
      isOwn: false,
      pipeline: 'cart',
      entityRef: 'component:default/cart',
      stage,
    };
    const commit = {
      commit: 'a'.repeat(40),
      repository: 'https://git.example.com/deploy.git',
      subject: `Promote cart to ${stage}`,
      author: 'Backstage',
      committedAt: at,
      writer,
    };
    const key = JSON.stringify([undefined, at, [], []]);
    await changePipeline(api.access, api.id, snapshot => ({
      next: withChangeReading(
        withConditions(snapshot, [
          {
            stage: 'dev',
            type: 'Healthy',
            source: 'probe:argocd',
            status: 'False',
            diagnosis: { changes: [{ at, from: [], to: [] }] },
            downSince: at,
            observedAt: at,
            lastTransitionAt: at,
          },
        ]),
        {
          stage: 'dev',
          readAt: at,
          details: { [key]: { writer, commits: [commit], isComplete: true } },
        },
      ),
      result: undefined,
    }));
    const read = async (user: string) =>
      (await api.call('get', `/pipelines/${api.id}/board`, user)).text;

    const forBen = await read(BEN);

    expect(forBen).toContain(commit.commit);
    for (const text of ['cart', promotionId]) {
      expect(forBen.includes(text)).toBe(isVisible);
    }
    expect(await read(ADA)).toContain(
      `Last change: promotion of cart to ${stage}`,
    );
  });
});
