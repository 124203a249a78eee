import { challenge } from '../__testUtils__/RegistryProxy';
import { BASIC, createRegistryFixture } from '../__testUtils__/RegistryFixture';

const fixture = createRegistryFixture();
const { proxy, storage } = fixture;
const subscribe = (path = 'acme/app') => fixture.subscribe('image', path);
const found = { tags: ['2.0.0'] };
const versions = (length: number) =>
  Array.from({ length }, (_, n) => `1.0.${n}`);

beforeAll(() => fixture.repository('acme/app').image('2.0.0'));
afterEach(() => jest.restoreAllMocks());

it('downloads nothing while nothing changes', async () => {
  proxy.intercept = ({ url, headers }) =>
    url.pathname.endsWith('/list') &&
    (headers['if-none-match']
      ? { status: 304 }
      : { body: found, headers: { etag: '"1"' } });
  const poll = subscribe();
  await poll();
  proxy.requests = [];
  expect(await poll()).toMatchObject(found);
  expect(proxy.requests).toMatchObject([
    { headers: { 'if-none-match': '"1"' } },
    { method: 'HEAD' },
  ]);
});

it.each([
  ['Docker Hub', 1000, '/v2/acme/app/tags/list?n=1000&last='],
  ['Quay', 100, '/v2/acme/app/tags/list?n=100&next_page='],
  ['Artifactory', 1000, '/v2/app/tags/list?n=1000&last='],
  ['ECR', 1000, 'ORIGIN/v2/acme/app/tags/list?last='],
  ['Google', 10_000, ''],
  ['a registry without links', 1000, ''],
])('reads 10,000 tags with the pagination of %s', async (_, size, link) => {
  const all = [...versions(9999), '2.0.0'];
  proxy.intercept = ({ url: { pathname, searchParams: query } }) => {
    const from =
      all.indexOf(query.get('last') ?? query.get('next_page') ?? '') + 1;
    const tags = all.slice(from, from + size);
    const next =
      link && from + size < all.length
        ? `<${link.replace('ORIGIN', proxy.url)}${tags.at(-1)}>; rel="next"`
        : '';
    return (
      pathname === '/v2/acme/app/tags/list' && {
        status: Number(query.get('n')) > 1000 ? 405 : 200,
        body: { tags },
        headers: { link: next },
      }
    );
  };
  expect(await subscribe()()).toMatchObject(found);
  expect(proxy.requests.length).toBeLessThanOrEqual(10_000 / size + 4);
});

it('ends the list if ECR rejects the request after exactly 1,000 tags', async () => {
  let status = 405;
  proxy.intercept = ({ url }) =>
    url.pathname.endsWith('/list') &&
    (url.searchParams.has('last')
      ? { status }
      : { body: { tags: [...versions(999), '2.0.0'] } });
  expect(await subscribe()()).toMatchObject(found);

  status = 500;
  await expect(subscribe()()).rejects.toThrow('HTTP 500');
});

it('stops if a registry repeats a page', async () => {
  proxy.intercept = ({ url }) =>
    url.pathname.endsWith('/list') && {
      body: { tags: [...versions(999), '2.0.0'] },
    };
  expect(await subscribe()()).toMatchObject(found);
});

it('computes the digest if the registry does not return it', async () => {
  const expected = await subscribe()();
  proxy.intercept = ({ method }) => method === 'HEAD' && {};
  expect(await subscribe()()).toEqual(expected);
});

it.each(['token', 'access_token'])(
  'caches a token until it is rejected, sent as %s',
  async key => {
    let valid = 'first';
    proxy.intercept = ({ url, headers: { authorization } }) =>
      url.pathname === '/token'
        ? {
            status: authorization === BASIC ? 200 : 401,
            body: { [key]: valid, expires_in: 3600 },
          }
        : authorization !== `Bearer ${valid}` &&
          challenge(
            `Basic realm="x", Bearer realm="${proxy.url}/token",service="a, b"`,
          );
    const poll = subscribe();
    await poll();
    await poll();
    valid = 'second';
    expect(await poll()).toMatchObject(found);
    expect(
      proxy.requests
        .filter(({ url }) => url.pathname === '/token')
        .map(({ url }) => Object.fromEntries(url.searchParams)),
    ).toEqual(
      Array(3).fill({ service: 'a, b', scope: 'repository:acme/app:pull' }),
    );
    await expect(subscribe('public/app')()).rejects.toThrow(
      'requires credentials',
    );
  },
);

it('gets separate tokens for listing and pulling, as Azure requires', async () => {
  proxy.intercept = ({ url, headers }) => {
    const scope = `repository:acme/app:${
      url.pathname.endsWith('/list') ? 'metadata_read' : 'pull'
    }`;
    return url.pathname === '/token'
      ? { body: { access_token: url.searchParams.get('scope') } }
      : headers.authorization !== `Bearer ${scope}` &&
          challenge(`Bearer realm="${proxy.url}/token",scope="${scope}"`);
  };
  expect(await subscribe()()).toMatchObject(found);
});

it('signs in with a password, and follows blobs to storage without it', async () => {
  proxy.intercept = ({ url, headers }) =>
    (headers.authorization !== BASIC && challenge('Basic realm="ecr"')) ||
    (url.pathname.includes('/blobs/') && {
      status: 307,
      headers: { location: `${storage.url}${url.pathname}?signature=s` },
    });
  expect(await subscribe()()).toMatchObject(found);
  expect(storage.requests.map(({ headers }) => headers.authorization)).toEqual([
    undefined,
  ]);
  storage.intercept = () => ({ body: { os: 'other' } });
  await expect(subscribe()()).rejects.toThrow('does not match digest');
});

it('ignores an authentication challenge from the storage host', async () => {
  proxy.intercept = ({ url }) =>
    url.pathname.includes('/blobs/') && {
      status: 307,
      headers: { location: `${storage.url}/blob` },
    };
  storage.intercept = () => challenge(`Bearer realm="${proxy.url}/elsewhere"`);
  await expect(subscribe()()).rejects.toThrow('401');
  expect(proxy.requests.map(({ url }) => url.pathname)).not.toContain(
    '/elsewhere',
  );
});

it('waits for the duration of a rate limit', async () => {
  const poll = subscribe();
  proxy.intercept = () => ({ status: 429, headers: { 'retry-after': '600' } });
  await expect(poll()).rejects.toThrow('rate limit exceeded');
  proxy.reset();
  const now = Date.now();
  const clock = jest.spyOn(Date, 'now').mockReturnValue(now + 300_000);
  await expect(poll()).rejects.toThrow('rate limit exceeded');
  expect(proxy.requests).toEqual([]);
  clock.mockReturnValue(now + 601_000);
  expect(await poll()).toMatchObject(found);
});

it.each([
  [200, 'but received a web page'],
  [401, 'rejected the credentials'],
  [403, 'rejected the credentials'],
  [404, 'Repository not found'],
  [502, 'HTTP 502'],
])(
  'explains an HTML response with status %d without quoting it, and recovers',
  async (status, words) => {
    const poll = subscribe();
    proxy.intercept = () => ({ status, body: `<html>${BASIC}</html>` });
    const { message } = await poll().catch(error => error);
    expect(message).toContain(words);
    expect(message).not.toContain(BASIC);
    proxy.reset();
    expect(await poll()).toMatchObject(found);
  },
);
