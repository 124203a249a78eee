import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ADA,
  BEN,
  component,
  createTestApi,
  declared,
} from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';
import { goodDocument, pipeline } from '@promotions/testkit/fixtures';
import { toStoredEntity } from '../../../database/pipelines/storedEntity';
import { bensPolicy } from '../__testUtils__/hiddenWorld';

describeSqlite('a hidden external stage', databases => {
  it('appears in no release, timeline entry or deployment', async () => {
    const entity = component('podinfo', 'group:default/team-a');
    const stages = [declared('vault', []), declared('prod', ['vault'])];
    const api = await createTestApi(await databases.create(), {
      entities: [entity],
      pipeline: pipeline({ stages }),
    });
    const { id, engine, state, store } = api;
    state.policy = bensPolicy;
    const external = stages.map(it => ({
      ...it,
      promotion: { ...it.promotion, steps: [] },
      external: { steps: [] },
    }));
    await store.savePipelineDocument(
      goodDocument({
        pipeline: pipeline({ stages: external }),
        entity: toStoredEntity(entity),
      }),
      state.now,
    );
    const ada = { ref: ADA, kind: 'person' } as const;
    const deploy = async (stage: string, revision: string) => {
      api.pass(1000);
      const at = state.now.toISOString();
      await api.reports.accept(
        {
          id: stage + at,
          at,
          pipeline: id,
          stage,
          target: stage,
          revision,
          phase: 'Succeeded',
        },
        { name: 'cluster', mayReportFor: () => true },
      );
      await api.settle();
    };
    const create = async (version: string) => {
      api.pass(1000);
      const artifacts = [{ kind: 'generic' as const, name: 'app', version }];
      return (await engine.createFreight(id, { artifacts }, ada)).freight.id;
    };
    await create('1.0.0');
    const freight = await create('1.1.0');
    await deploy('prod', '1.0.0');
    for (const version of ['1.0.0', '1.1.0', '1.0.0']) {
      await deploy('vault', version);
    }
    const rejection = { stage: 'vault', freight, reason: 'In the dark.' };
    await engine.rejectFreight(id, rejection, ada);
    await deploy('prod', '1.1.0');

    const read = async (user: string) => {
      const texts = [];
      for (const path of [
        ...['board', 'timeline', 'freight', 'runs'].map(
          it => `/pipelines/${id}/${it}`,
        ),
        operations.listDeployments.path,
      ]) {
        texts.push((await api.call('get', path, user).expect(200)).text);
      }
      return texts;
    };
    expect((await read(ADA)).filter(it => !it.includes('vault'))).toEqual([]);
    const visible = (await read(BEN)).join();
    expect(visible).toContain('1.1.0 was released to prod');
    expect(visible.match(/.{0,200}(vault|In the dark).{0,50}/g)).toBeNull();
  });
});
