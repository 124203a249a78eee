import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import kubernetesModule from '@promotions/backstage-plugin-promotions-backend-module-kubernetes';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { parse } from 'yaml';
import {
  IMAGE,
  manifests,
  REPOSITORY,
  resource,
  stage,
  warehouse,
} from './__testUtils__/kargoProject';
import { importPipelines } from './importPipelines';

const promotionTemplate = {
  spec: {
    steps: [
      {
        uses: 'git-clone',
        config: {
          repoURL: REPOSITORY,
          checkout: [{ branch: 'stage/${{ ctx.stage }}', path: './out' }],
        },
      },
      { uses: 'git-push', config: { path: './out' } },
      {
        uses: 'http',
        config: {
          url: 'https://hooks.example.com/deployed',
          headers: [
            { name: 'Authorization', value: "${{ secret('chat').token }}" },
          ],
        },
      },
      {
        uses: 'argocd-update',
        config: { apps: [{ name: 'web-${{ ctx.stage }}' }] },
      },
      {
        uses: 'http',
        if: '${{ ctx.stage == "qa" }}',
        config: { url: 'https://qa.example.com' },
      },
    ],
  },
};

describe('grants', () => {
  function importSteps(steps: object[], subscriptions: object[] = []) {
    const text = manifests(
      warehouse('web', { subscriptions }),
      stage('dev', [], { promotionTemplate: { spec: { steps } } }),
    );
    const { configuration } = importPipelines([{ file: 'kargo.yaml', text }]);
    const { grants, secrets } = parse(configuration).promotions;
    const { name: _, entities: __, ...granted } = grants?.[0] ?? {};
    return { granted, secrets, configuration };
  }
  const sync = (app: object) => ({
    uses: 'argocd-update',
    config: { apps: [app] },
  });
  const request = (url: string) => ({ uses: 'http', config: { url } });

  it('names each repository of a registry, and each Application', () => {
    const { granted } = importSteps(
      [sync({ name: 'web' }), sync({ name: 'db', namespace: 'data' })],
      [
        { image: { repoURL: IMAGE } },
        { image: { repoURL: 'nginx' } },
        { chart: { repoURL: 'oci://registry.example.com/charts/db' } },
        { chart: { repoURL: 'https://charts.example.com', name: 'cache' } },
      ],
    );

    expect(granted).toEqual({
      repositories: [
        { url: `https://${IMAGE}` },
        { url: 'https://docker.io/library/nginx' },
        { url: 'https://registry.example.com/charts/db' },
        { url: 'https://charts.example.com' },
      ],
      clusters: [
        { cluster: 'main', namespaces: ['argocd'], names: ['web'] },
        { cluster: 'main', namespaces: ['data'], names: ['db'] },
      ],
    });
  });

  it.each([
    [
      'yaml-update',
      {
        path: './src/web/${{ ctx.stage }}.yaml',
        updates: [{ key: 'a', value: 'b' }],
      },
      ['web/dev.yaml'],
    ],
    [
      'kustomize-set-image',
      { path: 'src/web/dev' },
      ['web/dev/[Kk]ustomization*'],
    ],
    [
      'copy',
      { inPath: 'src/a', outPath: 'src/web/${{ ctx.targetFreight.alias }}/a' },
      ['web'],
    ],
    ['git-clear', { path: './src' }, ['**']],
  ])('limits the repository to what %s writes', (uses, config, paths) => {
    const clone = (repoURL: string, path: string) => ({
      uses: 'git-clone',
      config: { repoURL, checkout: [{ branch: 'main', path }] },
    });
    const { granted, configuration } = importSteps(
      [
        clone(REPOSITORY, './src'),
        clone('https://git.example.com/charts.git', './charts'),
        { uses: 'delete', config: { path: './charts/a' } },
        { uses, config },
        { uses: 'git-commit', config: { path: './src', message: 'Update' } },
        { uses: 'git-push', config: { path: './src' } },
      ],
      [{ image: { repoURL: IMAGE } }],
    );

    expect(granted.repositories.slice(1)).toEqual([
      { url: REPOSITORY, paths },
      { url: 'https://git.example.com/charts.git' },
    ]);
    expect(configuration.includes('write anywhere')).toBe(paths[0] === '**');
  });

  it('grants nothing for a step that was not imported', () => {
    const url = "https://ci.example.com/${{ secret('ci').token }}";
    const { granted, secrets } = importSteps([
      { uses: 'http', config: { url, mode: 'x' } },
    ]);

    expect([granted, secrets]).toEqual([{}, undefined]);
  });

  const argocd = { cluster: 'main', namespaces: ['argocd'] };
  it.each([
    [
      sync({ name: 'web-${{ ctx.targetFreight.alias }}' }),
      { clusters: [{ ...argocd, names: ['web-*'] }] },
      'only at run time',
    ],
    [
      sync({ selector: { matchLabels: { app: 'web' } } }),
      { clusters: [argocd] },
      'only at run time',
    ],
    [
      sync({ name: 'web', namespace: '${{ ctx.targetFreight.alias }}' }),
      {},
      'only at run time',
    ],
    [request('https://*.example.com/'), {}, 'not a plain address'],
    [
      request('http://localhost:7007/'),
      { hosts: [{ host: 'localhost:7007', allowLoopback: true }] },
      'Remove it unless',
    ],
  ])('asks for a decision about %j', (step, expected, comment) => {
    const { granted, configuration } = importSteps([step]);

    expect(granted).toEqual(expected);
    expect(configuration).toContain(comment);
  });
});

describe('environments', () => {
  const update = (path: string) => ({
    uses: 'yaml-update',
    config: { path: `./src/${path}`, updates: [{ key: 'a', value: 'b' }] },
  });
  const OWN = 'web/${{ ctx.stage }}';

  it.each([
    ['its file', [update(`${OWN}.yaml`)], ['web/dev.yaml', 'web/prod.yaml']],
    [
      'its overlay',
      [{ uses: 'kustomize-set-image', config: { path: `./src/${OWN}` } }],
      ['web/dev', 'web/prod'],
    ],
    [
      'no shared file',
      [update(`${OWN}.yaml`), update('versions.yaml')],
      ['web/dev.yaml', 'web/prod.yaml'],
    ],
    [
      'no file that another stage parses',
      [
        {
          uses: 'yaml-parse',
          config: {
            path: './src/web/prod.yaml',
            outputs: [{ name: 'a', fromExpression: 'a' }],
          },
        },
        update(`${OWN}.yaml`),
      ],
      ['web/dev.yaml'],
    ],
    [
      'no folder that only contains its file',
      [update(`${OWN}/\${{ ctx.targetFreight.alias }}.yaml`)],
      [],
    ],
  ])('let a stage own %s', (_, edits, paths) => {
    const checkout = [{ branch: 'main', path: './src' }];
    const steps = [
      { uses: 'git-clone', config: { repoURL: REPOSITORY, checkout } },
      ...edits,
      { uses: 'git-commit', config: { path: './src', message: 'Update' } },
      { uses: 'git-push', config: { path: './src' } },
    ];
    const spec = { promotionTemplate: { spec: { steps } } };
    const text = manifests(
      warehouse('web', { subscriptions: [{ image: { repoURL: IMAGE } }] }),
      stage('dev', [], spec),
      stage('prod', ['dev'], spec),
    );
    const { configuration } = importPipelines([{ file: 'kargo.yaml', text }]);

    expect(parse(configuration).promotions.environments ?? []).toEqual(
      paths.map((path, index) => ({
        name: ['dev', 'prod'][index],
        owns: { repositories: [{ url: REPOSITORY, paths: [path] }] },
      })),
    );
  });
});

describe("the administrators' file", () => {
  let backend: RunningBackend;
  afterEach(() => backend.stop());

  it('configures a backend so that only the imported entity passes, with its policy', async () => {
    const text = manifests(
      resource('ProjectConfig', 'shop', {
        promotionPolicies: [{ stage: 'dev', autoPromotionEnabled: true }],
      }),
      // Without subscriptions and freight, the backend makes no request.
      warehouse('web', { subscriptions: [] }),
      stage('dev', [], { promotionTemplate }),
      stage('prod', ['dev'], { promotionTemplate }),
    );
    const { pipelines, configuration } = importPipelines([
      { file: 'kargo.yaml', text },
    ]);
    const config = parse(
      configuration.replace('${PROMOTIONS_SHOP_CHAT_TOKEN}', 'a-long-token'),
    );
    expect(config.promotions.policies).toMatchObject([
      { environments: ['dev'] },
    ]);
    backend = await startBackend({
      features: [gitModule, kubernetesModule],
      config,
      documents: { shop: pipelines[0].text, other: pipelines[0].text },
    });

    const { items } = await backend.client.listPipelines({});
    const [shop, other] = ['shop', 'other'].map(name =>
      items.find(({ entityRef }) => entityRef === `component:default/${name}`)!,
    );
    expect(shop.document.errors).toEqual([]);
    // Also the step that no stage runs needs its grant.
    expect(JSON.stringify(other.document.errors)).toMatch(/qa\.example\.com/);
    const { stages } = await backend.client.getBoard(shop.id);
    expect(stages).toMatchObject([
      {
        name: 'dev',
        environment: { name: 'dev' },
        autoPromotion: { enabled: true },
      },
      {
        name: 'prod',
        environment: { name: 'prod' },
        autoPromotion: { enabled: false },
      },
    ]);
  });
});
