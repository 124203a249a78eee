import {
  actionsRegistryServiceFactory,
  actionsServiceFactory,
} from '@backstage/backend-defaults/alpha';
import { Entity } from '@backstage/catalog-model';
import scaffolderPlugin from '@backstage/plugin-scaffolder-backend';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import githubModule from '@promotions/backstage-plugin-promotions-backend-module-github';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import {
  SimulatedRepository,
  TestGithub,
  TOKEN,
} from '@promotions/testkit/github';
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { parse } from 'yaml';
import scaffolderModulePromotions from '.';
import { Scaffolder } from './__testUtils__/Scaffolder';
import { pipelineDocument } from './pipeline/document';

/** Reads the README's template, which must work unchanged. */
async function documentedTemplate(): Promise<Entity> {
  const page = await readFile(
    resolve(__dirname, '../../../docs/integrations/scaffolder.md'),
    'utf8',
  );
  const [, block] = /```yaml\n(apiVersion: scaffolder[^]*?)```/.exec(page)!;
  return parse(block);
}

const SHOP = 'component:default/shop';
const TEXT = `It's "ours": \${{ 1 + 1 }} # not a comment`;

function template(name: string, steps: object[], output?: object): Entity {
  return {
    apiVersion: 'scaffolder.backstage.io/v1beta3',
    kind: 'Template',
    metadata: { name, namespace: 'default' },
    spec: { type: 'release', steps, output } as Entity['spec'],
  };
}

const shop = {
  id: 'pipelines',
  action: 'promotions:list-pipelines',
  input: { entityRef: SHOP },
};
const stageInput = {
  pipeline: '${{ steps.pipelines.output.items[0].id }}',
  stage: 'prod',
};
const explained = [
  shop,
  { id: 'why', action: 'promotions:explain-decision', input: stageInput },
];
const promotionInput = {
  ...stageInput,
  freight: '${{ steps.why.output.items[0].freight }}',
};

const templates = [
  template('ask', [
    ...explained,
    {
      id: 'promote',
      action: 'promotions:promote',
      input: { ...promotionInput, request: true },
    },
    {
      action: 'promotions:wait',
      input: {
        promotion: '${{ steps.promote.output.promotion.id }}',
        timeout: '${{ parameters.timeout }}',
      },
    },
  ]),
  template('approve', [
    ...explained,
    {
      action: 'promotions:approve',
      input: { ...promotionInput, gate: 'release', decision: 'approve' },
    },
  ]),
  template(
    'list',
    [{ ...shop, input: { entityRef: 'component:default/others' } }],
    { items: '${{ steps.pipelines.output.items }}' },
  ),
];

function component(name: string, ref: string): Entity {
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      name,
      namespace: 'default',
      annotations: {
        'backstage.io/managed-by-location':
          'url:https://github.example.com/acme/shop/blob/main/catalog-info.yaml',
        'promotions/pipeline-ref': ref,
      },
    },
    spec: { type: 'service', owner: 'team' },
  };
}

describe('templates and promotions', () => {
  let github: TestGithub;
  let repo: SimulatedRepository;
  let backend: RunningBackend;
  let scaffolder: Scaffolder;

  beforeEach(async () => {
    github = await TestGithub.start({
      host: 'github.example.com',
      owner: 'acme',
      name: 'shop',
    });
    repo = github.repo;
    const stages = [{ name: 'dev' }, { name: 'prod', approval: true }];
    const own = { url: 'https://github.example.com/acme/shop', branch: 'main' };
    const schema = 'https://backstage.example.com/schema.json';
    await repo.commit({
      'promotions.yaml': await pipelineDocument(
        { stages, deployment: 'commit' },
        { name: 'shop', repository: { ...own, url: github.cloneUrl }, schema },
      ),
      'others.yaml': [
        await pipelineDocument(
          {
            stages,
            deployment: 'reported',
            description: TEXT,
            approvers: ['group:default/team', 'user:default/ben'],
          },
          { name: 'reported', repository: own, schema },
        ),
        await pipelineDocument(
          { stages, deployment: 'pull-request', file: TEXT, key: TEXT },
          { name: 'requested', repository: own, schema },
        ),
      ].join('---\n'),
      'deploy/dev/values.yaml': '# Promotions write the version here.\n',
      'deploy/prod/values.yaml': 'image: { tag: 1.0.0 }\n',
    });
    backend = await startBackend({
      features: [
        scaffolderPlugin,
        scaffolderModulePromotions,
        gitModule,
        githubModule,
        actionsRegistryServiceFactory,
        actionsServiceFactory,
      ],
      entities: [
        await documentedTemplate(),
        ...templates,
        component('shop', 'dir:.'),
        component('others', 'dir:./others.yaml'),
      ],
      config: {
        backend: { actions: { pluginSources: ['promotions'] } },
        integrations: { github: [{ ...github.integration, token: TOKEN }] },
        promotions: {
          grants: [
            {
              name: 'deployments',
              entities: { kind: 'Component' },
              repositories: [github.grant],
            },
          ],
        },
      },
    });
    scaffolder = new Scaffolder(backend);
  });
  afterEach(async () => {
    await backend?.stop();
    await github?.stop();
  });

  it('the scaffolder lists each action of the plugin and the module once', async () => {
    const actions = await scaffolder.actions();

    expect(actions.filter(id => id.startsWith('promotions:')).sort()).toEqual([
      'promotions:abort',
      'promotions:add-pipeline',
      'promotions:approve',
      'promotions:create-freight',
      'promotions:explain-decision',
      'promotions:explain-train',
      'promotions:get-log',
      'promotions:get-status',
      'promotions:list-pipelines',
      'promotions:promote',
      'promotions:rollback',
      'promotions:validate',
      'promotions:verify',
      'promotions:wait',
      'promotions:wait-for-promotion',
    ]);
  });

  it('the documented template promotes a version and waits for it', async () => {
    const task = await scaffolder.run('release', {
      component: SHOP,
      version: '1.4.2',
    });

    expect(task.status).toBe('completed');
    expect(task.log).toContain('Set image.tag in deploy/dev/values.yaml.');
    expect(String(await repo.content('deploy/dev/values.yaml'))).toBe(
      '# Promotions write the version here.\nimage:\n  tag: 1.4.2\n',
    );
  });

  it('waits for a promotion that another user approves', async () => {
    await scaffolder.run('release', { component: SHOP, version: '1.4.2' });

    const timedOut = await scaffolder.run('ask', { timeout: '1s' });
    const [waiting, approving] = await Promise.all([
      scaffolder.run('ask', { timeout: '1m' }),
      // Approving earlier could leave nothing to request.
      scaffolder
        .untilLogged('Beginning step promotions:wait')
        .then(() => scaffolder.run('approve', {}, 'user:default/ben')),
    ]);

    expect(timedOut.status).toBe('failed');
    expect(timedOut.log).toContain(
      'The promotion did not finish within 1s. It is still in progress.',
    );
    expect([waiting.status, approving.status]).toEqual([
      'completed',
      'completed',
    ]);
  });

  it('a failed promotion fails the template', async () => {
    await repo.commit({ 'deploy/dev/values.yaml': null });

    const task = await scaffolder.run('release', {
      component: SHOP,
      version: '1.4.2',
    });

    expect(task.status).toBe('failed');
    expect(task.log).toMatch(/The promotion ended as (Failed|Errored)\./);
  });

  it('the plugin accepts every kind of generated pipeline', async () => {
    const task = await scaffolder.run('list', {});

    expect(task.output.items).toMatchObject([
      { name: 'reported', state: 'Active', description: TEXT },
      { name: 'requested', state: 'Active' },
    ]);
  });
});
