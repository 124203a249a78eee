import { mockServices } from '@backstage/backend-test-utils';
import { Outbound } from '@promotions/backstage-plugin-promotions-node';
import {
  diagnoseFailure,
  hostFailureOf,
  Registries,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { outboundTo } from '@promotions/testkit/engine';
import { TestResponse, TestServer } from '@promotions/testkit/net';
import { createImageSource } from './imageSource';

type Respond = (
  path: string,
  url: string,
  isAuthorized: boolean,
) => TestResponse | undefined;

const challenge = (url: string) => ({
  status: 401,
  headers: { 'www-authenticate': `Bearer realm="${url}/token"` },
});
const signIn =
  (response: TestResponse): Respond =>
  (path, url) =>
    path.startsWith('/token') ? response : challenge(url);

const TOKEN = { body: '{"token":"t"}' };

/** A token service whose response depends on whether a repository is requested. */
const byScope =
  (scoped: TestResponse, login: TestResponse): Respond =>
  (path, url, isAuthorized) => {
    if (path.startsWith('/token')) {
      return path.includes('scope=') ? scoped : login;
    }
    const headers = { 'www-authenticate': 'Basic realm="harbor"' };
    return isAuthorized ? { status: 401, headers } : challenge(url);
  };

it.each<[string, boolean, Respond, boolean?]>([
  ['returns 503', true, () => ({ status: 503 })],
  ['limits the rate', true, () => ({ status: 429 })],
  ['hangs', true, () => undefined],
  ['rejects the password', true, () => ({ status: 401 })],
  ['refuses to issue a token', true, signIn({ status: 401 })],
  [
    'denies one repository to a valid token',
    false,
    signIn({ body: '{"token":"t"}' }),
  ],
  ['denies one project, as Harbor does', false, byScope(TOKEN, TOKEN)],
  [
    'treats expired credentials as anonymous, as Harbor does',
    true,
    byScope(TOKEN, { status: 401 }),
  ],
  [
    'returns 403 for expired credentials, as GHCR does',
    true,
    signIn({ status: 403 }),
  ],
  [
    'repeats its challenge for expired credentials, as Quay does',
    true,
    (_, url) => challenge(url),
  ],
  [
    'refuses a token for one repository',
    false,
    byScope({ status: 403 }, TOKEN),
  ],
  ['refuses an anonymous token', false, signIn({ status: 403 }), false],
  [
    'needs credentials that the grant lacks',
    false,
    () => ({ status: 401 }),
    false,
  ],
  ['returns 403', false, () => ({ status: 403 })],
  ['returns 404', false, () => ({ status: 404 })],
])('a registry that %s is an outage: %s', async (...row) => {
  const [, isOutage, respond, hasCredentials = true] = row;
  const server: TestServer = await TestServer.start(({ path, headers }) =>
    respond(path, server.url, 'authorization' in headers),
  );
  const { fetch } = outboundTo(server.host);
  const outbound: Outbound = {
    repository: async url => ({
      url,
      ...(hasCredentials && { credentials: { username: 'a', password: 'b' } }),
    }),
    fetch: (url, { registry: _, ...request }) =>
      fetch(url, { ...request, timeoutMs: 500 }),
  };
  const source = createImageSource(new Registries(async () => undefined));
  const config = source.schema.parse({ repository: `${server.url}/acme/shop` });
  const poll = () =>
    source
      .discover({
        config,
        outbound,
        signal: new AbortController().signal,
        pipeline: { id: 'a', name: 'a', entityRef: 'component:default/a' },
        entity: {},
        logger: mockServices.logger.mock(),
      })
      .catch(error => diagnoseFailure(source, hostFailureOf(error), config));
  // The second poll uses the cached challenge and token.
  const results = [await poll(), await poll()];
  const expected = isOutage ? { outage: `Registry ${server.host}` } : undefined;
  await server.stop();
  expect(server.recorded).not.toEqual([]);
  expect(results).toEqual([expected, expected]);
});
