import { TestServer } from '@promotions/testkit/net';
import { mkdir, readFile, rename, symlink, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import {
  application,
  deployment,
  Files,
  forEach,
  helmRelease,
  IMAGE,
  overlays,
} from '../__testUtils__/repositories';
import { useInit } from '../__testUtils__/useInit';

const { commit, folder, git, init, run } = useInit({
  env: { PATH: process.env.PATH },
});
const BOTH = ['dev', 'prod'];
const TAG = '{{ .Values.image.tag }}';

/** A chart with one container for each image, and values for each stage. */
function chart(images: string[], metadata: object = {}): Files {
  const containers = images.map(image => ({ name: 'web', image }));
  return {
    'chart/Chart.yaml': {
      apiVersion: 'v2',
      name: 'web',
      version: '1.0.0',
      ...metadata,
    },
    'chart/values.yaml': { image: { repository: IMAGE, tag: '' } },
    'chart/templates/pod.yaml': JSON.stringify({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'web', labels: { version: TAG } },
      spec: { containers },
    }),
    ...forEach(BOTH, name => ({
      [`chart/values-${name}.yaml`]: { image: { tag: '1.0.0' } },
    })),
  };
}

it('proves the values of a chart with a local dependency, and leaves the checkout alone', async () => {
  const dependencies = [
    { name: 'names', version: '1.0.0', repository: 'file://../names' },
  ];
  const { checks, stages } = await init({
    ...chart(['{{ include `repository` . }}:{{ .Values.image.tag }}'], {
      dependencies,
    }),
    'names/Chart.yaml': {
      apiVersion: 'v2',
      name: 'names',
      version: '1.0.0',
      type: 'library',
    },
    'names/templates/_names.tpl': `{{ define "repository" }}${IMAGE}{{ end }}`,
  });

  expect(checks).toEqual(['dev proven', 'prod proven']);
  expect(stages[1].check.changes).toEqual([
    {
      file: 'chart/values-prod.yaml',
      lines: ['-   tag: 1.0.0', '+   tag: 999.0.0-trial'],
    },
  ]);
  expect(git('diff')).toBe('');
});

it('renders the chart of a HelmRelease only if it is in the repository', async () => {
  const release = (kind: string) =>
    helmRelease(undefined, {
      chart: { spec: { chart: 'chart', sourceRef: { kind } } },
      values: { image: { repository: IMAGE, tag: '1.0.0' } },
    });
  const { checks } = await init(
    {
      ...chart([`${IMAGE}:${TAG}`]),
      'dev/shop.yaml': release('GitRepository'),
      'prod/shop.yaml': release('HelmRepository'),
    },
    ...BOTH.flatMap(name => ['--stage', `${name}=${name}`]),
  );

  expect(checks).toEqual(['dev proven', 'prod not-checked']);
});

it('does not prove a stage in which a container keeps the old version', async () => {
  const { stages } = await init(chart([`${IMAGE}:${TAG}`, `${IMAGE}:0.9.0`]));

  expect(stages[0].check).toMatchObject({
    status: 'not-checked',
    reason: expect.stringContaining(`keeps ${IMAGE}:0.9.0`),
  });
});

it.each<[string, Files, string]>([
  [
    'the chart ignores the tag',
    chart([`${IMAGE}:0.9.0`]),
    `Pod web keeps ${IMAGE}:0.9.0`,
  ],
  [
    'the chart changes the tag',
    chart([`${IMAGE}:v${TAG}`]),
    `gets ${IMAGE}:v999`,
  ],
  [
    'a digest overrides the tag',
    chart([`${IMAGE}:${TAG}@sha256:ab`]),
    '@sha256:ab',
  ],
  [
    'another image has the same tag',
    chart([`${IMAGE}:${TAG}`, `acme/cart:${TAG}`]),
    'also changes acme/cart',
  ],
  [
    'production inherits from dev',
    {
      ...overlays(['dev']),
      'overlays/prod/kustomization.yaml': { resources: ['../dev'] },
    },
    'dev: it also changes overlays/prod',
  ],
  [
    'production reads the values of dev',
    {
      ...chart([`${IMAGE}:${TAG}`]),
      'chart/values-prod.yaml': { replicas: 3 },
      'dev.yaml': application('a', {
        path: 'chart',
        helm: { valueFiles: ['values-dev.yaml'] },
      }),
      'prod.yaml': application('b', {
        path: 'chart',
        helm: { valueFiles: ['values-dev.yaml', 'values-prod.yaml'] },
      }),
    },
    'dev: it also changes chart/values-prod.yaml',
  ],
  [
    'an outer overlay patches the image',
    {
      ...overlays(BOTH),
      'clusters/prod/kustomization.yaml': {
        resources: ['../../overlays/prod'],
        patches: [
          { patch: JSON.stringify(deployment('web', `${IMAGE}:0.9.0`)) },
        ],
      },
    },
    `prod: Deployment web keeps ${IMAGE}:0.9.0 in clusters/prod`,
  ],
])('writes nothing if %s', async (_, files, reason) => {
  expect(await init(files)).toMatchObject({
    code: 2,
    written: [],
    message: expect.stringContaining(reason),
  });
});

const SHOP = chart([`${IMAGE}:${TAG}`]);

it.each<[string, Files, string]>([
  [
    'an image with a similar name changes too',
    chart([`${IMAGE}:${TAG}`, `${IMAGE}-admin:${TAG}`]),
    `it also changes ${IMAGE}-admin in Pod web`,
  ],
  [
    'images in a folder with its name change too',
    chart([IMAGE, `${IMAGE}/api`, `${IMAGE}/ui`].map(it => `${it}:${TAG}`)),
    `it also changes ${IMAGE}/api in Pod web, ${IMAGE}/ui in Pod web`,
  ],
  [
    'a dependency is remote',
    chart([`${IMAGE}:${TAG}`], {
      dependencies: [
        { name: 'cache', version: '1.0.0', repository: 'oci://example.com' },
      ],
    }),
    'helm ran without the dependency cache',
  ],
  [
    'a values file is missing',
    {
      ...SHOP,
      'prod.yaml': application('b', {
        path: 'chart',
        helm: { valueFiles: ['values-prod.yaml', 'secrets.yaml'] },
      }),
    },
    'helm ran without chart/secrets.yaml',
  ],
  [
    'its version is that of a remote chart',
    forEach(BOTH, name => ({
      [`${name}/shop.yaml`]: application(`shop-${name}`, {
        repoURL: 'https://charts.example.com',
        chart: 'shop',
        targetRevision: '1.0.0',
      }),
    })),
    'the chart needs a download',
  ],
  [
    'an outer overlay does not render',
    {
      ...overlays(BOTH),
      'clusters/prod/kustomization.yaml': {
        resources: ['../../overlays/prod', 'missing.yaml'],
      },
    },
    'in clusters/prod, ',
  ],
])('does not prove a stage if %s', async (_, files, reason) => {
  expect((await init(files)).stages[1].check).toMatchObject({
    status: 'not-checked',
    reason: expect.stringContaining(reason),
  });
});

it('lists an outer overlay that the trial does not cover', async () => {
  const { leftOut } = await init(
    {
      ...overlays(['blue', 'green']),
      'clusters/qa/kustomization.yaml': { resources: ['../../overlays/green'] },
    },
    '--stage',
    'dev=overlays/blue',
    '--stage',
    'prod=overlays/green',
  );

  expect(leftOut).toContainEqual({
    path: 'clusters/qa',
    reason: 'inherits its version from prod',
  });
});

it.each([
  ['not-checked', { 'base/deployment.yaml': deployment('next', IMAGE) }],
  ['proven', {}],
])('reports main as %s on a branch that changes %j', async (status, files) => {
  await commit(overlays(BOTH));
  git('-c', 'user.name=Ada', '-c', 'user.email=a@example.com', 'commit', '-m.');
  git('update-ref', 'refs/remotes/origin/main', 'HEAD');
  git('symbolic-ref', 'refs/remotes/origin/HEAD', 'refs/remotes/origin/main');
  git('switch', '--quiet', '--create', 'feature');

  expect((await init(files)).checks).toEqual(BOTH.map(it => `${it} ${status}`));
});

it('names the version of Helm that it needs', async () => {
  const bin = join(folder(), 'bin');
  await commit(SHOP);
  await mkdir(bin);
  await writeFile(
    join(bin, 'helm'),
    '#!/bin/sh\necho "Error: unknown flag: --skip-schema-validation" >&2\nexit 1',
    { mode: 0o755 },
  );
  const env = { PATH: `${bin}${delimiter}${process.env.PATH}` };

  expect((await run(['init', 'shop', 'gitops'], { env })).stdout).toContain(
    'Not checked: helm 3.16 or later is required',
  );
});

describe('with symbolic links', () => {
  const stages = BOTH.map(it => `--stage=${it}=chart/values-${it}.yaml`);

  /** Moves a file of the checkout, and leaves an absolute link in its place. */
  async function link(file: string, target: string) {
    const [from, to] = [join(folder(), 'gitops', file), join(folder(), target)];
    await rename(from, to);
    await symlink(to, from);
    return to;
  }

  it.each([
    ['Chart.yaml', 'not-checked'],
    ['gitops/metadata.txt', 'proven'],
  ])('does not overwrite %s through Chart.yaml', async (target, status) => {
    await commit(SHOP);
    const file = await link('chart/Chart.yaml', target);
    const text = await readFile(file, 'utf8');
    const { checks, message } = await init({}, '--image', IMAGE, ...stages);

    expect(await readFile(file, 'utf8')).toBe(text);
    expect(checks ?? message).toEqual(BOTH.map(it => `${it} ${status}`));
  });

  it('restores a linked file for the next stage', async () => {
    await commit(SHOP);
    await link('chart/values-dev.yaml', 'gitops/shared.txt');
    await link('chart/values-prod.yaml', 'gitops/shared.txt');
    const helm = { valueFiles: ['values-dev.yaml'] };
    const source = { path: 'chart', targetRevision: 'edge', helm };
    const report = await init({ 'dev.yaml': application('a', source) });

    expect(report.stages[1].check.changes[0].lines).toContain('-   tag: 1.0.0');
  });

  it('disproves stages that link to the same file', async () => {
    await commit(SHOP);
    await link('chart/values-dev.yaml', 'gitops/shared.txt');
    await link('chart/values-prod.yaml', 'gitops/shared.txt');
    const { message } = await init({});

    expect(message).toContain('dev: it also changes chart/values-prod.yaml');
    expect(message).toContain('prod: it also changes chart/values-dev.yaml');
    expect(git('diff')).toBe('');
  });
});

it('loads no URL and runs no plugin', async () => {
  let requests = 0;
  const server = await TestServer.start(() => {
    requests++;
    return { status: 404 };
  });
  const overlay = (fields: object) => ({
    resources: ['../../base'],
    images: [{ name: IMAGE, newTag: '1.0.0' }],
    ...fields,
  });
  const { stages } = await init({
    ...overlays([]),
    'overlays/dev/kustomization.yaml': overlay({
      components: [`${server.url}/a.yaml`],
    }),
    'overlays/qa/kustomization.yaml': overlay({
      components: [`${server.url}/a/b.git//c?ref=v1`],
    }),
    'overlays/prod/kustomization.yaml': overlay({
      generators: ['plugin.yaml'],
    }),
    'overlays/prod/plugin.yaml': {
      apiVersion: 'example.com/v1',
      kind: 'Secrets',
      metadata: {
        name: 'a',
        annotations: {
          'config.kubernetes.io/function': 'exec: { path: "true" }',
        },
      },
    },
  }).finally(() => server.stop());

  expect(requests).toBe(0);
  expect(stages.map(({ check }) => `${check.status}: ${check.reason}`)).toEqual(
    [
      expect.stringMatching(/^not-checked: .*no network access$/),
      expect.stringMatching(/^not-checked: .*remote base/),
      expect.stringMatching(/^not-checked: .*plugin Secrets/),
    ],
  );
});
