import { Cluster } from '../cluster';
import { isWindowClosed } from './syncWindows';

beforeEach(() => jest.useFakeTimers({ now: new Date('2026-01-10T12:30Z') }));
afterEach(() => jest.useRealTimers());

const subject = {
  name: 'shop',
  project: 'shops',
  destination: { server: 'https://eu.example.com', namespace: 'prod' },
};
const active = { schedule: '0 12 * * *', duration: '1h30m' };
const deny = { ...active, kind: 'deny', applications: ['sh*'] };
const allow = { ...deny, kind: 'allow' };
const later = { schedule: '0 22 * * *' };
const cart = { applications: ['cart'] };

it.each<[string, object[], boolean]>([
  ['no window', [], false],
  ['an active deny window', [deny], true],
  ['a later deny window', [{ ...deny, ...later }], false],
  ['another time zone', [{ ...deny, timeZone: 'Asia/Tokyo' }], false],
  ['an active allow window', [allow, { ...allow, ...later }], false],
  ['a later allow window', [{ ...allow, ...later }], true],
  ['both kinds', [allow, deny], true],
  ['another Application', [{ ...deny, ...cart }], false],
  ['no selector', [{ ...active, kind: 'deny', andOperator: true }], false],
  ['its cluster', [{ ...deny, ...cart, clusters: ['https://eu.*'] }], true],
  ['alternatives', [{ ...deny, applications: ['{cart,shop}'] }], true],
  ['other alternatives', [{ ...deny, applications: ['{cart,pay}'] }], false],
  ['a character class', [{ ...deny, applications: ['[!c]ho?'] }], true],
  ['a leading !', [{ ...deny, applications: ['!cart'] }], false],
  ['a * across slashes', [{ ...deny, ...cart, clusters: ['*.com'] }], true],
  ['a ? in its schedule', [{ ...deny, schedule: '0 12 ? * SAT' }], true],
  ['a ? and another day', [{ ...deny, schedule: '0 12 ? * MON' }], false],
  ['its namespace', [{ ...deny, ...cart, namespaces: ['prod'] }], true],
  [
    'a partial match',
    [{ ...deny, namespaces: ['a'], andOperator: true }],
    false,
  ],
])('with %s', async (_, syncWindows, isClosed) => {
  const cluster = {
    get: async () => ({ metadata: {}, spec: { syncWindows } }),
  };
  expect(await isWindowClosed(cluster as unknown as Cluster, subject)).toBe(
    isClosed,
  );
});

it.each([
  ['{}', true],
  ['{ matchLabels: { tier: prod } }', true],
  ['{ matchLabels: { tier: dev } }', false],
  ['{ matchExpressions: [{ key: tier, operator: In, values: [prod] }] }', true],
  [
    '{ matchExpressions: [{ key: tier, operator: NotIn, values: [prod] }] }',
    false,
  ],
  ['{ matchExpressions: [{ key: team, operator: Exists }] }', false],
  ['{ matchExpressions: [{ key: team, operator: DoesNotExist }] }', true],
])('with a global project that selects %s', async (selector, isClosed) => {
  const globalProjects = `[{ projectName: all, labelSelector: ${selector} }]`;
  const objects: Record<string, object> = {
    shops: { metadata: { labels: { tier: 'prod' } } },
    all: { spec: { syncWindows: [deny] } },
    'argocd-cm': { data: { globalProjects } },
  };
  const cluster = { get: async (_: unknown, name: string) => objects[name] };
  expect(await isWindowClosed(cluster as unknown as Cluster, subject)).toBe(
    isClosed,
  );
});
