import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { JsonObject } from '@backstage/types';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { TestServer } from '@promotions/testkit/net';
import { generateKeyPairSync } from 'node:crypto';
import { codeCommitCredentials } from './codeCommitCredentials';
import { integrationCredentials } from './integrationCredentials';

const host = 'git.corp.test';
const login = { username: 'bot', password: 'secret' };
const azure = {
  getCredentials: jest.fn(async () => ({
    type: 'bearer' as const,
    token: 'secret',
    headers: {},
  })),
};

function credentialsFor(
  url: string,
  integrations: JsonObject,
  tokens: Parameters<typeof integrationCredentials>[1] = {
    azure,
    bitbucketCloud: async (id, secret) => `${id}-${secret}`,
  },
) {
  const registry = ScmIntegrations.fromConfig(
    new ConfigReader({ integrations }),
  );
  return integrationCredentials(registry, tokens)(new URL(url));
}

const named = (username: string) => ({ username, password: 'secret' });
const bearer = { ...named('token'), scheme: 'Bearer' };
const gerrit = {
  host: 'review.corp.test',
  gitilesBaseUrl: 'https://review.corp.test/g',
  cloneUrl: `https://${host}/acme`,
  ...login,
};
const principal = { clientId: 'id', clientSecret: 'x', tenantId: 'tenant' };

describe('integrationCredentials', () => {
  it.each<[string, string, JsonObject, object]>([
    ['gitea', host, { host, ...login }, login],
    ['gitea', host, { host, password: 'secret' }, named('oauth2')],
    ['bitbucketServer', host, { host, ...login }, login],
    ['bitbucketServer', host, { host, token: 'secret' }, bearer],
    [
      'bitbucketCloud',
      'bitbucket.org',
      { username: 'bot', appPassword: 'secret' },
      login,
    ],
    [
      'bitbucketCloud',
      'bitbucket.org',
      { username: 'bot@example.com', token: 'secret' },
      named('x-bitbucket-api-token-auth'),
    ],
    [
      'bitbucketCloud',
      'bitbucket.org',
      { clientId: 'a', clientSecret: 'b' },
      { username: 'x-token-auth', password: 'a-b' },
    ],
    [
      'azure',
      'dev.azure.com',
      {
        host: 'dev.azure.com',
        credentials: [{ ...principal, organizations: ['acme'] }],
      },
      bearer,
    ],
    ['gerrit', 'review.corp.test', gerrit, login],
    ['gerrit', host, gerrit, login],
    ['harness', host, { host, token: 'secret' }, named('token')],
    [
      'harness',
      'git.harness.io',
      { host: 'app.harness.io', apiKey: 'secret' },
      named('token'),
    ],
    [
      'awsCodeCommit',
      'git-codecommit.eu-west-1.amazonaws.com',
      { region: 'eu-west-1', accessKeyId: 'id', secretAccessKey: 'x' },
      {
        username: 'id',
        password: expect.stringMatching(/^\d{8}T\d{6}Z\w{64}$/),
      },
    ],
  ])(
    'of %s apply to %s, but never to http or another host (%#)',
    async (type, at, config, expected) => {
      const find = (origin: string) =>
        credentialsFor(`${origin}/acme/deploy`, { [type]: [config] });
      expect(await find(`https://${at}`)).toEqual(expected);
      expect(await find(`http://${at}`)).toBeUndefined();
      expect(await find(`https://${at}.other.test`)).toBeUndefined();
    },
  );

  it("picks an organization's token with Backstage's Azure DevOps provider", async () => {
    const credentials = ['acme', 'other'].map(name => ({
      organizations: [name],
      personalAccessToken: `${name}-token`,
    }));
    expect(
      await credentialsFor(
        `https://${host}/other/shop/_git/deploy`,
        { azure: [{ host, credentials }] },
        {},
      ),
    ).toEqual({ username: 'pat', password: 'other-token' });
  });

  it("does not fall back to the machine's Azure identity", async () => {
    azure.getCredentials.mockClear();
    const url = 'https://dev.azure.com/public/shop/_git/deploy';
    const credentials = [{ ...principal, organizations: ['acme'] }];
    expect(await credentialsFor(url, {})).toBeUndefined();
    expect(
      await credentialsFor(url, {
        azure: [{ host: 'dev.azure.com', credentials }],
      }),
    ).toBeUndefined();
    expect(azure.getCredentials).not.toHaveBeenCalled();
  });

  it('signs a CodeCommit request, but not with a key that should assume a role', () => {
    const url = new URL(
      'https://git-codecommit.eu-west-1.amazonaws.com/v1/repos/deploy',
    );
    const config = {
      host: '',
      region: 'eu-west-1',
      accessKeyId: 'id',
      secretAccessKey: 'secret',
    };
    const now = Date.parse('2026-01-02T03:04:05Z');
    expect(codeCommitCredentials(url, config, now)?.password).toBe(
      '20260102T030000Z9fded7d3e98806f84274664dd2704c24c1e63144ac6e3f39ddd6902eceb67837',
    );
    expect(
      codeCommitCredentials(url, { ...config, roleArn: 'role' }),
    ).toBeUndefined();
  });
});

describe('a GitHub App', () => {
  const privateKey = generateKeyPairSync('rsa', { modulusLength: 2048 })
    .privateKey.export({ type: 'pkcs8', format: 'pem' })
    .toString();

  it.each([
    ['is not installed on https://git.corp.test/acme/gitops', 200, null, true],
    ['is suspended', 200, { login: 'ada' }, true],
    ['Unavailable', 503, null, false],
  ])('reports "%s"', async (message, status, suspendedBy, terminal) => {
    const bodies: Record<string, object> = {
      '/app/installations': [
        { id: 1, account: { login: 'acme' }, suspended_by: suspendedBy },
      ],
      '/app/installations/1/access_tokens': {
        token: 'secret',
        expires_at: '2099-01-01T00:00:00Z',
        repository_selection: 'selected',
      },
      '/installation/repositories': {
        total_count: 1,
        repositories: [{ name: 'shop' }],
      },
    };
    const server = await TestServer.start(({ path }) => ({
      status,
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(status === 200 ? bodies[path] : { message }),
    }));
    const app = { appId: 1, privateKey, clientId: 'a', clientSecret: 'b' };
    const error = await credentialsFor(`https://${host}/acme/gitops`, {
      github: [{ host, apiBaseUrl: server.url, apps: [app] }],
    })
      .catch(caught => caught)
      .finally(() => server.stop());
    expect(error.message).toContain(message);
    expect(isTerminal(error)).toBe(terminal);
  });
});
