import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { translateFiles } from '../__testUtils__/translateFiles';

const URL = 'https://git.example.com/acme/fleet';
const VERSION = '${{ freight.version }}';

const PIPELINE = `apiVersion: pipelines.weave.works/v1alpha1
kind: Pipeline
metadata: { name: shop, namespace: apps }
spec:
  appRef: { apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, name: shop }
  promotion:
    strategy:
      secretRef: { name: hmac }
      pull-request:
        type: github
        url: ${URL}
        baseBranch: live
        secretRef: { name: git-token }
  environments:
    - name: dev
      targets: [{ namespace: shop-dev }]
    - name: staging
      targets:
        - { namespace: shop, clusterRef: { kind: GitopsCluster, name: eu } }
        - { namespace: shop, clusterRef: { kind: GitopsCluster, name: us } }
    - name: prod
      targets: [{ namespace: shop, clusterRef: { name: prod } }]
      promotion:
        manual: true
        strategy: { notification: {} }
`;

const release = (name: string, marker = 'apps:shop:staging') => `
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: ${name} }
spec:
  chart:
    spec:
      version: 1.0.0 # {"$promotion": "${marker}"}
`;

describe('the import of a Weave GitOps Pipeline', () => {
  let checkout: string;
  beforeAll(async () => {
    checkout = await mkdtemp(join(tmpdir(), 'promotions-weave-'));
    await mkdir(join(checkout, '.git'));
  });
  afterAll(() => rm(checkout, { recursive: true }));

  const translate = (manifests: Record<string, string>, pipeline = PIPELINE) =>
    translateFiles({
      'pipeline.yaml': pipeline,
      ...Object.fromEntries(
        Object.entries(manifests).map(([file, text]) => [
          join(checkout, file),
          text,
        ]),
      ),
    });

  it('translates environments, targets and both strategies', () => {
    const { stages, granted, configuration, untranslated, changed } = translate(
      {
        'staging/shop.yaml': release('shop'),
        'other/shop.yaml': release('shop', 'other:shop:staging'),
      },
    );

    const watch = { namespace: 'shop', kind: 'HelmRelease', name: 'shop' };
    expect(untranslated).toEqual([]);
    expect(stages[0].promotion).toBeUndefined();
    expect(stages[1]).toEqual({
      name: 'staging',
      targets: [{ name: 'eu' }, { name: 'us' }],
      healthy: ['Healthy'],
      conditions: ['eu', 'us'].map(cluster => ({
        type: 'Healthy',
        target: cluster,
        uses: 'flux',
        with: { cluster, ...watch },
      })),
      promotion: {
        strategy: 'pull-request',
        repository: URL,
        branch: 'live',
        update: {
          path: 'staging/shop.yaml',
          set: { 'spec.chart.spec.version': VERSION },
        },
      },
    });
    expect(stages[2]).toMatchObject({
      gates: [{ approval: { count: 1 } }],
      promotion: { strategy: 'notification' },
    });
    expect(granted.policies).toMatchObject([{ autoPromotion: true }]);
    expect(granted.grants[0].clusters).toHaveLength(4);
    expect(granted.grants[0].repositories).toEqual([
      { url: URL, paths: ['staging/shop.yaml'] },
    ]);
    expect(configuration).toContain('git-token');
    expect(changed).toEqual([
      expect.stringMatching(/^pipeline.yaml:8: The webhook secret/),
      expect.stringMatching(/^pipeline.yaml:16: .* `management`/),
      expect.stringMatching(/^pipeline.yaml:18: One deployed target/),
      expect.stringMatching(/^pipeline.yaml:25: .* instead of emitting/),
    ]);
  });

  it('updates every marked resource in one pull request', () => {
    const { stages } = translate({
      'eu.yaml': release('shop'),
      'us.yaml': `${release('shop')}---${release('worker')}`,
    });

    expect(
      stages[1].promotion?.steps?.filter(it => it.uses === 'yaml-update'),
    ).toMatchObject([
      { with: { path: 'eu.yaml' } },
      { with: { path: 'us.yaml', document: { 'metadata.name': 'shop' } } },
      { with: { path: 'us.yaml', document: { 'metadata.name': 'worker' } } },
    ]);
  });

  it('selects a list item by its name', () => {
    const { stages } = translate({
      'shop.yaml': `${release('shop', 'other:shop:staging')}  values:
    apps:
      - { name: billing, tag: 1.0.0 }
      - name: shop
        tag: 1.0.0 # {"$promotion": "apps:shop:staging"}
`,
    });

    expect(stages[1].promotion?.update?.set).toEqual({
      'spec.values.apps[name=shop].tag': VERSION,
    });
  });

  it.each(['azure-devops', 'bitbucket-server'])(
    'accepts the forge %s',
    type => {
      const document = PIPELINE.replace('type: github', `type: ${type}`);
      expect(translate({}, document).untranslated.join()).not.toContain(type);
    },
  );

  it('lists what it cannot translate, and keeps credentials out', () => {
    const { stages, untranslated } = translate(
      {},
      PIPELINE.replace('type: github', 'type: gerrit')
        .replace('https://', 'https://bot:hunter2@')
        .replace('manual: true', 'manaul: true'),
    );

    expect(untranslated).toEqual([
      expect.stringMatching(/^pipeline.yaml:10: .* gerrit/),
      expect.stringMatching(/^pipeline.yaml:11: .*"apps:shop:staging"/),
      expect.stringMatching(/^pipeline.yaml:24: Field `manaul`/),
    ]);
    expect(JSON.stringify(stages)).not.toContain('hunter2');
  });
});
