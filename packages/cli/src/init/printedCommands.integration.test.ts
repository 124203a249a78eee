import {
  application,
  deployment,
  Files,
  forEach,
  helmRelease,
  IMAGE,
  overlays,
  URL,
} from './__testUtils__/repositories';
import { Pipeline, useInit } from './__testUtils__/useInit';

const { commit, git, init } = useInit({ env: { PATH: process.env.PATH } });
const BOTH = ['dev', 'prod'];
const PROVEN = ['dev proven', 'prod proven'];

const image = (tag: string, repository?: string) => ({
  image: { repository, tag },
});
const apps = (names: string[], root = 'overlays'): Files => ({
  [`${root}/apps.yaml`]: names.map(it =>
    application(it, { path: `${root}/${it}` }),
  ),
});

/** A chart, with `values-<name>.yaml` for each name. */
const chart = (
  root: string,
  names: string[],
  values = (_name: string) => image('1.1.0'),
): Files => ({
  [`${root}/Chart.yaml`]: { apiVersion: 'v2', name: 'web', version: '0.1.0' },
  [`${root}/values.yaml`]: image('1.0.0', IMAGE),
  [`${root}/templates/web.yaml`]: deployment(
    'web',
    '{{.Values.image.repository}}:{{.Values.image.tag}}',
  ),
  ...forEach(names, it => ({ [`${root}/values-${it}.yaml`]: values(it) })),
});
const imagePerStage = (root: string, owner: string) => ({
  ...chart(root, BOTH, it =>
    image(`${it}-1a2b3c4`, `${owner}/${it === 'dev' ? 'dev-' : ''}api`),
  ),
  [`${root}/values.yaml`]: {},
  'cart/web.yaml': deployment('cart', 'acme/cart:2.0.0'),
});

/** Lists the stages. `!` marks those that production owns. */
const summarize = ({ stages, owned }: Pipeline) =>
  stages
    .map(
      ({ name, path }) => `${name}=${path}${owned.includes(path) ? '!' : ''}`,
    )
    .join(' ');

it.each<[string, Files, string[]]>([
  [
    "a chart's test values and examples",
    {
      ...chart('c', BOTH),
      'c/ci/test-values.yaml': image('0.1.0'),
      'examples/staging/web.yaml': deployment('web', `${IMAGE}:0.1.0`),
    },
    ['dev=c/values-dev.yaml prod=c/values-prod.yaml!'],
  ],
  [
    'an overlay that nothing deploys',
    { ...overlays(['dev', 'qa', 'prod']), ...apps(BOTH) },
    ['dev=overlays/dev prod=overlays/prod!'],
  ],
  [
    'a production that nothing here deploys',
    { ...overlays(['dev', 'qa', 'prod']), ...apps(['dev', 'qa']) },
    [
      'dev=overlays/dev qa=overlays/qa prod=overlays/prod!',
      'dev=overlays/dev qa=overlays/qa',
    ],
  ],
  [
    'manifests for tests',
    {
      ...overlays(BOTH),
      'test/e2e/web.yaml': deployment('web', `${IMAGE}:0.1.0`),
    },
    ['dev=overlays/dev prod=overlays/prod!'],
  ],
  [
    'an old values file, and one with secrets',
    {
      ...chart('shop', [...BOTH, 'prod-old']),
      'shop/values-prod-vault.yaml': { password: 'a' },
    },
    ['dev=shop/values-dev.yaml prod=shop/values-prod.yaml!'],
  ],
  [
    'defaults that may be production',
    chart('c', ['dev']),
    [
      'dev=c/values-dev.yaml production=c/values.yaml!',
      'dev=c/values-dev.yaml',
    ],
  ],
  [
    'an image name for each stage',
    imagePerStage('shop', 'acme'),
    ['dev=shop/values-dev.yaml prod=shop/values-prod.yaml!'],
  ],
])('prints only right commands for %s', async (_, files, expected) => {
  const { pipelines } = await init(files);
  const checks = pipelines.flatMap(it => it.stages).map(it => it.check.status);

  expect(pipelines.map(summarize)).toEqual(expected);
  expect(new Set(checks)).toEqual(new Set(['proven']));
});

it('asks about a doubted path after the image is chosen', async () => {
  const { commands, pipelines } = await init({
    ...overlays(['dev', 'qa', 'prod'], 'shop-api/', 'acme/api'),
    ...apps(['dev', 'qa'], 'shop-api/overlays'),
    'shop-ui/prod/web.yaml': deployment('web', 'acme/ui:2.0.0'),
    ...apps(['prod'], 'shop-ui'),
  });

  expect(commands![0]).toMatch(/--image acme\/api$/);
  expect(commands!.join()).not.toContain('shop-api/overlays/prod');
  expect(pipelines[0].warnings).toContainEqual(
    expect.stringContaining('known to deploy: shop-api/overlays/prod'),
  );
});

it('first proposes a deployed environment with an unknown name, and says where it goes', async () => {
  const { headings } = await init(
    forEach([...BOTH, 'dr'], name => ({
      [`${name}/shop/web.yaml`]: deployment('web', `${IMAGE}:1.0.0`),
      [`${name}.yaml`]: application(name, { path: `${name}/shop` }),
    })),
  );

  expect(headings![0]).toEqual([
    'dev, dr, prod: shop at 1.0.0',
    expect.stringContaining('are not production: dr'),
  ]);
});

it("protects every production file on another environment's branch", async () => {
  await commit({
    ...imagePerStage('shop', 'old'),
    ...imagePerStage('shop/eu', 'eu'),
  });
  git('checkout', '-qb', 'staging');
  const { pipelines } = await init({});

  expect(pipelines.map(it => `${it.image} ${summarize(it)}`)).toEqual([
    'eu/dev-api dev=shop/eu/values-dev.yaml prod=shop/eu/values-prod.yaml!',
    'old/dev-api dev=shop/values-dev.yaml prod=shop/values-prod.yaml!',
    'eu/dev-api eu-dev=shop/eu/values-dev.yaml dev=shop/values-dev.yaml eu-prod=shop/eu/values-prod.yaml! prod=shop/values-prod.yaml!',
  ]);
});

it('names every proposed stage for the environment of its path', async () => {
  await commit({ ...chart('a', ['prod']), ...chart('a/eu', ['prod']) });
  git('checkout', '-qb', 'staging');

  expect((await init({})).pipelines.map(summarize).at(-1)).toBe(
    'eu-prod=a/eu/values-prod.yaml! prod=a/values-prod.yaml!',
  );
});

it('warns of a production file in another stage', async () => {
  const { warnings } = await init(
    overlays(BOTH),
    '--stage=qa=overlays/prod',
    '--stage=prod=overlays/dev',
  );
  expect(warnings.join()).toContain('their stages are not: overlays/prod');
});

it('takes the image of each folder from its common file', async () => {
  const site = (root: string, repository: string) => ({
    [`${root}/common.yaml`]: { shop: { image: { repository } } },
    ...forEach(BOTH, it => ({
      [`${root}/${it}/values.yaml`]: { shop: image('sha-1a2b3c4') },
    })),
  });
  const { pipelines } = await init({
    ...site('infra', IMAGE),
    ...site('lab/infra', 'acme/lab'),
  });

  expect(pipelines.map(it => `${it.image} ${summarize(it)}`)).toEqual([
    `${IMAGE} dev=infra/dev/values.yaml prod=infra/prod/values.yaml!`,
    'acme/lab dev=lab/infra/dev/values.yaml prod=lab/infra/prod/values.yaml!',
  ]);
});

it('ignores an object that deploys the same path of another repository', async () => {
  const flux = (kind: string, name: string, spec: object) => ({
    apiVersion: 'toolkit.fluxcd.io/v1',
    kind,
    metadata: { name },
    spec,
  });
  const deploy = (name: string, stage: string, source: string) =>
    flux('Kustomization', name, {
      path: `overlays/${stage}`,
      sourceRef: { kind: 'GitRepository', name: source },
    });
  const other = 'https://git.example.com/acme/cart.git';
  const result = await init(
    {
      ...overlays(BOTH),
      'flux.yaml': [
        flux('GitRepository', 'own', { url: URL }),
        flux('GitRepository', 'cart', { url: other }),
        ...BOTH.map(it => deploy(`shop-${it}`, it, 'own')),
        deploy('cart', 'dev', 'cart'),
        application('cart', { repoURL: other, path: 'overlays/prod' }),
      ],
    },
    '--cluster=eu',
  );

  expect(result.stages.map(it => it.object?.name)).toEqual([
    'shop-dev',
    'shop-prod',
  ]);
  expect(JSON.stringify(result)).not.toContain('cart');
});

it.each(['stable', 'shop-0.1.0'])(
  'warns that production deploys the git tag %s',
  async tag => {
    await commit({
      ...overlays(BOTH),
      'apps.yaml': [
        application('dev', { path: 'overlays/dev' }),
        application('prod', { path: 'overlays/prod', targetRevision: tag }),
      ],
    });
    git(
      '-c',
      'user.name=Ada',
      '-c',
      'user.email=a@example.com',
      'commit',
      '-m.',
    );
    git('tag', 'stable');
    const { stages, checks, warnings } = await init({});

    expect([stages[1].branch, checks]).toEqual(['main', PROVEN]);
    expect(warnings).toEqual([
      expect.stringContaining(`prod deploys the git tag ${tag}`),
    ]);
  },
);

describe('services that have the same version', () => {
  const SERVICES = ['cart', 'shop'];
  const WARNING =
    'Promotions also write the version of shop to other services: ghcr.io/acme/cart.';
  const inBases = (resource: (name: string, repository: string) => object) =>
    forEach(SERVICES, name => ({
      [`base/${name}/kustomization.yaml`]: { resources: ['all.yaml'] },
      [`base/${name}/all.yaml`]: resource(name, `ghcr.io/acme/${name}`),
    }));
  const resources = SERVICES.map(name => `../base/${name}`);
  const patch = (name: string) => `---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: ${name} }
spec:
  values:
    image:
      tag: 1.4.0 # {"$imagepolicy": "flux-system:${name}:tag"}
`;
  const patches: Files = {
    ...inBases((name, repository) => ({
      ...helmRelease(undefined, { values: image('1.0.0', repository) }),
      metadata: { name },
    })),
    ...forEach(BOTH, stage => ({
      [`${stage}/patches.yaml`]: SERVICES.map(patch).join(''),
      [`${stage}/kustomization.yaml`]: {
        resources,
        patches: [{ path: 'patches.yaml' }],
      },
    })),
  };
  const values = forEach(SERVICES, name =>
    forEach(BOTH, stage => ({
      [`${name}/values-${stage}.yaml`]: image(
        stage === 'dev' ? '2.4.0' : '2.3.0',
        `ghcr.io/acme/${name}`,
      ),
    })),
  );
  const overlay = {
    ...inBases(deployment),
    ...forEach(BOTH, stage => ({
      [`${stage}/kustomization.yaml`]: {
        resources,
        images: SERVICES.map(it => ({
          name: `ghcr.io/acme/${it}`,
          newTag: '1.4.0',
        })),
      },
    })),
  };

  it.each([
    ['one file of patches', patches],
    ['separate values files', values],
    ['one overlay', overlay],
  ])(
    'are changed only by the last command, with a warning, in %s',
    async (_, files) => {
      const { commands, headings, pipelines } = await init(files);

      expect(commands!.map(it => it.includes('cart'))).toEqual([false, true]);
      expect(pipelines[0].warnings).not.toContain(WARNING);
      expect(headings![1]).toContain(`Warning: ${WARNING}`);
      expect(pipelines[1].warnings).toContain(WARNING);
    },
  );

  it('have every base of the written production file protected', async () => {
    const { pipelines } = await init({
      ...patches,
      'base/shop/kustomization.yaml': { resources: ['all.yaml', '../common'] },
      'base/common/kustomization.yaml': { resources: [] },
    });
    const owned = ['prod', 'base/cart', 'base/shop', 'base/common'];

    expect(pipelines.map(it => it.owned)).toEqual([owned, owned]);
  });

  it("follow the component's own ImagePolicy", async () => {
    const { pipelines } = await init({
      ...patches,
      ...forEach(SERVICES, name => ({
        [`policies/${name}.yaml`]: {
          apiVersion: 'image.toolkit.fluxcd.io/v1',
          kind: 'ImagePolicy',
          metadata: { name },
          spec: { policy: { semver: { range: '1.x' } } },
        },
      })),
    });
    const notes = [expect.stringContaining('in policies/shop.yaml')];

    expect(
      pipelines.map(it => it.guesses.filter(g => g.includes('ImagePolicy'))),
    ).toEqual([notes, notes]);
  });
});

it('suggests a similar name, and prints no command with the misspelled one', async () => {
  const { code, message, commands } = await init({
    ...overlays(BOTH, 'a/', 'acme/shpo'),
    ...overlays(BOTH, 'b/', 'acme/cart'),
  });

  expect([code, commands]).toEqual([2, undefined]);
  expect(message).toContain('Did you mean `shpo`?');
  expect((await init({}, '--image=acme/shpo')).checks).toEqual(PROVEN);
});
