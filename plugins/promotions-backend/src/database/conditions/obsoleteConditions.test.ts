import {
  Condition,
  ConditionWatch,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { controllerCheckType } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  at,
  brokenDocument,
  condition,
  freight,
  goodDocument,
  pipeline,
  stage,
  storeWithPipeline,
  when,
} from '@promotions/testkit/fixtures';

const watch = (type: string, target?: string): ConditionWatch => ({
  type,
  target,
  uses: 'http',
  config: {},
  every: 30_000,
  timeout: 5_000,
  ttl: 300_000,
});

describeEachDatabase('conditions after a document change', databases => {
  async function withConditions(
    conditions: Condition[],
    more: Partial<Stage> = {},
  ) {
    const dev = { ...stage('dev'), ...more };
    const all = await storeWithPipeline(databases, {
      pipeline: pipeline({ stages: [dev, stage('prod')] }),
    });
    await all.change({ conditions });
    const listConditions = async () =>
      (await all.store.readSnapshot(all.id))!.conditions.map(
        ({ stage: name, type, target }) =>
          [name, type, ...(target ? [target] : [])].join('/'),
      );
    const declare = (stages: Stage[]) =>
      all.store.savePipelineDocument(
        goodDocument({ pipeline: pipeline({ stages }), etag: 'etag-2' }),
        when(50),
      );
    return { ...all, dev, known: listConditions, declare };
  }

  it('are kept for an Application that is watched before its first promotion', async () => {
    const place = { cluster: 'main', namespace: 'argocd', name: 'shop' };
    const type = controllerCheckType('argocd', place);
    const step = {
      id: 'sync',
      uses: 'argocd-sync',
      with: place,
      continueOnError: false,
      retry: {},
    };
    const { dev, known, declare } = await withConditions(
      [condition({ stage: 'dev', type, source: 'step:argocd' })],
      {
        targets: [{ name: 'dev', labels: {} }],
        promotion: { vars: {}, steps: [step], manual: false },
      },
    );
    await declare([dev]);
    expect(await known()).toEqual([`dev/${type}`]);
  });

  it('are deleted for a removed stage, regardless of source', async () => {
    const {
      dev,
      known: listConditions,
      declare,
      store,
      id,
    } = await withConditions([
      condition({ stage: 'prod' }),
      condition({ stage: 'prod', type: 'Tested', source: 'api:service:ci' }),
      condition({ stage: 'dev', type: 'Tested', source: 'api:service:ci' }),
    ]);
    await declare([dev]);
    expect(await listConditions()).toEqual(['dev/Tested']);
    // The history is kept.
    const { items } = await store.listConditionTransitions(id, {
      stage: 'prod',
      type: 'Tested',
      limit: 10,
    });
    expect(items).toMatchObject([{ to: 'True' }]);
  });

  it('are deleted for a removed target', async () => {
    const targets = [
      { name: 'eu', labels: {} },
      { name: 'us', labels: {} },
    ];
    const api = { type: 'Tested', source: 'api:service:ci' };
    const {
      dev,
      known: listConditions,
      declare,
    } = await withConditions(
      [
        condition({ ...api }),
        condition({ ...api, target: 'eu' }),
        condition({ ...api, target: 'us' }),
      ],
      { targets },
    );
    await declare([{ ...dev, targets: [targets[0]] }, stage('prod')]);
    expect(await listConditions()).toEqual(['dev/Tested', 'dev/Tested/eu']);
  });

  it('are deleted for a removed watch, but kept if reported externally', async () => {
    const {
      dev,
      known: listConditions,
      declare,
    } = await withConditions(
      [
        condition({ type: 'Healthy' }),
        condition({ type: 'Synced' }),
        condition({ type: 'Synced', target: 'dev' }),
        condition({ type: 'Tested', source: 'api:service:ci' }),
        condition({ type: 'Deployed', source: 'promotions' }),
        condition({ type: 'PullRequestOpen', source: 'promotion:git-open-pr' }),
      ],
      {
        conditions: [watch('Healthy'), watch('Synced'), watch('Synced', 'dev')],
      },
    );
    await declare([{ ...dev, conditions: [watch('Synced')] }, stage('prod')]);
    expect(await listConditions()).toEqual([
      'dev/Deployed',
      'dev/PullRequestOpen',
      'dev/Synced',
      'dev/Tested',
    ]);
  });

  it('are kept for step watches while the freight is current', async () => {
    const {
      dev,
      known: listConditions,
      declare,
      change,
    } = await withConditions([
      condition({ type: 'Synced', source: 'step:argocd' }),
      condition({ type: 'Ready', source: 'step:argocd' }),
    ]);
    await change({
      freightCreated: [freight(1)],
      entered: [
        {
          stage: 'dev',
          origin: 'app',
          freight: freight(1).id,
          since: at(1),
          healthChecks: [watch('Synced')],
        },
      ],
    });
    await declare([{ ...dev, labels: { risk: 'low' } }]);
    expect(await listConditions()).toEqual(['dev/Synced']);
  });

  it('are kept while the document is broken', async () => {
    const { known: listConditions, store } = await withConditions(
      [condition({ type: 'Healthy' })],
      { conditions: [watch('Healthy')] },
    );
    await store.savePipelineDocument(brokenDocument(), when(50));
    expect(await listConditions()).toEqual(['dev/Healthy']);
  });
});
