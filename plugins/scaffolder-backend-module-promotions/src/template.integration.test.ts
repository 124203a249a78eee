import { Entity } from '@backstage/catalog-model';
import scaffolderPlugin from '@backstage/plugin-scaffolder-backend';
import githubActions from '@backstage/plugin-scaffolder-backend-module-github';
import { templateEntityV1beta3Validator } from '@backstage/plugin-scaffolder-common';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import {
  SimulatedRepository,
  TestGithub,
  TOKEN,
} from '@promotions/testkit/github';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parse } from 'yaml';
import scaffolderModulePromotions from '.';
import { Scaffolder } from './__testUtils__/Scaffolder';

const template: Entity = parse(
  readFileSync(
    resolve(__dirname, '../../../templates/add-pipeline/template.yaml'),
    'utf8',
  ),
);

const TEMPLATE = 'add-promotions-pipeline';
const SHOP = 'component:default/shop';

const declaration = `# The shop
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: shop
  annotations:
    example.com/tier: "1" # as agreed
spec:
  type: service
  owner: team
  lifecycle: production
`;

/** Builds an entity as the catalog stores it. */
function declared(
  name: string,
  path: string,
  source = path.replace(/[^/]*$/, ''),
): Entity {
  const base = 'url:https://github.example.com/acme/shop';
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      name,
      namespace: 'default',
      annotations: {
        'backstage.io/managed-by-location': `${base}/blob/main/${path}`,
        'backstage.io/source-location': `${base}/tree/main/${source}`,
      },
    },
    spec: { type: 'service', owner: 'team', lifecycle: 'production' },
  };
}

const lost = declared('lost', 'catalog-info.yaml');
lost.metadata.annotations = {
  'backstage.io/managed-by-location': 'file:/tmp/catalog-info.yaml',
};

describe('the template that adds a pipeline', () => {
  let github: TestGithub;
  let repo: SimulatedRepository;
  let backend: RunningBackend;
  let scaffolder: Scaffolder;

  const documentIn = async (
    branch: string,
    path = 'services/shop/promotions.yaml',
  ) => parse(await repo.file(path, branch));
  const changedIn = async (branch: string) =>
    (await repo.git('diff', '--name-only', 'main', branch)).split('\n');

  const start = async (options = {}) => {
    backend = await startBackend({
      features: [scaffolderPlugin, githubActions, scaffolderModulePromotions],
      entities: [
        template,
        declared('shop', 'services/shop/catalog-info.yaml'),
        declared('done', 'api/catalog-info.yaml'),
        declared('My_API.v2', 'api/catalog-info.yaml', 'src/'),
        lost,
      ],
      config: {
        backend: { baseUrl: 'https://backstage.example.com' },
        integrations: { github: [{ ...github.integration, token: TOKEN }] },
        scaffolder: options,
      },
    });
    scaffolder = new Scaffolder(backend);
  };

  beforeEach(async () => {
    github = await TestGithub.start({
      host: 'github.example.com',
      owner: 'acme',
      name: 'shop',
    });
    repo = github.repo;
    await repo.commit({
      'services/shop/catalog-info.yaml': declaration,
      'services/shop/README.md': 'A shop\n',
      'api/catalog-info.yaml': `kind: Component
metadata: { name: done, annotations: { promotions/pipeline-ref: 'dir:.' } }
---
kind: Component
metadata:
  name: My_API.v2
`,
      'api/promotions.yaml': 'kind: Pipeline\n',
      'deploy/prod/values.yaml': 'image: { tag: 1.0.0 }\n',
    });
    await start();
  });
  afterEach(async () => {
    await backend?.stop();
    await github?.stop();
  });

  it('passes catalog validation', async () => {
    await expect(templateEntityV1beta3Validator.check(template)).resolves.toBe(
      true,
    );
  });

  it('opens a pull request with only the necessary changes', async () => {
    const task = await scaffolder.run(TEMPLATE, {
      component: SHOP,
      stages: [{ name: 'dev' }, { name: 'prod', approval: true }],
      deployment: 'commit',
    });

    expect(task).toMatchObject({ status: 'completed' });
    expect(task.output.links).toContainEqual({
      title: 'Pull request',
      url: 'https://github.example.com/acme/shop/pull/1',
    });
    const [{ head, base, title }] = repo.pulls;
    expect([title, base]).toEqual([
      'Add a promotion pipeline for shop',
      'main',
    ]);
    expect(await changedIn(head)).toEqual([
      'deploy/dev/values.yaml',
      'services/shop/catalog-info.yaml',
      'services/shop/promotions.yaml',
    ]);
    expect(
      String(await repo.content('services/shop/catalog-info.yaml', head)),
    ).toBe(
      declaration.replace(
        'spec:',
        '    promotions/pipeline-ref: dir:./promotions.yaml\nspec:',
      ),
    );
    expect(
      String(await repo.content('services/shop/promotions.yaml', head)),
    ).toMatch(
      /^# yaml-language-server: \$schema=http.*\/api\/promotions\/schemas\/pipeline.json\n/,
    );
    expect(await documentIn(head)).toMatchObject({
      metadata: { name: 'shop' },
      spec: {
        stages: [
          {
            name: 'dev',
            promotion: {
              strategy: 'commit',
              message:
                '${{ stage.name }}: ${{ freight.version }} (${{ freight.alias }})',
              repository: 'https://github.example.com/acme/shop',
              branch: 'main',
              update: {
                path: 'deploy/dev/values.yaml',
                set: { 'image.tag': '${{ freight.version }}' },
              },
            },
          },
          { name: 'prod', gates: [{ name: 'release', approval: {} }] },
        ],
      },
    });
  });

  it('shows the grant for the version files, if the pipeline writes any', async () => {
    const nextSteps = async (deployment: string) => {
      const stages = [{ name: 'dev' }, { name: 'prod' }];
      const values = { component: SHOP, stages, deployment };
      const { output } = await scaffolder.run(TEMPLATE, values);
      return (output.text as Array<{ content: string }>)[0].content;
    };

    const [, grant] = /```yaml\n([^]*)\n```/.exec(await nextSteps('commit'))!;
    expect(parse(grant)).toEqual([
      {
        name: 'shop',
        entities: {
          kind: 'Component',
          'metadata.namespace': 'default',
          'metadata.name': 'shop',
          'metadata.annotations.backstage.io/managed-by-location':
            'url:https://github.example.com/acme/shop/blob/main/services/shop/catalog-info.yaml',
        },
        repositories: [
          {
            url: 'https://github.example.com/acme/shop',
            paths: ['deploy/dev/values.yaml', 'deploy/prod/values.yaml'],
          },
        ],
      },
    ]);
    expect(await nextSteps('reported')).toMatch(/^Merge the pull request/);
  });

  it('escapes user input, and updates its pull request on a rerun', async () => {
    const text = `It's "ours": \${{ 1 + 1 }} # {{ no }}\n- comment`;
    const values = {
      component: SHOP,
      stages: [{ name: 'dev', approval: true }],
      approvers: ['group:default/team'],
      deployment: 'pull-request',
      file: '${{ 1 + 1 }}/{stage}.yaml',
      key: 'a: "b"',
    };
    await scaffolder.run(TEMPLATE, values);
    const again = await scaffolder.run(TEMPLATE, {
      ...values,
      description: text,
    });

    expect(again).toMatchObject({ status: 'completed' });
    expect(repo.pulls).toHaveLength(1);
    expect(await documentIn(repo.pulls[0].head)).toMatchObject({
      metadata: { description: text },
      spec: {
        stages: [
          {
            gates: [{ approval: { from: ['group:default/team'] } }],
            promotion: {
              strategy: 'pull-request',
              update: {
                path: '$${{ 1 + 1 }}/dev.yaml',
                set: { 'a: "b"': '${{ freight.version }}' },
              },
            },
          },
        ],
      },
    });
  });

  it("preserves another component's document in the same directory", async () => {
    const task = await scaffolder.run(TEMPLATE, {
      component: 'component:default/My_API.v2',
      stages: [{ name: 'dev' }],
      deployment: 'reported',
    });

    expect(task).toMatchObject({ status: 'completed' });
    const [{ head }] = repo.pulls;
    expect(await changedIn(head)).toEqual([
      'api/catalog-info.yaml',
      'api/my-api-v2.promotions.yaml',
    ]);
    // Its source location points elsewhere, so `dir:` would resolve
    // incorrectly.
    expect(String(await repo.content('api/catalog-info.yaml', head))).toContain(
      'promotions/pipeline-ref: url:https://github.example.com/acme/shop/tree/main/api/my-api-v2.promotions.yaml',
    );
    expect(await documentIn(head, 'api/my-api-v2.promotions.yaml')).toEqual({
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: { name: 'my-api-v2' },
      spec: { stages: [{ name: 'dev', targets: [{ name: 'dev' }] }] },
    });
  });

  it.each([
    [
      'a component that has a pipeline',
      { component: 'component:default/done' },
      'component:default/done already has the annotation promotions/pipeline-ref: dir:.',
    ],
    [
      'a component outside a repository',
      { component: 'component:default/lost' },
      'lost is not declared in a repository that Backstage has an integration for.',
    ],
    [
      'duplicate stage names',
      { stages: [{ name: 'dev' }, { name: 'dev' }] },
      'spec.stages[1].name',
    ],
    [
      'a file outside the repository',
      { deployment: 'commit', file: '../../{stage}.yaml' },
      'Relative path is not allowed to refer to a directory outside its parent',
    ],
  ])(
    'opens no pull request for %s, and reports why',
    async (_, values, message) => {
      const task = await scaffolder.run(TEMPLATE, {
        component: SHOP,
        stages: [{ name: 'dev' }],
        deployment: 'reported',
        ...values,
      });

      expect(task.status).toBe('failed');
      expect(task.log).toContain(message);
      expect(repo.pulls).toEqual([]);
    },
  );

  it("does not use Backstage's credentials if user credentials are required", async () => {
    await backend.stop();
    await start({ requireScmUserCredentials: true });

    const task = await scaffolder.run(TEMPLATE, {
      component: SHOP,
      stages: [{ name: 'dev' }],
      deployment: 'reported',
    });

    expect(task.status).toBe('failed');
    expect(task.log).toContain("Provide the user's token.");
  });
});
