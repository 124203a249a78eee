import { assignStages } from './assignStages';
import { Member } from './member';
import { DEFAULT_STAGES, StageRow } from './settings';

type Described = string | Partial<Member>;

function assign(all: Described[], rows = DEFAULT_STAGES, component = 'shop') {
  const members = all.map(it => ({
    instance: 'prod',
    cluster: 'main',
    namespace: 'argocd',
    name: 'shop',
    project: 'default',
    labels: {},
    destination: {},
    ...(typeof it === 'string' ? { name: it } : it),
  }));
  return assignStages(members, rows, component)
    .map(it => it.stage ?? '-')
    .join(' ');
}

it.each<[string, Described[], string]>([
  [
    'whole words',
    ['dev-shop', 'shop-stg', 'shop-prod-eu', 'shop-products'],
    'dev staging prod -',
  ],
  ['prefixes of a word', ['shop-pre-prod', 'shop-non-prod'], 'preprod -'],
  [
    'a label before the name',
    [{ name: 'shop-test', labels: { 'acme.io/env': 'staging' } }],
    'staging',
  ],
  [
    'the destination',
    [
      { destination: { namespace: 'shop-qa' } },
      { destination: { name: 'eks-prod' } },
    ],
    'qa prod',
  ],
  [
    'projects and instances',
    [{ project: 'team-qa' }, { instance: 'argo-dev' }, {}],
    'qa dev prod',
  ],
  ['no instance that all share', ['shop-dev', 'shop-ci'], 'dev -'],
  [
    'no cluster for a named stage',
    ['shop-dev', { name: 'shop-ci', destination: { name: 'dev' } }],
    'dev -',
  ],
  [
    'a later field between two words',
    [
      'shop-test-prod',
      { name: 'shop-test-prod', destination: { namespace: 'prod' } },
    ],
    '- prod',
  ],
  ['the same instance after the other is gone', [{ stage: 'prod' }], 'prod'],
  [
    'no preview',
    ['shop-dev', { name: 'shop-pr-7', labels: { env: 'dev' } }],
    'dev -',
  ],
  [
    'the instance beside a helper that names the stage',
    [{ instance: 'argo-dev' }, {}, 'redis-prod'],
    'dev prod prod',
  ],
  [
    'no stage for a runner that came first',
    [
      { name: 'shop-ci', stage: 'live', repositories: ['runner'] },
      { name: 'shop-dev', repositories: ['acme/shop'] },
    ],
    '- dev',
  ],
  ['one stage for one Application', ['shop'], 'live'],
  [
    'the same stage after a preview is added',
    [{ stage: 'live' }, 'shop-pr-7'],
    'live -',
  ],
])('uses %s', (_, applications, expected) => {
  expect(assign(applications)).toBe(expected);
});

it("ignores the words of the component's name", () => {
  const names = ['dev-portal-prod', 'dev-portal-dev', 'dev-portal-ci'];

  expect(assign(names, DEFAULT_STAGES, 'dev-portal')).toBe('prod dev -');
});

it('takes the first row of a table whose keys all match', () => {
  const rows: StageRow[] = [
    { name: 'a', words: ['sandbox'], projects: ['team-*'] },
    { name: 'b', selector: 'tier in (one, two)' },
    { name: 'c', clusters: ['https://live.*'], namespaces: ['shop'] },
    { name: 'd', instances: ['eu'] },
  ];
  const applications: Described[] = [
    { name: 'shop-sandbox', project: 'team-x', instance: 'eu' },
    'shop-sandbox',
    { labels: { tier: 'two' } },
    { destination: { server: 'https://live.example.com', namespace: 'shop' } },
    { instance: 'eu' },
  ];

  expect(assign(applications, rows)).toBe('a - b c d');
});

it.each<[StageRow, string]>([
  [{ name: 'qa', words: ['qa'] }, 'qa -'],
  [{ name: 'qa', words: ['qa'], exceptWords: [] }, 'qa qa'],
  [{ name: 'preview', words: ['pr'] }, '- preview'],
])('gives previews only to a row that asks for them: %j', (row, expected) => {
  expect(assign(['shop-qa', 'shop-qa-pr-7'], [row])).toBe(expected);
});
