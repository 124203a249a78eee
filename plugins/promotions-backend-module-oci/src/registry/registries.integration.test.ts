import { challenge } from '../__testUtils__/Front';
import { BASIC, createWorld } from '../__testUtils__/World';

const world = createWorld();
const { front, storage } = world;
const subscribe = (path = 'acme/app') => world.subscribe('image', path);
const found = { tags: ['2.0.0'] };
const versions = (length: number) =>
  Array.from({ length }, (_, n) => `1.0.${n}`);

beforeAll(() => world.repository('acme/app').image('2.0.0'));
afterEach(() => jest.restoreAllMocks());

it('downloads nothing while nothing changes', async () => {
  front.plays = ({ url, headers }) =>
    url.pathname.endsWith('/list') &&
    (headers['if-none-match']
      ? { status: 304 }
      : { body: found, headers: { etag: '"1"' } });
  const look = subscribe();
  await look();
  front.asked = [];
  expect(await look()).toMatchObject(found);
  expect(front.asked).toMatchObject([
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
])('reads 10,000 tags as %s pages them', async (_, size, link) => {
  const all = [...versions(9999), '2.0.0'];
  front.plays = ({ url: { pathname, searchParams: query } }) => {
    const from =
      all.indexOf(query.get('last') ?? query.get('next_page') ?? '') + 1;
    const tags = all.slice(from, from + size);
    const next =
      link && from + size < all.length
        ? `<${link.replace('ORIGIN', front.url)}${tags.at(-1)}>; rel="next"`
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
  expect(front.asked.length).toBeLessThanOrEqual(10_000 / size + 4);
});

it('ends where a registry sends the same page again', async () => {
  front.plays = ({ url }) =>
    url.pathname.endsWith('/list') && {
      body: { tags: [...versions(999), '2.0.0'] },
    };
  expect(await subscribe()()).toMatchObject(found);
});

it('computes the digest where a registry does not tell it', async () => {
  const expected = await subscribe()();
  front.plays = ({ method }) => method === 'HEAD' && {};
  expect(await subscribe()()).toEqual(expected);
});

it.each(['token', 'access_token'])(
  'keeps a token until it is refused, sent as %s',
  async key => {
    let valid = 'first';
    front.plays = ({ url, headers: { authorization } }) =>
      url.pathname === '/token'
        ? {
            status: authorization === BASIC ? 200 : 401,
            body: { [key]: valid, expires_in: 3600 },
          }
        : authorization !== `Bearer ${valid}` &&
          challenge(
            `Basic realm="x", Bearer realm="${front.url}/token",service="a, b"`,
          );
    const look = subscribe();
    await look();
    await look();
    valid = 'second';
    expect(await look()).toMatchObject(found);
    expect(
      front.asked
        .filter(({ url }) => url.pathname === '/token')
        .map(({ url }) => Object.fromEntries(url.searchParams)),
    ).toEqual(
      Array(4).fill({ service: 'a, b', scope: 'repository:acme/app:pull' }),
    );
    await expect(subscribe('public/app')()).rejects.toThrow(
      'wants credentials',
    );
  },
);

it('gets a token for each scope where Azure wants one for tags and one for pulls', async () => {
  front.plays = ({ url, headers }) => {
    const scope = `repository:acme/app:${
      url.pathname.endsWith('/list') ? 'metadata_read' : 'pull'
    }`;
    return url.pathname === '/token'
      ? { body: { access_token: url.searchParams.get('scope') } }
      : headers.authorization !== `Bearer ${scope}` &&
          challenge(`Bearer realm="${front.url}/token",scope="${scope}"`);
  };
  expect(await subscribe()()).toMatchObject(found);
});

it('signs in with a password, and follows blobs to storage without it', async () => {
  front.plays = ({ url, headers }) =>
    (headers.authorization !== BASIC && challenge('Basic realm="ecr"')) ||
    (url.pathname.includes('/blobs/') && {
      status: 307,
      headers: { location: `${storage.url}${url.pathname}?signature=s` },
    });
  expect(await subscribe()()).toMatchObject(found);
  expect(storage.asked.map(({ headers }) => headers.authorization)).toEqual([
    undefined,
  ]);
  storage.plays = () => ({ body: { os: 'other' } });
  await expect(subscribe()()).rejects.toThrow('does not have the digest');
});

it('does not sign in where the storage asks for it', async () => {
  front.plays = ({ url }) =>
    url.pathname.includes('/blobs/') && {
      status: 307,
      headers: { location: `${storage.url}/blob` },
    };
  storage.plays = () => challenge(`Bearer realm="${front.url}/elsewhere"`);
  await expect(subscribe()()).rejects.toThrow('401');
  expect(front.asked.map(({ url }) => url.pathname)).not.toContain(
    '/elsewhere',
  );
});

it('waits as long as a rate limit says', async () => {
  const look = subscribe();
  front.plays = () => ({ status: 429, headers: { 'retry-after': '600' } });
  await expect(look()).rejects.toThrow('limits the rate');
  front.reset();
  const now = Date.now();
  const clock = jest.spyOn(Date, 'now').mockReturnValue(now + 300_000);
  await expect(look()).rejects.toThrow('limits the rate');
  expect(front.asked).toEqual([]);
  clock.mockReturnValue(now + 601_000);
  expect(await look()).toMatchObject(found);
});

it.each([
  [200, 'answered with a web page'],
  [401, 'refuses the credentials'],
  [403, 'refuses the credentials'],
  [404, 'no such repository'],
  [502, 'status 502'],
])(
  'says what HTML with status %d means, quotes nothing, and recovers',
  async (status, words) => {
    const look = subscribe();
    front.plays = () => ({ status, body: `<html>${BASIC}</html>` });
    const { message } = await look().catch(error => error);
    expect(message).toContain(words);
    expect(message).not.toContain(BASIC);
    front.reset();
    expect(await look()).toMatchObject(found);
  },
);
