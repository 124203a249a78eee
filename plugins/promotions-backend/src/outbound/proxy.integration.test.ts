import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { networkFetch } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  CompanyNetwork,
  freePorts,
  setEnvironment,
  TestServer,
} from '@promotions/testkit/net';
import { execFile } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { AddressInfo, createServer } from 'node:net';
import { promisify } from 'node:util';
import { ChatChannel } from '../integrations/notifications/ChatChannel';
import { entity, outbounds, refusal } from './__testUtils__/outbounds';

let network: CompanyNetwork;
let server: TestServer;
let directPort: number;
let restore: Array<() => void>;

const set = (variables: Record<string, string | undefined>) =>
  restore.unshift(setEnvironment(variables));
const useProxy = (url: string) => set({ HTTP_PROXY: url, HTTPS_PROXY: url });

/** There is no DNS for outside names. */
const lookup = jest.fn(() => Promise.reject(new Error('ENOTFOUND')));

const client = () =>
  outbounds(
    [
      {
        name: 'company',
        hosts: [
          { host: '*.corp.test' },
          { host: `127.0.0.1:${directPort}`, allowLoopback: true },
        ],
        repositories: [{ url: 'https://api.corp.test/acme/*' }],
      },
    ],
    lookup,
  ).outboundFor(entity);

beforeAll(async () => {
  network = await CompanyNetwork.start();
  server = await TestServer.start(({ path }) =>
    path.startsWith('/to/')
      ? { status: 307, headers: { location: path.slice(4) } }
      : { body: 'ok' },
  );
  const port = Number(new URL(server.url).port);
  await network.expose('api.corp.test', port);
  await network.expose('storage.example.test', port);
  directPort = await network.serveTls('127.0.0.1', port);
});

beforeEach(() => {
  restore = [setEnvironment(network.environment)];
  network.requests.length = 0;
  server.recorded.length = 0;
  lookup.mockClear();
});

afterEach(() => restore.forEach(undo => undo()));

afterAll(async () => {
  await network?.stop();
  await server?.stop();
});

describe('behind a proxy', () => {
  it.each([
    ['https', 'CONNECT api.corp.test:443'],
    ['http', 'POST api.corp.test:80'],
  ])('sends %s requests without resolving the host', async (scheme, seen) => {
    const response = await client().fetch(`${scheme}://api.corp.test/a?b=c`, {
      method: 'POST',
      body: 'text',
    });
    expect(response).toMatchObject({ status: 200, body: 'ok' });
    expect(network.requests).toEqual([seen]);
    expect(server.recorded).toMatchObject([
      { path: '/a?b=c', body: 'text', headers: { host: 'api.corp.test' } },
    ]);
    expect(server.recorded[0].headers['proxy-authorization']).toBeUndefined();
    expect(lookup).not.toHaveBeenCalled();
  });

  it('reuses a tunnel for reads', async () => {
    const outbound = client();
    await outbound.fetch('https://api.corp.test/1', {});
    await outbound.fetch('https://api.corp.test/2', {});
    expect(network.requests).toHaveLength(1);
  });

  it('reaches a proxy that is served over TLS', async () => {
    const port = await network.serveTls('localhost', network.proxyPort);
    useProxy(`https://backstage:${CompanyNetwork.PASSWORD}@localhost:${port}`);
    expect((await client().fetch('https://api.corp.test', {})).body).toBe('ok');
  });

  it('still enforces grants and blocked addresses', async () => {
    set({ NO_PROXY: undefined });
    const outbound = client();
    const registry = { repository: 'https://api.corp.test/acme/shop' };
    const redirect = (to: string) =>
      outbound.fetch(`https://api.corp.test/to/${to}`, { registry });
    expect(
      await refusal(outbound.fetch('https://storage.example.test', {})),
    ).toContain('may not reach the host');
    expect(await refusal(redirect(`https://${server.host}/`))).toContain(
      'loopback address',
    );
    expect(
      await refusal(outbound.repository('https://api.corp.test/other/shop')),
    ).toContain('may not reach the repository');
    expect(network.requests).toEqual(['CONNECT api.corp.test:443']);
    expect((await redirect('https://storage.example.test/')).body).toBe('ok');
  });

  it('resolves and checks a host in NO_PROXY itself', async () => {
    set({ NO_PROXY: '.corp.test' });
    await expect(client().fetch('https://api.corp.test', {})).rejects.toThrow(
      'Host not found',
    );
    expect(network.requests).toEqual([]);
  });

  it.each([
    [{}, 'proxy', 'proxy'],
    [{ NO_PROXY: 'corp.test' }, 'direct', 'direct'],
    [{ NO_PROXY: 'api.*.test:443' }, 'direct', 'direct'],
    [{ NO_PROXY: 'api.corp.test:8443' }, 'proxy', 'proxy'],
    [{ NODE_USE_ENV_PROXY: undefined }, 'proxy', 'direct'],
  ])('with %j, git uses %s and HTTP uses %s', async (variables, ...routes) => {
    set(variables);
    const routeOf = (result: Promise<unknown>) =>
      result.then(
        () => 'proxy',
        ({ message }) => message.startsWith('Host not found') && 'direct',
      );
    expect([
      await routeOf(client().repository('https://api.corp.test/acme/shop')),
      await routeOf(client().fetch('https://api.corp.test', {})),
    ]).toEqual(routes);
  });

  it('reports a host that the proxy refuses', async () => {
    const error = await client()
      .fetch('https://other.corp.test', {})
      .catch(reason => reason);
    expect(error.message).toMatch(/^The proxy refused .*403.* NO_PROXY/);
    expect(isTerminal(error)).toBe(false);
  });

  it.each(['https', 'http'])('reports proxy failures for %s', async scheme => {
    const send = () => client().fetch(`${scheme}://api.corp.test`, {});
    useProxy(`http://127.0.0.1:${network.proxyPort}`);
    await expect(send()).rejects.toThrow('requires valid credentials');
    const [closed] = await freePorts(1);
    useProxy(`http://me:s3cret@127.0.0.1:${closed}`);
    await expect(send()).rejects.toThrow(/^The proxy is unreachable\.[^\d]*$/);
  });

  it('times out and hangs up if the proxy never responds', async () => {
    const silent = createServer(socket => socket.resume());
    await once(silent.listen(0, '127.0.0.1'), 'listening');
    useProxy(`http://127.0.0.1:${(silent.address() as AddressInfo).port}`);
    await expect(
      client().fetch('https://api.corp.test', { timeoutMs: 100 }),
    ).rejects.toThrow('The proxy did not open the connection');
    await once(silent.close(), 'close');
  });

  it('posts to chat, and explains a refusal without the secret URL', async () => {
    const post = (url: string) =>
      new ChatChannel(
        { name: 'ops', url, entities: () => true, kinds: [], format: 'slack' },
        { appUrl: '', timeoutMs: 5000 },
      ).send({ recipients: { type: 'broadcast' }, payload: { title: 'Hi' } });
    await post('https://api.corp.test/hook');
    expect(server.recorded).toMatchObject([
      { path: '/hook', body: expect.stringContaining('Hi') },
    ]);
    await expect(post('https://other.corp.test/hook')).rejects.toThrow(
      /^The chat ops did not respond: The proxy refused(?!.*hook)/,
    );
  });
});

/** Node.js reads its own proxy and CA settings only at startup. */
const APP_TOKEN_SCRIPT = `
const { DefaultGithubCredentialsProvider, ScmIntegrations } = require('@backstage/integration');
const { ConfigReader } = require('@backstage/config');
const config = new ConfigReader({ integrations: { github: [JSON.parse(process.env.INTEGRATION)] } });
DefaultGithubCredentialsProvider.fromIntegrations(ScmIntegrations.fromConfig(config))
  .getCredentials({ url: 'https://github.corp.test/acme/shop' })
  .then(({ token }) => process.stdout.write(token));
`;

it('Backstage gets a GitHub App token through the proxy', async () => {
  const github = await TestServer.start(({ path }) => ({
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(
      path.endsWith('/access_tokens')
        ? { token: 'app-token', expires_at: '2999-01-01T00:00:00Z' }
        : [{ id: 1, account: { login: 'acme' } }],
    ),
  }));
  await network.expose('github.corp.test', Number(new URL(github.url).port));
  const privateKey = generateKeyPairSync('rsa', {
    modulusLength: 2048,
  }).privateKey.export({ type: 'pkcs8', format: 'pem' });
  const INTEGRATION = JSON.stringify({
    host: 'github.corp.test',
    apiBaseUrl: 'https://github.corp.test/api/v3',
    apps: [{ appId: 1, clientId: 'id', clientSecret: 'secret', privateKey }],
  });
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['-e', APP_TOKEN_SCRIPT],
    { cwd: __dirname, env: { ...process.env, INTEGRATION } },
  ).finally(() => github.stop());
  expect(stdout).toBe('app-token');
  expect(network.requests).toContain('CONNECT github.corp.test:443');
});

describe('a private CA', () => {
  const direct = () => client().fetch(`https://127.0.0.1:${directPort}`, {});

  it.each(['NODE_EXTRA_CA_CERTS', 'SSL_CERT_FILE'])(
    'is trusted through %s',
    async variable => {
      set({ NODE_EXTRA_CA_CERTS: undefined, [variable]: network.ca.file });
      expect((await direct()).body).toBe('ok');
      expect(network.requests).toEqual([]);
      expect((await networkFetch('https://api.corp.test')).ok).toBe(true);
    },
  );

  it('is not trusted otherwise, and the error names the fix', async () => {
    set({ NODE_EXTRA_CA_CERTS: undefined });
    await expect(client().fetch('https://api.corp.test', {})).rejects.toThrow(
      'add its certificate authority to NODE_EXTRA_CA_CERTS',
    );
    set({ SSL_CERT_FILE: `${network.ca.file}.missing` });
    await expect(direct()).rejects.toThrow('check SSL_CERT_FILE');
  });

  it('does not excuse a certificate for another host in a tunnel', async () => {
    const port = await network.serveTls('wrong.corp.test', directPort);
    network.route('right.corp.test:443', port);
    await expect(client().fetch('https://right.corp.test', {})).rejects.toThrow(
      "does not match certificate's altnames",
    );
  });
});
