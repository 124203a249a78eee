import {
  deployment,
  forEach,
  IMAGE,
  overlays,
  URL,
} from './__testUtils__/repositories';
import { useInit } from './__testUtils__/useInit';

const { init, read, run } = useInit({ env: { PATH: process.env.PATH } });
const BOTH = ['dev', 'prod'];
const PROVEN = ['dev proven', 'prod proven'];
const VERSION = '${{ freight.version }}';

const flux = (kind: string, name: string, spec: object) => ({
  apiVersion: 'toolkit.fluxcd.io/v1',
  kind,
  metadata: { name, namespace: 'flux-system' },
  spec,
});

it('keeps the digest pin of an image with an alias', async () => {
  const digest = `sha256:${'b'.repeat(64)}`;
  const { checks, stages, spec } = await init({
    ...overlays([], '', 'web'),
    ...forEach(BOTH, name => ({
      [`${name}/kustomization.yaml`]: {
        resources: ['../base'],
        images: [{ name: 'web', newName: IMAGE, digest }],
      },
    })),
  });

  expect(checks).toEqual(PROVEN);
  expect(stages[0].version).toBe(digest);
  expect(spec.stages[1].promotion.kustomize.images[0].digest).toContain(
    '.digest',
  );
});

it("selects tags as Flux's ImagePolicy does, and watches the stages with markers", async () => {
  const { checks, spec, guesses } = await init({
    'policy.yaml': flux('ImagePolicy', 'builds', {
      filterTags: {
        pattern: String.raw`^main-(?P<build>\d+)`,
        extract: '$build',
      },
      policy: { numerical: { order: 'asc' } },
    }),
    ...forEach(BOTH, name => ({
      [`${name}/pod.yaml`]: `kind: Pod
metadata: { name: web }
spec:
  containers:
    - name: web
      image: ${IMAGE}:main-7 # {"$imagepolicy": "flux-system:builds"}
`,
    })),
  });

  expect(checks).toEqual(PROVEN);
  expect(spec.image).toEqual({
    repository: IMAGE,
    select: 'numeric',
    regex: String.raw`main-(?P<build>\d+).*`,
    extract: '$build',
  });
  expect(guesses.join()).toMatch(/dev is external.*prod is external/);
});

it('lets two components share a Flux Kustomization', async () => {
  const { checks, leftOut } = await init({
    ...overlays(BOTH, 'shop/'),
    ...overlays(BOTH, 'cart/', 'acme/cart'),
    'cart/base/deployment.yaml': deployment('cart', 'acme/cart'),
    ...forEach(BOTH, name => ({
      [`apps/${name}/kustomization.yaml`]: {
        resources: ['shop', 'cart'].map(it => `../../${it}/overlays/${name}`),
      },
      [`flux/${name}.yaml`]: flux('Kustomization', `apps-${name}`, {
        path: `apps/${name}`,
      }),
    })),
  });
  const { stdout } = await run(['init', 'cart', 'gitops', '--cluster', 'main']);

  expect([checks, leftOut]).toEqual([PROVEN, []]);
  expect(stdout).toContain('promotions.sharedWith');
  expect(stdout).not.toContain('promotions.entityRef');
});

it("follows the branch of a Kustomization's source", async () => {
  const { checks, spec, guesses } = await init({
    ...overlays(BOTH),
    'flux.yaml': BOTH.flatMap(name => [
      flux('GitRepository', name, {
        url: URL,
        ref: { branch: name === 'dev' ? 'edge' : 'main' },
      }),
      flux('Kustomization', `shop-${name}`, {
        path: `./overlays/${name}`,
        sourceRef: { kind: 'GitRepository', name },
      }),
    ]),
  });

  expect(checks).toEqual(['dev not-checked', 'prod proven']);
  expect(spec.stages[0].promotion.branch).toBe('edge');
  expect(spec.stages[1].promotion.branch).toBeUndefined();
  expect(guesses.join()).toContain('dev is deployed from the branch edge');
});

describe("Helmfile's values", () => {
  const stages = BOTH.flatMap(name => [
    '--stage',
    `${name}=${name}.yaml.gotmpl`,
  ]);
  const files = (text: string) =>
    forEach(BOTH, name => ({ [`${name}.yaml.gotmpl`]: text }));

  it('are changed if they are plain YAML', async () => {
    const { checks } = await init(files(`image: ${IMAGE}:1.0.0`), ...stages);
    expect(checks).toEqual(['dev not-checked', 'prod not-checked']);
  });

  it('are reported as unreadable if they are templates', async () => {
    const text = `{{ if .Values.shop }}\nimage: ${IMAGE}:1.0.0\n{{ end }}`;
    const { code, message } = await init(files(text), ...stages);
    expect([code, message]).toEqual([
      2,
      expect.stringContaining('Cannot read dev.yaml.gotmpl'),
    ]);
  });
});

it('lists the module that discovers images', async () => {
  const { prerequisites } = await init(overlays(BOTH));
  expect(prerequisites.modules).toEqual(['git', 'oci']);
});

it('copies the image to a stage that has a registry of its own', async () => {
  const { checks, spec } = await init({
    'dev/web.yaml': deployment('web', 'ghcr.io/builds/shop:90'),
    'prod/web.yaml': deployment('web', 'ghcr.io/releases/shop:12'),
  });
  const { grants, environments } = (await read('app-config.promotions.yaml'))
    .promotions;
  const url = 'https://ghcr.io/releases/shop';

  expect(checks).toEqual(PROVEN);
  expect(spec.stages[1].promotion.steps[0]).toEqual({
    uses: 'oci-copy',
    with: { from: 'ghcr.io/builds/shop', to: 'ghcr.io/releases/shop' },
  });
  expect(grants[0].repositories).toContainEqual(
    expect.objectContaining({ url, allowRegistryPush: true }),
  );
  expect(environments.at(-1).owns.repositories).toContainEqual({
    url,
    branches: ['*'],
  });
});

describe("another component's tag", () => {
  const other = { 'charts/load-test/values.yaml': { imageTag: 'b3' } };

  it('is passed over for the files named after the component', async () => {
    const pins = forEach(BOTH, name => ({
      [`tags/${name}/shop`]: { imageTag: 'b9' },
    }));
    const { stages } = await init({ ...other, ...pins }, '--image', IMAGE);
    expect(stages.map(({ path }) => path)).toEqual([
      'tags/dev/shop',
      'tags/prod/shop',
    ]);
  });

  it('is not taken if the component has no file', async () => {
    expect(await init(other, '--image', IMAGE)).toMatchObject({
      code: 2,
      written: [],
    });
  });
});

it('stops at a production without a suffix, and prints the command that adds it', async () => {
  const { code, commands } = await init({
    'shop/kustomization.yaml': { resources: ['web.yaml'] },
    'shop/web.yaml': deployment('web', `${IMAGE}:1.0.0`),
    'shop-dev/kustomization.yaml': {
      resources: ['../shop'],
      images: [{ name: IMAGE, newTag: '1.1.0' }],
    },
  });
  const { stdout } = await run(commands![0].split(' ').slice(1));

  expect(code).toBe(2);
  expect(JSON.parse(stdout).stages).toMatchObject([
    { name: 'dev', path: 'shop-dev', check: { status: 'proven' } },
    { name: 'production', path: 'shop/web.yaml', check: { status: 'proven' } },
  ]);
  expect(
    (await read('app-config.promotions.yaml')).promotions.policies,
  ).toMatchObject([
    { name: 'production-approval' },
    { name: 'production-upstream' },
  ]);
});

it('ignores an `images` entry that matches no container', async () => {
  const { checks, spec } = await init({
    ...overlays(['prod']),
    'overlays/dev/kustomization.yaml': {
      resources: ['../../base'],
      images: [{ name: 'former/shop', newTag: 'edge' }],
    },
  });

  expect(checks).toEqual(PROVEN);
  expect(JSON.stringify(spec)).not.toContain('former');
});

it("sets the version of a chart's dependency, and takes no machine image", async () => {
  const repository = 'https://charts.example.com';
  const { spec } = await init({
    'dev/nodes/values.yaml': { machineImage: 'debian-12' },
    ...forEach(BOTH, name => ({
      [`${name}/store/Chart.yaml`]: {
        name: 'store',
        dependencies: ['redis', 'shop'].map(it => ({
          name: it,
          version: '1.0.0',
          repository,
        })),
      },
    })),
  });

  expect(spec.origins[0].subscriptions).toEqual([
    { chart: { repository, chart: 'shop' } },
  ]);
  expect(spec.stages[1].promotion.update).toEqual({
    path: 'prod/store/Chart.yaml',
    set: { 'dependencies[name=shop].version': VERSION },
  });
});

it('lists every other place that has the image', async () => {
  const { checks, leftOut, guesses } = await init({
    ...overlays([...BOTH, 'sales']),
    'overlays/standby/kustomization.yaml': { resources: ['../prod'] },
    'jobs/export.jsonnet': `{ image: '${IMAGE}:0.9.0' }`,
    'jobs/other.jsonnet': `{ image: '${IMAGE}-admin:0.9.0' }`,
    'README.md': IMAGE,
  });

  expect(checks).toEqual(PROVEN);
  expect(leftOut).toEqual([
    { path: 'overlays/sales', reason: 'has 1.0.0' },
    { path: 'overlays/standby', reason: 'inherits its version from prod' },
    { path: 'jobs/export.jsonnet', reason: 'mentions the image' },
  ]);
  expect(guesses.join()).toMatch(
    /neither promoted to nor protected[^]*overlays\/sales/,
  );
});

it('takes the outer overlay if it has containers that the inner ones lack', async () => {
  const { checks, stages } = await init({
    ...overlays(['prod']),
    'overlays/dev/kustomization.yaml': { resources: ['../../base', 'jobs'] },
    'overlays/dev/jobs/kustomization.yaml': { resources: ['job.yaml'] },
    'overlays/dev/jobs/job.yaml': deployment('job', IMAGE),
  });

  expect(checks).toEqual(PROVEN);
  expect(stages[0].check.reason).toMatch(/job.*web|web.*job/);
});

it("leaves out a file that its folder's kustomization does not list", async () => {
  const { spec, leftOut } = await init({
    ...overlays(BOTH),
    'overlays/prod/old.yaml': deployment('web', `${IMAGE}:0.1.0`),
  });

  expect(spec.stages[1].promotion).toEqual({
    kustomize: { path: 'overlays/prod' },
  });
  expect(leftOut).toEqual([
    { path: 'overlays/prod/old.yaml', reason: 'has 0.1.0' },
  ]);
});

it.each(['shop', 'gcr.io/PROJECT/IMAGE:TAG'])(
  'replaces the placeholder %s with the image that the user names',
  async alias => {
    const { commands } = await init({
      ...overlays([], '', alias),
      'dev/kustomization.yaml': { resources: ['../base'] },
      'prod/web.yaml': deployment('web', alias),
    });
    const { spec } = await init({}, '--image', IMAGE);

    expect(commands).toEqual([expect.stringContaining("--image '<image>'")]);
    expect(spec.stages[0].promotion.kustomize.images[0].newName).toBe(IMAGE);
    expect(Object.values(spec.stages[1].promotion.update.set)).toEqual([
      `${IMAGE}:${VERSION}`,
    ]);
  },
);

it('lists an environment whose version cannot be read', async () => {
  const { leftOut } = await init({
    'values-dev.yaml': { image: `${IMAGE}:1.0.0` },
    'values-staging.yaml': { release: '1.0.0' },
    'values-prod.yaml': { image: `${IMAGE}:1.0.0` },
  });
  expect(leftOut).toEqual([
    {
      path: 'values-staging.yaml',
      reason: expect.stringContaining('no readable version'),
    },
  ]);
});
