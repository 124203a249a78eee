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
  ['its namespace', [{ ...deny, ...cart, namespaces: ['prod'] }], true],
  [
    'a partial match',
    [{ ...deny, namespaces: ['a'], andOperator: true }],
    false,
  ],
])('with %s', async (_, syncWindows, isClosed) => {
  const cluster = { get: async () => ({ spec: { syncWindows } }) };
  expect(await isWindowClosed(cluster as unknown as Cluster, subject)).toBe(
    isClosed,
  );
});
