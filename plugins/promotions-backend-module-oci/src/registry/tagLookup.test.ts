import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { Registries } from '@promotions/backstage-plugin-promotions-node/internal';
import { outboundTo } from '@promotions/testkit/engine';
import { TestResponse, TestServer } from '@promotions/testkit/net';
import { tagLookup } from './tagLookup';

type Responder = (path: string, url: string) => TestResponse;

async function lookUp(
  respond: Responder,
  method: 'lookUpTag' | 'resolveDigest' = 'lookUpTag',
) {
  const server: TestServer = await TestServer.start(({ path }) =>
    respond(path, server.url),
  );
  const { fetch } = outboundTo(server.host);
  const repository = `${server.host}/acme/shop`;
  const image = { repository, tag: '1.0.0', reference: '1.0.0', digest: '' };
  const lookup = tagLookup(new Registries(async () => undefined));
  return lookup[method](image, {
    signal: new AbortController().signal,
    outbound: {
      repository: async url =>
        url.startsWith(server.url) ? { url } : Promise.reject(new Error()),
      fetch: (url, { registry: _, ...request }) => fetch(url, request),
    },
  }).finally(() => server.stop());
}

const failure = (status: number, code: string): TestResponse => ({
  status,
  body: JSON.stringify({ errors: [{ code }] }),
});

it.each(['MANIFEST_UNKNOWN', 'NAME_UNKNOWN', 'NOT_FOUND'])(
  'reports a tag as missing after %s',
  async code => {
    expect(await lookUp(() => failure(404, code))).toBeUndefined();
  },
);

it.each<[string, TestResponse, string]>([
  ['requires credentials', failure(401, 'UNAUTHORIZED'), '(401)'],
  ['denies access', failure(403, 'DENIED'), '(403)'],
  ['blocks the image', failure(412, 'PROJECTPOLICYVIOLATION'), 'policy'],
  ['is down', { status: 503 }, 'HTTP 503'],
  ['has no route', { status: 404, body: '404 page not found' }, 'proxy'],
])('fails if the registry %s', async (_, response, message) => {
  await expect(lookUp(() => response)).rejects.toThrow(message);
});

it('does not blame the repository for a missing token service', async () => {
  await expect(
    lookUp((path, url) =>
      path.startsWith('/token')
        ? { status: 404 }
        : {
            status: 401,
            headers: { 'www-authenticate': `Bearer realm="${url}/token"` },
          },
    ),
  ).rejects.toThrow('Expected a token');
});

it.each([
  [401, true],
  [403, true],
  [503, false],
])(
  'fails to resolve a digest after %s, terminally: %s',
  async (status, expected) => {
    expect(
      await lookUp(() => ({ status }), 'resolveDigest').catch(isTerminal),
    ).toBe(expected);
  },
);
