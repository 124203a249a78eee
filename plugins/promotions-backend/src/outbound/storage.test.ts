import { once } from 'node:events';
import { createServer, IncomingHttpHeaders, Server } from 'node:http';
import { AddressInfo } from 'node:net';
import { confineConnections } from './__testUtils__/confineConnections';
import {
  entity,
  outbounds,
  refusal,
  resolvingTo,
} from './__testUtils__/outbounds';

let received: IncomingHttpHeaders[];
const portOf = (server: Server) => (server.address() as AddressInfo).port;
const storage = createServer(({ headers }, response) => {
  received.push(headers);
  response.end('blob');
});
const storageHost = () => `storage.test:${portOf(storage)}`;
const registry = createServer((_, response) =>
  response.writeHead(307, { location: `http://${storageHost()}/b` }).end(),
);

confineConnections(port =>
  portOf(port === portOf(registry) ? registry : storage),
);

beforeAll(async () => {
  await once(storage.listen(0, '127.0.0.1'), 'listening');
  await once(registry.listen(0, '127.0.0.1'), 'listening');
});
afterAll(() => {
  storage.close().closeAllConnections();
  registry.close().closeAllConnections();
});

/** Only the component `trusted` is granted the storage. */
function readerIn(address: string) {
  received = [];
  const repository = `http://registry.test:${portOf(registry)}/app`;
  const { outboundFor } = outbounds(
    [
      { name: 'all', repositories: [{ url: repository, allowLoopback: true }] },
      {
        name: 'storage',
        entities: { 'metadata.name': 'trusted' },
        hosts: [{ host: storageHost() }],
      },
    ],
    resolvingTo(address),
  );
  return (name: string) =>
    outboundFor({ ...entity, metadata: { name } }).fetch(repository, {
      registry: { repository },
      headers: { authorization: 'secret', cookie: 'secret', own: 'secret' },
    });
}

describe('a registry redirect', () => {
  it.each([
    ['203.0.113.7', 'other'],
    ['10.1.2.3', 'trusted'],
  ])('is followed to %s for %s, without credentials', async (address, name) => {
    expect(await readerIn(address)(name)).toMatchObject({ body: 'blob' });
    expect(JSON.stringify(received)).not.toContain('secret');
  });

  it.each([
    '10.1.2.3',
    '172.31.0.1',
    '192.168.0.1',
    '100.64.0.1',
    'fd12::1',
    '64:ff9b::a01:203',
    '127.0.0.1',
  ])('is not followed to %s without a grant', async address => {
    expect(await refusal(readerIn(address)('other'))).toMatch(
      /storage\.test.*`hosts`/,
    );
    expect(received).toEqual([]);
  });

  it('does not reuse the connection of a caller that has the grant', async () => {
    const read = readerIn('10.1.2.3');
    await read('trusted');
    expect(await refusal(read('other'))).toContain('`hosts`');
  });
});
