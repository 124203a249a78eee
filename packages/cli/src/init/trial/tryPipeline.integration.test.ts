import { TestServer } from '@promotions/testkit/net';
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

const { git, init } = useInit({ env: { PATH: process.env.PATH } });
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

it('proves the values of a chart without its remote dependencies, and leaves the checkout alone', async () => {
  const dependencies = [
    { name: 'cache', version: '1.0.0', repository: 'oci://127.0.0.1:1/charts' },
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
