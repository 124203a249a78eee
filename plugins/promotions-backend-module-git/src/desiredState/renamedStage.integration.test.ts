import { describePostgres } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import {
  pushingStage,
  startOnBranch,
  values,
} from '../__testUtils__/SharedBranch';

const set = { 'image.tag': '${{ freight.version }}' };

describePostgres('a renamed stage', databases => {
  it('continues a request, which writes to the file that was requested', async () => {
    const remote = await BareRemote.start({}, { 'prod.yaml': values('1.0.0') });
    const stageOf = (name: string, path: string) => ({
      ...pushingStage(remote.url, 'prod', [
        { uses: 'yaml-update', with: { path, set } },
      ]),
      name,
      environment: 'live',
      gates: [{ name: 'review', approval: {} }],
    });
    const { backend, documents, pipeline } = await startOnBranch(remote, {
      database: (await databases.create()).database,
      environments: [{ name: 'live' }],
      pipelines: { shop: [stageOf('prod', '${{ stage.name }}.yaml')] },
    });
    try {
      const { id, client } = pipeline('shop');
      const artifacts = [
        { kind: 'generic' as const, name: 'shop', version: '1.1.0' },
      ];
      const { id: freight } = await client.createFreight(id, { artifacts });
      const { promotion } = await client.createPromotion(id, {
        stage: 'prod',
        freight,
        request: true,
      });

      const document = JSON.parse(documents.shop);
      document.spec.stages = [stageOf('production', 'prod.yaml')];
      documents.shop = JSON.stringify(document);
      await client.refreshPipeline(id);
      const stage = 'production';
      await backend
        .as('rita')
        .approve(id, { stage, freight, gate: 'review', decision: 'approve' });

      const ended = await until(async () => {
        const details = await client.getPromotion(promotion!.id);
        return details.finishedAt !== undefined && details;
      });
      expect(ended).toMatchObject({ stage, phase: 'Succeeded' });
      expect(await remote.file('prod.yaml')).toContain('1.1.0');
      const [view] = (await client.getBoard(id)).stages;
      expect(view).toMatchObject({
        formerNames: ['prod'],
        current: [{ freight }],
        desired: [{ freight: [freight] }],
      });
    } finally {
      await backend.stop();
      await remote.stop();
    }
  });
});
