import {
  CHART,
  deployment,
  forEach,
  helmRelease,
  IMAGE,
  overlays,
} from './__testUtils__/repositories';
import { useInit } from './__testUtils__/useInit';

const { commit, git, init, read, run } = useInit({
  env: { PATH: process.env.PATH },
});
const BOTH = ['dev', 'prod'];
const web = (tag: string) => deployment('web', `${IMAGE}:${tag}`);
const flux = (kind: string, name: string, spec: object) => ({
  apiVersion: 'toolkit.fluxcd.io/v1',
  kind,
  metadata: { name },
  spec,
});
const ownedPaths = async () =>
  (await read('app-config.promotions.yaml')).promotions.environments.at(-1).owns
    .repositories[0].paths;

describe('branches that are named for environments', () => {
  it('proposes no production on the dev branch, and lists the other branch', async () => {
    await commit({ 'shop/web.yaml': web('1.0.0') });
    git('checkout', '-qb', 'eu-dev');
    git(
      '-c',
      'user.name=a',
      '-c',
      'user.email=a@example.com',
      'commit',
      '-qm',
      'a',
    );
    git('update-ref', 'refs/remotes/origin/eu-prod', 'HEAD');
    git('branch', 'feature-for-prod');
    git('branch', 'dependabot/production-feature');
    const args = ['init', 'shop', 'gitops'];

    for (const options of [[], ['--stage', 'production=shop']]) {
      const { code, stderr } = await run([...args, ...options]);
      expect(code).toBe(2);
      expect(stderr).toContain(
        '\n  promotions init shop gitops --stage dev=shop/web.yaml\n',
      );
    }
    const { stdout } = await run([...args, '--stage', 'dev=shop/web.yaml']);
    expect(stdout).toMatch(
      /on branch eu-dev\n +Rendered[^]*No stage is production[^]*left out.*\n +eu-prod is a branch/,
    );
    expect(stdout).not.toContain('feature');
  });

  it('protects a production folder on such a branch, but does not prove it', async () => {
    await commit(overlays(BOTH));
    git('checkout', '-qb', 'develop');

    expect((await init({})).checks).toEqual(['dev proven', 'prod not-checked']);
    expect(await ownedPaths()).toContain('overlays/prod');
  });
});

describe('the subscription', () => {
  const tags = (dev: string) => ({
    'dev/web.yaml': web(dev),
    'prod/web.yaml': web('1.0.0'),
  });

  it('includes pre-releases of a chart that uses one', async () => {
    const dependencies = [
      {
        name: 'shop',
        version: '1.0.0-0.dev.3',
        repository: 'https://charts.example.com',
      },
    ];
    const { spec } = await init({ 'prod/Chart.yaml': { dependencies } });
    expect(spec.origins[0].subscriptions[0].chart.constraint).toBe('>=0.0.0-0');
  });

  it('includes pre-releases of an image that uses one', async () => {
    expect((await init(tags('1.1.0-rc.1'))).spec.image.constraint).toBe(
      '>=0.0.0-0',
    );
  });

  it('names a version in use that it excludes', async () => {
    expect((await init(tags('main-1a2b3c4'))).guesses.join()).toContain(
      'main-1a2b3c4 is in use',
    );
  });

  it("admits Flux's fractions, and names production's own ImagePolicy", async () => {
    const pod = (tag: string, policy: string) =>
      `kind: Pod\nspec:\n  containers:\n    - image: ${IMAGE}:${tag} # {"$imagepolicy": "flux:${policy}"}\n`;
    const { spec, guesses } = await init({
      'policy.yaml': flux('ImagePolicy', 'builds', {
        filterTags: { pattern: '^b-(?P<ts>[0-9.]+)$', extract: '$ts' },
        policy: { numerical: { order: 'asc' } },
      }),
      'dev/pod.yaml': pod('b-20260721.0758', 'builds'),
      'prod/pod.yaml': pod('b-20260708.1353-approved', 'approved'),
    });
    expect(spec.image.select).toBe('lexical');
    expect(guesses.join()).toContain(
      'prod/pod.yaml follows another ImagePolicy',
    );
  });
});

describe("production's paths", () => {
  it('omit the siblings in a shared parent, and are listed with the wide grant', async () => {
    const { guesses, nextSteps } = await init(
      {
        'all/kustomization.yaml': { resources: [...BOTH, 'logs'] },
        'all/logs/kustomization.yaml': { resources: ['logs.yaml'] },
        'all/logs/logs.yaml': deployment('logs', 'acme/agent:1'),
        ...forEach(BOTH, name => ({
          [`all/${name}/kustomization.yaml`]: { resources: ['shop.yaml'] },
          [`all/${name}/shop.yaml`]: helmRelease(name, {
            values: { image: `${IMAGE}:1.0.0` },
          }),
        })),
      },
      '--cluster',
      'eu',
    );
    expect(await ownedPaths()).toEqual(['all/prod']);
    expect(guesses.join()).toMatch(/names: \['\*'\][^]*owns all\/prod\./);
    expect(nextSteps.join()).toContain('service account');
  });

  it('omit Kustomizations of other sources, and the other components of their own', async () => {
    await init({
      ...overlays(BOTH, 'shop/'),
      'apps/kustomization.yaml': { resources: ['../shop/overlays/prod'] },
      'apps.yaml': flux('Kustomization', 'apps', { path: 'apps' }),
      'patch.yaml': flux('Kustomization', 'flux-system', { prune: true }),
      'tools.yaml': [
        flux('GitRepository', 'tools', { url: 'https://example.com/tools' }),
        ...['OCIRepository', 'GitRepository'].map(kind =>
          flux('Kustomization', kind, {
            path: './',
            sourceRef: { kind, name: 'tools' },
          }),
        ),
      ],
    });
    expect(await ownedPaths()).toEqual([
      'shop/overlays/prod',
      'shop/base',
      'apps/kustomization.yaml',
      'apps.yaml',
    ]);
  });
});

it('proposes no second production for the folder around the stages', async () => {
  const { commands } = await init({
    'shop/base/kustomization.yaml': { resources: ['web.yaml'] },
    'shop/base/web.yaml': web('1.0.0'),
    'shop/kustomization.yaml': { resources: ['base'] },
    ...forEach(['tt02', 'prod'], name => ({
      [`shop/${name}/kustomization.yaml`]: { resources: ['../base'] },
    })),
  });
  const named = await init(
    {},
    '--stage',
    'tt02=shop/tt02',
    '--stage',
    'prod=shop/prod',
    '--stage',
    'live=shop',
  );

  expect(commands![0]).toMatch(
    /--stage tt02=shop\/tt02 --stage prod=shop\/prod$/,
  );
  expect(named.checks).toEqual(['tt02 proven', 'prod proven', 'live proven']);
});

it('proposes templates as stages, and does not prove a placeholder', async () => {
  const { commands } = await init(
    forEach(BOTH, name => ({ [`web-${name}.tmpl`]: web('__IMAGE_TAG__') })),
  );
  const { stdout } = await run(commands![0].split(' ').slice(1));

  expect(JSON.parse(stdout).stages).toMatchObject(
    BOTH.map(name => ({
      name,
      check: {
        status: 'not-checked',
        reason: expect.stringContaining('placeholder'),
      },
    })),
  );
});

it('does not prove a stage whose image Argo CD overrides', async () => {
  const { checks } = await init({
    ...overlays(BOTH),
    'overlays/dev/.argocd-source-shop.yaml': {
      kustomize: { images: [`${IMAGE}:2.0.0`] },
    },
  });
  expect(checks).toEqual(['dev not-checked', 'prod proven']);
});

it('names the remote dependency that a chart fails without', async () => {
  const dependencies = [
    {
      name: 'common',
      version: '1.0.0',
      repository: 'https://charts.example.com',
    },
  ];
  const { stages } = await init({
    ...CHART,
    'chart/Chart.yaml': {
      apiVersion: 'v2',
      name: 'web',
      version: '1.0.0',
      dependencies,
    },
    'chart/templates/web.yaml': '{{ include "common.pod" . }}',
    'chart/values-prod.yaml': { image: { tag: '1.0.0' } },
  });
  expect(stages[0].check.reason).toMatch(
    /without .*common.*helm failed.*no template/,
  );
});

it('proposes only the images that relate to the name', async () => {
  await commit({
    'shop/api/web.yaml': deployment('web', 'acme/backend:1'),
    'tools/job.yaml': deployment('job', 'alpine:3'),
  });
  const { stderr } = await run(['init', 'shop-api', 'gitops']);

  expect(stderr).toContain('--image acme/backend');
  expect(stderr).not.toContain('alpine');
});
