import { ConfigReader } from '@backstage/config';
import {
  Outbound,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  basicAuth,
  Registries,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { workloadIdentityLogin } from './workloadIdentity';

// The credentials and both registries are simulated. Nothing is sent.

const GOOGLE = 'europe-docker.pkg.dev';
const AZURE = 'acme.azurecr.io';
const { signal } = new AbortController();

function setUp(hosts = [GOOGLE, AZURE]) {
  const getAccessToken = jest.fn().mockResolvedValue('google-token');
  const getToken = jest.fn().mockResolvedValue({ token: 'entra-token' });
  const credentials = {
    google: jest.fn(async () => ({ getAccessToken })),
    azure: jest.fn(async () => ({ getToken })),
  };
  const send = jest.fn();
  send.mockImplementation(async () => Response.json({ refresh_token: 'acr' }));
  const login = workloadIdentityLogin(
    new ConfigReader({ promotions: { oci: { workloadIdentityHosts: hosts } } }),
    credentials,
    send,
  );
  return { login, credentials, getAccessToken, getToken, send };
}

/** Reads from a registry whose challenge names `realm` as its token service. */
async function read(
  registries: Registries,
  options: { realm?: string; repository?: Outbound['repository'] } = {},
) {
  const { realm = `https://${GOOGLE}/v2/token` } = options;
  const sent: string[] = [];
  const outbound: Outbound = {
    repository: options.repository ?? (async url => ({ url })),
    fetch: async (url, { headers: { authorization } = {} }) => {
      sent.push(`${new URL(url).host} ${authorization}`);
      return {
        status: authorization ? 200 : 401,
        headers: { 'www-authenticate': `Bearer realm="${realm}"` },
        body: '{"token":"pull"}',
      };
    },
  };
  const error = await registries
    .open(`https://${GOOGLE}/acme/shop`, { outbound, signal })
    .then(session => session.find(`https://${GOOGLE}/v2/acme/shop/manifests/1`))
    .then(
      () => undefined,
      thrown => thrown.message,
    );
  return { sent, error };
}

describe('workload identity', () => {
  it("signs in to Google's registry with the access token", async () => {
    const { login, credentials } = setUp();
    expect(await read(new Registries(login))).toEqual({
      sent: [
        `${GOOGLE} undefined`,
        `${GOOGLE} ${basicAuth('oauth2accesstoken', 'google-token')}`,
        `${GOOGLE} Bearer pull`,
      ],
    });
    expect(credentials.azure).not.toHaveBeenCalled();
  });

  it('keeps its cache when the token is renewed', async () => {
    const { login, getAccessToken, credentials } = setUp();
    const registries = new Registries(login);
    await read(registries);
    getAccessToken.mockResolvedValue('renewed');
    expect((await read(registries)).sent).toEqual([`${GOOGLE} Bearer pull`]);
    expect(credentials.google).toHaveBeenCalledTimes(1);
  });

  it("exchanges Azure's token for a password, and renews it", async () => {
    const { login, send, getToken } = setUp();
    const expected = basicAuth('00000000-0000-0000-0000-000000000000', 'acr');
    expect(await login(AZURE, signal)).toBe(expected);
    expect(await login(AZURE, signal)).toBe(expected);
    expect(send).toHaveBeenCalledTimes(1);
    const [url, { body, redirect }] = send.mock.calls[0];
    expect([url, String(body), redirect, getToken.mock.calls[0][0]]).toEqual([
      `https://${AZURE}/oauth2/exchange`,
      `grant_type=access_token&service=${AZURE}&access_token=entra-token`,
      'error',
      'https://containerregistry.azure.net/.default',
    ]);
    const now = jest.spyOn(Date, 'now').mockReturnValue(Date.now() + 3_600_000);
    await login(AZURE, signal).finally(() => now.mockRestore());
    expect(send).toHaveBeenCalledTimes(2);
  });

  it('is used only for configured hosts', async () => {
    const { login, credentials } = setUp([AZURE]);
    for (const host of [GOOGLE, 'other.azurecr.io', `${AZURE}:8443`]) {
      expect(await login(host, signal)).toBeUndefined();
    }
    expect(credentials.google).not.toHaveBeenCalled();
    expect(credentials.azure).not.toHaveBeenCalled();
  });

  it.each(['ghcr.io', `${AZURE}.example`, 'evilgcr.io', `https://${GOOGLE}`])(
    'rejects the host %s at startup',
    host => {
      expect(() => setUp([host])).toThrow(
        `"${host}" is not a registry of Google or Azure`,
      );
    },
  );

  it('is not used without a grant, or if the grant has credentials', async () => {
    const { login, credentials } = setUp();
    const refused = await read(new Registries(login), {
      repository: () => Promise.reject(new TerminalError('Not granted.')),
    });
    expect(refused).toEqual({ sent: [], error: 'Not granted.' });
    const { sent } = await read(new Registries(login), {
      repository: async url => ({
        url,
        credentials: { username: 'a', password: 'b' },
      }),
    });
    expect(sent).toContain(`${GOOGLE} ${basicAuth('a', 'b')}`);
    expect(credentials.google).not.toHaveBeenCalled();
  });

  it('is not sent to a token service on another host', async () => {
    const registries = new Registries(setUp().login);
    expect(
      await read(registries, { realm: 'https://tokens.example/token' }),
    ).toEqual({
      sent: [`${GOOGLE} undefined`],
      error: expect.stringContaining(`is sent only to https://${GOOGLE}`),
    });
  });

  it("reports a failure without the vendor's message, and recovers", async () => {
    const { login, getAccessToken, send } = setUp();
    getAccessToken.mockRejectedValueOnce(new Error('secret'));
    await expect(login(GOOGLE, signal)).rejects.toThrow(
      /^Failed to get an access token from Google\. [^.]*\.$/,
    );
    expect(await login(GOOGLE, signal)).toMatch(/^Basic /);
    send.mockResolvedValueOnce(new Response('secret', { status: 401 }));
    await expect(login(AZURE, signal)).rejects.toThrow(
      /\(401\).*AcrPull.*Repository Reader/,
    );
    expect(await login(AZURE, signal)).toMatch(/^Basic /);
  });

  it('stops waiting for a token when the poll is aborted', async () => {
    const { login, getAccessToken } = setUp();
    const poll = new AbortController();
    getAccessToken.mockImplementation(
      () => new Promise(() => setImmediate(() => poll.abort())),
    );
    await expect(login(GOOGLE, poll.signal)).rejects.toThrow('from Google');
  });
});
