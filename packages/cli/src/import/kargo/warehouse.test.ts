import {
  IMAGE,
  importResources,
  REPOSITORY,
  stage,
  warehouse,
} from '../__testUtils__/kargoProject';

const ANY = '>=0.0.0-0';

function translate(kind: string, config: object) {
  const repoURL = kind === 'git' ? REPOSITORY : IMAGE;
  const result = importResources(
    warehouse('web', { subscriptions: [{ [kind]: { repoURL, ...config } }] }),
    stage('dev'),
  );
  expect(result.errors).toEqual([]);
  return {
    ...result,
    config: result.spec.origins?.[0].subscriptions?.[0][kind],
  };
}

describe('Warehouse', () => {
  it.each([
    [{ discoveryLimit: 20, strictSemvers: true }, { constraint: ANY }],
    [
      { semverConstraint: '>=1.2, <2', discoveryLimit: 5 },
      { constraint: '>=1.2 <2', limit: 5 },
    ],
    [
      { constraint: '^1.0.0', strictSemvers: false },
      { constraint: '^1.0.0', regex: 'v?\\d.*' },
    ],
    [{ allowTags: '^\\d+\\.\\d+\\.\\d+$' }, { regex: '\\d+\\.\\d+\\.\\d+' }],
    [
      { allowTags: '^2\\.' },
      { constraint: ANY, regex: '2\\..*', allow: ['*.*.*'] },
    ],
    [
      {
        imageSelectionStrategy: 'Lexical',
        allowTagsRegexes: ['^nightly-', 'a|b$'],
      },
      { select: 'lexical', regex: 'nightly-.*|.*a.*|.*b' },
    ],
    [
      {
        imageSelectionStrategy: 'NewestBuild',
        ignoreTags: ['old'],
        ignoreTagsRegexes: ['-(rc|dev)$'],
      },
      { select: 'newest-build', ignore: ['old', '*-rc', '*-dev'] },
    ],
    [
      {
        imageSelectionStrategy: 'Digest',
        constraint: 'main',
        platform: 'linux/arm64',
      },
      { select: 'digest', tag: 'main', platforms: ['linux/arm64'] },
    ],
  ])('translates the image subscription %j', (config, expected) => {
    const result = translate('image', config);
    expect(result.config).toEqual({ repository: IMAGE, ...expected });
    expect(result.findings).toEqual([]);
  });

  it.each([
    [
      { branch: 'main', commitSelectionStrategy: 'NewestFromBranch' },
      { branch: 'main' },
    ],
    [
      {
        branch: 'main',
        commitSelectionStrategy: 'SemVer',
        semverConstraint: '^1.0.0',
        ignoreTags: ['v1.0.1'],
      },
      { tags: { constraint: '^1.0.0', ignore: ['v1.0.1'] } },
    ],
    [
      { commitSelectionStrategy: 'Lexical', allowTags: '^r' },
      { tags: { select: 'lexical', regex: 'r.*' } },
    ],
    [
      {
        includePaths: [
          './base',
          'glob:env/{a,b}/**',
          'regex:^apps/[^/]+/dev/.*$',
        ],
        excludePaths: ['regexp:\\.md$'],
      },
      { paths: ['base', 'env/a/**', 'env/b/**', 'apps/*/dev/**', '!**/*.md'] },
    ],
  ])('translates the git subscription %j', (config, expected) => {
    const result = translate('git', config);
    expect(result.config).toEqual({ url: REPOSITORY, ...expected });
    expect(result.findings).toEqual([]);
  });

  it.each([
    [
      'git',
      { repoURL: 'git@git.example.com:shop/deploy.git' },
      'changed',
      'repoURL',
    ],
    [
      'git',
      { commitSelectionStrategy: 'SemVer', strictSemvers: false },
      'changed',
      'strictSemvers',
    ],
    [
      'git',
      { commitSelectionStrategy: 'NewestTag' },
      'changed',
      'commitSelectionStrategy',
    ],
    [
      'git',
      { expressionFilter: "subject contains 'fix'" },
      'untranslated',
      'expressionFilter',
    ],
    [
      'git',
      { includePaths: ['regex:^v\\d+/'] },
      'untranslated',
      'includePaths[0]',
    ],
    [
      'image',
      { ignoreTagsRegexes: ['^\\d+$'] },
      'untranslated',
      'ignoreTagsRegexes[0]',
    ],
    [
      'image',
      { insecureSkipTLSVerify: true },
      'changed',
      'insecureSkipTLSVerify',
    ],
  ])('reports the %s subscription %j', (kind, config, finding, key) => {
    expect(translate(kind, config).findings).toEqual([
      `${finding} Warehouse web: spec.subscriptions[0].${kind}.${key}`,
    ]);
  });

  it('grants registries by the URL that the backend checks, and keeps keys unique', () => {
    const subscriptions = [
      { image: { repoURL: 'nginx', constraint: '^1.0.0' } },
      {
        image: { repoURL: 'registry.example.com/nginx', constraint: '^1.0.0' },
      },
      {
        chart: {
          repoURL: 'oci://registry.example.com/charts/web',
          semverConstraint: '^2.0.0',
        },
      },
      { chart: { repoURL: 'https://charts.example.com', name: 'redis' } },
    ];
    const { spec, configuration, errors } = importResources(
      warehouse('web', { subscriptions }),
      stage('dev'),
    );
    expect(errors).toEqual([]);
    expect(spec.origins?.[0].subscriptions).toMatchObject([
      { image: { repository: 'nginx' } },
      { image: { name: 'nginx_2' } },
      { chart: { constraint: '^2.0.0' } },
      { chart: { chart: 'redis', constraint: ANY } },
    ]);
    expect(configuration.grants[0].repositories).toEqual([
      { url: 'https://docker.io/library/nginx' },
      { url: 'https://registry.example.com/nginx' },
      { url: 'https://registry.example.com/charts/web' },
      { url: 'https://charts.example.com' },
    ]);
  });

  it.each([
    [
      { freightCreationPolicy: 'Manual', interval: '5m0s' },
      { creation: 'Manual' },
      ['changed Warehouse web: spec.freightCreationPolicy'],
    ],
    [{ interval: '1h' }, {}, ['changed Warehouse web: spec.interval']],
    [
      {
        freightCreationCriteria: {
          expression: `imageFrom('${IMAGE}').Tag != '1.0.0'`,
        },
      },
      { criteria: "freight.images.web.tag != '1.0.0'" },
      [],
    ],
    [
      { freightCreationCriteria: { expression: 'unknown()' } },
      { creation: 'Manual' },
      ['untranslated Warehouse web: spec.freightCreationCriteria.expression'],
    ],
  ])('translates %j', (settings, expected, findings) => {
    const result = importResources(warehouse('web', settings), stage('dev'));
    expect(result).toMatchObject({
      errors: [],
      findings,
      spec: { origins: [expected] },
    });
  });
});
