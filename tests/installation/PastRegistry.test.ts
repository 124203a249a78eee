import { once } from 'node:events';
import { createServer } from 'node:http';
import { AddressInfo } from 'node:net';
import { PastRegistry } from './PastRegistry';

const time = {
  '1.0.0': '2026-01-01T10:00:00Z',
  '1.1.0': '2026-02-01T10:00:00Z',
  '1.2.0-next.0': '2026-02-15T10:00:00Z',
  '1.2.0': '2026-03-01T10:00:00Z',
};
const upstream = createServer((request, response) =>
  response.writeHead(request.url === '/missing' ? 404 : 200).end(
    JSON.stringify({
      time,
      'dist-tags': { latest: '1.2.0' },
      versions: Object.fromEntries(Object.keys(time).map(key => [key, {}])),
    }),
  ),
);
let registry: PastRegistry;

beforeAll(async () => {
  await once(upstream.listen(0, '127.0.0.1'), 'listening');
  const { port } = upstream.address() as AddressInfo;
  registry = await PastRegistry.serve(`http://127.0.0.1:${port}`, name =>
    name.startsWith('@backstage/') ? '2026-01-15' : '2026-03-01',
  );
});
afterAll(() => {
  registry.stop();
  upstream.close().closeAllConnections();
});

describe('PastRegistry', () => {
  it.each([
    ['react', ['1.0.0', '1.1.0', '1.2.0-next.0'], '1.1.0'],
    ['@backstage%2fcli', ['1.0.0'], '1.0.0'],
  ])('hides later versions of %s', async (name, versions, latest) => {
    const body = await (await fetch(`${registry.url}/${name}`)).json();

    expect(Object.keys(body.versions)).toEqual(versions);
    expect(body['dist-tags']).toEqual({ latest });
  });

  it('returns 404 for an unknown package', async () => {
    expect((await fetch(`${registry.url}/missing`)).status).toBe(404);
  });
});
