import {
  application,
  CHART,
  Files,
  forEach,
  IMAGE,
  overlays,
  URL,
} from './__testUtils__/repositories';
import { useInit } from './__testUtils__/useInit';

const { init } = useInit();
const BOTH = ['dev', 'prod'];
const TAG = { image: { tag: '1.0.0' } };

describe('an ApplicationSet for pull requests', () => {
  const pullRequest = { pullRequest: { github: { repo: 'shop' } } };
  const set = (path: string, generator: object = pullRequest): Files => ({
    'previews.yaml': {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'ApplicationSet',
      metadata: { name: 'shop' },
      spec: {
        generators: [generator],
        template: {
          metadata: { name: 'shop-{{number}}' },
          spec: {
            source: { repoURL: URL, path, targetRevision: '{{head_sha}}' },
          },
        },
      },
    },
  });
  const applications = {
    'apps.yaml': BOTH.map(it => application(it, { path: `overlays/${it}` })),
  };
  const matrix = { matrix: { generators: [{ clusters: {} }, pullRequest] } };

  it.each([
    ['review', { ...set('overlays/review'), ...applications }],
    ['test', set('overlays/test', matrix)],
    ['qa-12', set('overlays/qa-{{ .number }}')],
  ])('makes its overlay %s no stage', async (name, files) => {
    const report = await init({ ...overlays([name, ...BOTH]), ...files });

    expect(report).toMatchObject({
      stages: [{ name: 'dev' }, { name: 'prod' }],
      warnings: [],
      leftOut: [
        {
          path: `overlays/${name}`,
          reason: 'is deployed only for pull requests',
        },
      ],
    });
  });

  it('does not affect a stage whose overlay it shares', async () => {
    const report = await init({
      ...overlays(BOTH),
      ...applications,
      ...set('overlays/dev'),
    });

    expect(report).toMatchObject({
      stages: [{ name: 'dev' }, { name: 'prod' }],
      warnings: [],
      leftOut: [],
    });
  });

  it('yields to --stage', async () => {
    const { stages } = await init(
      { ...overlays(BOTH), ...set('overlays/dev') },
      ...BOTH.flatMap(it => ['--stage', `${it}=overlays/${it}`]),
    );

    expect(stages.map(it => it.name)).toEqual(BOTH);
  });
});

describe("another chart's values with the same version", () => {
  it('are not listed, unlike those of another environment', async () => {
    const { leftOut } = await init({
      ...CHART,
      ...forEach([...BOTH, 'sales'], it => ({
        [`envs/${it}/values.yaml`]: TAG,
      })),
      'infra/redis/values.yaml': TAG,
      'infra/proxy/values.yaml': { replicas: 2 },
    });

    expect(leftOut).toEqual([
      { path: 'envs/sales/values.yaml', reason: 'has 1.0.0' },
    ]);
  });

  it("are not listed if they are deployed from the component's folder", async () => {
    const release = (chart: string, name: string) =>
      application(name, {
        chart,
        repoURL: 'https://charts.example.com',
        helm: { valueFiles: [`$values/shop/values-${name}.yaml`] },
      });
    const report = await init({
      ...forEach(BOTH, it => ({
        [`shop/values-${it}.yaml`]: {
          image: { repository: IMAGE, tag: '1.0.0' },
        },
      })),
      'shop/values-cache.yaml': TAG,
      'apps.yaml': [
        ...BOTH.map(it => release('web', it)),
        release('redis', 'cache'),
      ],
    });

    expect(report).toMatchObject({ code: 0, leftOut: [] });
  });
});
