import { freePorts, TestResponse, TestServer } from '@promotions/testkit/net';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { AddressInfo, connect } from 'node:net';
import { version } from '../../package.json';
import { runCli } from '../__testUtils__/runCli';
import { ExitCode } from '../exitCodes';

const TOKEN = 's3cret-token';

// Simulates what stands between the command line and a backend.
let server: TestServer;
let reply: TestResponse;
beforeAll(async () => {
  server = await TestServer.start(() => reply);
});
beforeEach(() => {
  server.recorded.length = 0;
});
afterAll(() => server.stop());

const apiError = (status: number, message: string) => ({
  status,
  body: JSON.stringify({ error: { message } }),
});

const status = (env: object = {}) =>
  runCli(['status', 'shop'], {
    env: { PROMOTIONS_URL: server.url, PROMOTIONS_TOKEN: TOKEN, ...env },
  });

it.each(['', '/', '/api/promotions/'])('accepts the path "%s"', async path => {
  reply = apiError(403, 'No.');
  await status({ PROMOTIONS_URL: server.url + path });

  expect(server.recorded).toMatchObject([
    {
      path: '/api/promotions/pipelines/shop/board',
      headers: { authorization: `Bearer ${TOKEN}` },
    },
  ]);
});

it.each<[TestResponse, keyof typeof ExitCode, string, number]>([
  [apiError(401, 'No.'), 'refused', 'rejected the token', 1],
  [apiError(403, `Denied: ${TOKEN}`), 'refused', 'Denied: [token]', 1],
  [apiError(503, 'Starting'), 'unreachable', 'HTTP 503: Starting', 4],
  [{ body: '<html>' }, 'unreachable', 'URL of the Backstage backend', 1],
  [
    { status: 307, headers: { location: `/login?token=${TOKEN}` } },
    'unreachable',
    'redirects to /login.',
    1,
  ],
])('reports %j', async (response, outcome, message, requests) => {
  reply = response;
  const { code, stderr } = await status();

  expect(stderr).toContain(message);
  expect(stderr).not.toContain(TOKEN);
  expect(code).toBe(ExitCode[outcome]);
  expect(server.recorded).toHaveLength(requests);
});

describe('the version of the backend', () => {
  const [major, minor] = version.split('.').map(Number);
  const outputWith = async (headers: Record<string, string>) => {
    reply = { ...apiError(400, 'Unknown field.'), headers };
    return (await status()).stderr;
  };

  it.each([version, `${major}.${minor + 1}.0`])('fits as %s', async fitting => {
    expect(await outputWith({ 'X-Promotions-Version': fitting })).toBe(
      'Unknown field.\n',
    );
  });

  it.each([
    ['0.9.0', { 'X-Promotions-Version': '0.9.0' }],
    [`${major + 1}.0.0`, { 'X-Promotions-Version': `${major + 1}.0.0` }],
  ])('is named if it is %s', async (other, headers) => {
    expect(await outputWith(headers)).toContain(
      `This command line is version ${version}, but the backend is version ${other}`,
    );
  });
});

it('explains https on a plain port, once', async () => {
  const url = server.url.replace('http:', 'https:');
  const { code, stderr } = await status({ PROMOTIONS_URL: url });

  expect(stderr).toBe(
    `Cannot reach ${url}: The server does not use TLS on this port. Correct the port, or use http://.\n`,
  );
  expect(code).toBe(ExitCode.unreachable);
});

it('reports a server that is down', async () => {
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  const { code, stderr } = await status({ PROMOTIONS_URL: url });

  expect(stderr).toContain(`Cannot reach ${url}: connect ECONNREFUSED`);
  expect(code).toBe(ExitCode.unreachable);
});

it.each([
  { PROMOTIONS_URL: '' },
  { PROMOTIONS_URL: `http://ci:${TOKEN}@127.0.0.1` },
  { PROMOTIONS_TOKEN: `${TOKEN}\nmore` },
  { HTTPS_PROXY: `socks9://ci:${TOKEN}@127.0.0.1` },
])('rejects %j without printing secrets', async env => {
  const { code, stderr } = await status(env);

  expect(code).toBe(ExitCode.usage);
  expect(stderr).not.toContain(TOKEN);
});

it('uses a proxy, except for the hosts in NO_PROXY', async () => {
  const tunnels: unknown[] = [];
  const proxy = createServer().on('connect', (request, socket) => {
    tunnels.push(request.url);
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    const target = connect(Number(new URL(server.url).port), '127.0.0.1');
    socket.pipe(target).pipe(socket);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const HTTP_PROXY = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  reply = { ...apiError(403, 'No.'), headers: { connection: 'close' } };

  await status({ HTTP_PROXY });
  await status({ HTTP_PROXY, NO_PROXY: '127.0.0.1' });
  proxy.close();

  expect(tunnels).toEqual([server.host]);
  expect(server.recorded).toHaveLength(2);
});
