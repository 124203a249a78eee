import { mockServices } from '@backstage/backend-test-utils';
import { Outbound } from '@promotions/backstage-plugin-promotions-node';
import {
  diagnoseFailure,
  hostFailureOf,
  Registries,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { outboundTo } from '@promotions/testkit/engine';
import { TestResponse, TestServer } from '@promotions/testkit/net';
import { createImageSource } from './imageSource';

type Respond = (path: string, url: string) => TestResponse | undefined;

const challenge = (url: string) => ({
  status: 401,
  headers: { 'www-authenticate': `Bearer realm="${url}/token"` },
});
const signIn =
  (response: TestResponse): Respond =>
  (path, url) =>
    path.startsWith('/token') ? response : challenge(url);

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
  const server: TestServer = await TestServer.start(({ path }) =>
    respond(path, server.url),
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
  const error = await source
    .discover({
      config,
      outbound,
      signal: new AbortController().signal,
      pipeline: { id: 'a', name: 'a', entityRef: 'component:default/a' },
      entity: {},
      logger: mockServices.logger.mock(),
    })
    .catch(thrown => thrown);
  const expected = isOutage ? { outage: `Registry ${server.host}` } : undefined;
  await server.stop();
  expect(server.recorded).not.toEqual([]);
  expect(diagnoseFailure(source, hostFailureOf(error), config)).toEqual(
    expected,
  );
});
