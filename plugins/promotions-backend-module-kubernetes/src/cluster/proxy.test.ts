import { mockServices } from '@backstage/backend-test-utils';
import { startBackend } from '@promotions/testkit/backend';
import { TestServer } from '@promotions/testkit/net';
import { once } from 'node:events';
import { createServer, ServerResponse } from 'node:http';
import { AddressInfo } from 'node:net';
import { Clusters, PODS } from '.';

const clusterAt = (port: number) =>
  new Clusters({
    auth: mockServices.auth(),
    discovery: mockServices.discovery.mock({
      getBaseUrl: async () => `http://127.0.0.1:${port}/api/kubernetes`,
    }),
  }).configured({ cluster: 'eu' });
const getFrom = (port: number) => clusterAt(port).get(PODS, 'a');

it('reports a missing Kubernetes plugin', async () => {
  const backend = await startBackend();
  await expect(getFrom(backend.server.port())).rejects.toMatchObject({
    terminal: true,
    message: expect.stringContaining('@backstage/plugin-kubernetes-backend'),
  });
  await backend.stop();
});

it.each<[string, (response: ServerResponse) => void, RegExp]>([
  ['an HTML page', to => to.end('<p>private'), /200.*not from Kubernetes/],
  ['an error page', to => to.writeHead(502).end('<p>private'), /502/],
  ['a redirect', to => to.writeHead(302, { location: '/' }).end(), /302/],
  [
    'a truncated response',
    to => to.write('{"private', () => to.destroy()),
    /connection.*failed/,
  ],
])('retries after %s without quoting it', async (_what, respond, message) => {
  for (const listsClusters of [true, false]) {
    const server = createServer(({ url }, response) =>
      listsClusters && url?.endsWith('/clusters')
        ? response.end('{"items":[]}')
        : respond(response),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const error = await getFrom((server.address() as AddressInfo).port).catch(
      thrown => thrown,
    );
    server.close().closeAllConnections();
    expect(error).toMatchObject({
      terminal: false,
      message: expect.stringMatching(message),
    });
    expect(error.message).not.toContain('private');
  }
});

it('writes back every digit of the numbers that it has read', async () => {
  const object = '{"metadata":{"name":"a"},"spec":{"id":1357924680135792469}}';
  const server = await TestServer.start(({ path }) => ({
    body: path.endsWith('/clusters') ? '{"items":[]}' : object,
  }));
  const cluster = clusterAt(Number(new URL(server.url).port));
  try {
    await cluster.patch(PODS, 'a', { ...(await cluster.get(PODS, 'a')) });
    expect(server.recorded.at(-1)?.body).toBe(object);
  } finally {
    await server.stop();
  }
});
