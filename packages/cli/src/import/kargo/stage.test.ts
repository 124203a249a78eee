import {
  IMAGE,
  importResources,
  REPOSITORY,
  request,
  resource,
  stage,
  warehouse,
} from '../__testUtils__/kargoProject';

describe('Stage', () => {
  it('orders stages upstream first, and writes the sources that differ from the default', () => {
    const sources = {
      stages: ['eu', 'us'],
      availabilityStrategy: 'All',
      requiredSoakTime: '1h0m0s',
    };
    const { spec, findings, errors } = importResources(
      warehouse(),
      stage('prod', [], { requestedFreight: [request(sources)] }),
      stage('eu', ['dev']),
      stage('us', [], {
        requestedFreight: [
          request({
            stages: ['dev'],
            autoPromotionOptions: { selectionPolicy: 'MatchUpstream' },
          }),
        ],
      }),
      stage('dev'),
      stage('preview'),
    );
    const from = (expected: object) => [{ origin: 'web', sources: expected }];
    expect(spec.stages).toEqual([
      { name: 'dev' },
      { name: 'eu' },
      {
        name: 'us',
        freight: from({ stages: ['dev'], selection: 'MatchUpstream' }),
      },
      { name: 'prod', freight: from({ ...sources, requiredSoakTime: '1h' }) },
      { name: 'preview', freight: from({ direct: true }) },
    ]);
    expect([findings, errors]).toEqual([[], []]);
  });

  it('does not give a stage the origins that it did not request', () => {
    const { spec } = importResources(
      warehouse(),
      warehouse('api'),
      stage('dev'),
    );
    expect(spec.stages[0].freight).toEqual([
      { origin: 'web', sources: { direct: true } },
    ]);
  });

  it('gives no freight to a stage whose upstream stage is missing', () => {
    expect(importResources(warehouse(), stage('prod', ['uat']))).toMatchObject({
      errors: [],
      spec: { stages: [{ name: 'prod', freight: [] }] },
      findings: [
        'untranslated Stage prod: spec.requestedFreight[0].sources.stages[0]',
      ],
    });
  });

  it('renames invalid names, keeps descriptions and labels, and reports colors and shards', () => {
    const metadata = {
      labels: { tier: 'gold', 'app.kubernetes.io/instance': 'shop' },
      annotations: {
        'kargo.akuity.io/description': 'Europe',
        'kargo.akuity.io/color': 'red',
      },
    };
    const { spec, findings } = importResources(
      warehouse(),
      stage('prod.eu', [], { shard: 'eu' }, metadata),
      stage('prod-eu', ['prod.eu']),
    );
    expect(spec.stages).toEqual([
      { name: 'prod-eu-2', description: 'Europe', labels: { tier: 'gold' } },
      { name: 'prod-eu' },
    ]);
    expect(findings).toEqual([
      'changed Stage prod.eu: metadata.name',
      'changed Stage prod.eu: metadata.annotations.kargo.akuity.io/color',
      'changed Stage prod.eu: spec.shard',
    ]);
  });

  it('follows old subscriptions to a stage that requests freight', () => {
    const subscriptions = { upstreamStages: [{ name: 'dev' }] };
    const { spec, findings } = importResources(
      warehouse(),
      stage('dev'),
      resource('Stage', 'prod', { subscriptions }),
    );
    expect([spec.stages, findings]).toEqual([
      [{ name: 'dev' }, { name: 'prod' }],
      [],
    ]);
  });

  it('prefers `requestedFreight` to old subscriptions', () => {
    const { findings } = importResources(
      warehouse(),
      stage('dev', [], { subscriptions: { warehouse: 'other' } }),
    );
    expect(findings).toEqual(['changed Stage dev: spec.subscriptions']);
  });

  it('reports a second definition of a stage', () => {
    const { findings } = importResources(
      warehouse(),
      stage('dev'),
      stage('dev'),
      stage('dev', ['qa']),
    );
    expect(findings).toEqual(['untranslated Stage dev']);
  });

  it('translates stages from before Kargo 1.0, and writes their steps once', () => {
    const old = (name: string, subscriptions: object) =>
      resource('Stage', name, {
        subscriptions,
        promotionMechanisms: {
          gitRepoUpdates: [
            {
              repoURL: REPOSITORY,
              writeBranch: `stage/${name}`,
              kustomize: { images: [{ image: IMAGE, path: `stages/${name}` }] },
            },
          ],
          argoCDAppUpdates: [{ appName: `shop-${name}` }],
        },
      });
    const { spec, findings, errors } = importResources(
      warehouse(),
      old('dev', { warehouse: 'web' }),
      old('prod', { upstreamStages: [{ name: 'dev' }] }),
    );
    expect(findings.filter(text => !text.startsWith('changed'))).toEqual([]);
    expect(errors).toEqual([]);
    const promotion = { steps: [{ uses: 'task:promote' }] };
    expect(spec.stages).toMatchObject([
      { name: 'dev', promotion },
      { name: 'prod', promotion },
    ]);
    expect(spec.tasks?.promote.steps.at(-1)).toMatchObject({
      uses: 'argocd-sync',
      with: { name: 'shop-${{ stage.name }}' },
    });
  });
});

describe('promotion policies', () => {
  const stages = [
    stage('dev', [], {}, { labels: { tier: 'low' } }),
    stage('prod-eu', ['dev'], {}, { labels: { tier: 'high' } }),
    stage('prod-us', ['dev']),
  ];
  const auto = (stageSelector: object, autoPromotionEnabled = true) => ({
    stageSelector,
    autoPromotionEnabled,
  });

  it.each([
    [
      'Project',
      [{ stage: 'dev', autoPromotionEnabled: true }, { stage: 'prod-eu' }],
      ['dev'],
    ],
    [
      'ProjectConfig',
      [auto({ name: 'regex:-(eu|us)' })],
      ['prod-eu', 'prod-us'],
    ],
    [
      'ProjectConfig',
      [auto({ name: 'prod-eu' }, false), auto({ name: 'glob:prod-*' })],
      ['prod-us'],
    ],
    ['ProjectConfig', [auto({ matchLabels: { tier: 'low' } })], ['dev']],
    [
      'ProjectConfig',
      [
        auto({
          matchExpressions: [
            { key: 'tier', operator: 'NotIn', values: ['high'] },
          ],
        }),
      ],
      ['dev', 'prod-us'],
    ],
    ['ProjectConfig', [auto({ names: ['dev'] })], undefined],
    ['ProjectConfig', [auto({ name: 'regex:(' })], undefined],
    ['ProjectConfig', [], undefined],
  ])('resolves those of a %s: %j', (kind, promotionPolicies, expected) => {
    const { configuration } = importResources(
      resource(kind, 'shop', { promotionPolicies }),
      warehouse(),
      ...stages,
    );
    expect(configuration.policies?.[0].stages).toEqual(expected);
  });
});

it('leaves the failures that start a rollback to the default', () => {
  const http = { uses: 'http', config: { url: 'https://ci.example.com' } };
  const sync = { uses: 'argocd-update', config: { apps: [{ name: 'web' }] } };
  const running = (...steps: object[]) => ({
    promotionTemplate: { spec: { steps } },
  });
  const { configuration } = importResources(
    resource('ProjectConfig', 'shop', {
      promotionPolicies: [
        { stageSelector: { name: 'glob:*' }, autoRollback: {} },
      ],
    }),
    warehouse(),
    stage('dev', [], running(sync, http)),
    stage('qa', ['dev'], running(http, http)),
    stage('prod', ['qa'], running(http, http)),
  );
  expect(configuration.policies).toMatchObject([{ autoRollback: true }]);
  expect(configuration.policies?.[0]).not.toHaveProperty('rollbackOn');
});
