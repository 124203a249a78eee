import {
  entity,
  outbounds,
  refusal,
  resolvingTo,
} from './__testUtils__/outbounds';
import { LookupAll } from './lookup';

describe('a repository', () => {
  const repositories = (...granted: object[]) =>
    outbounds(
      [{ name: 'deploy', repositories: granted }],
      resolvingTo('93.184.216.34'),
    ).outboundFor(entity);

  it('uses the credentials of its grant', async () => {
    const credentials = { username: 'bot', password: 'pw' };
    const outbound = repositories({
      url: 'https://git.example.com/team/*',
      credentials,
    });
    expect(
      await outbound.repository('https://git.example.com/team/app.git/'),
    ).toEqual({
      url: 'https://git.example.com/team/app.git',
      pauses: expect.anything(),
      credentials,
      addresses: ['93.184.216.34'],
      ownsFilesOn: expect.any(Function),
      refusal: expect.any(Function),
    });
  });

  it("falls back to the integration's credentials", async () => {
    const outbound = repositories(
      { url: 'https://github.com/acme/deploy' },
      { url: 'https://gitlab.com/acme/*' },
      { url: 'https://git.example.com/*' },
      { url: 'http://github.com/acme/plain' },
    );
    const credentials = async (url: string) =>
      (await outbound.repository(url)).credentials;
    expect(await credentials('https://github.com/acme/deploy')).toEqual({
      username: 'x-access-token',
      password: 'hub-token',
    });
    expect(await credentials('https://gitlab.com/acme/deploy')).toEqual({
      username: 'oauth2',
      password: 'lab-token',
    });
    expect(await credentials('https://git.example.com/a')).toBeUndefined();
    expect(await credentials('http://github.com/acme/plain')).toBeUndefined();
  });

  it("needs no grant if it is the entity's own, ignoring the source-location annotation", async () => {
    const outbound = repositories();
    expect(
      await outbound.repository('https://github.com/acme/podinfo.git'),
    ).toMatchObject({
      credentials: { password: 'hub-token' },
      integrationKey: 'integrations.github',
    });
    expect(
      await refusal(outbound.repository('https://github.com/acme/secrets')),
    ).toBe(
      'The pipelines of component:default/podinfo may not reach the repository https://github.com/acme/secrets. Ask an administrator to add it to `repositories` in a grant of `promotions.grants` that selects this entity (selected by "deploy").',
    );
  });

  it.each([
    ['https://git.example.com/team/../other/app', /`\.\.` in its path/],
    ['https://git.example.com/team/..;/other/app', /`\.\.` in its path/],
    ['https://git.example.com/team/..;a=b/other/app', /`\.\.` in its path/],
    ['https://git.example.com/team/..%3b/other/app', /percent-encoded/],
    ['https://git.example.com/team/%2e%2e/other', /percent-encoded/],
    ['https://git.example.com/team%2F..%2Fother', /percent-encoded/],
    ['https://git.example.com/team/%252e%252e/other', /percent-encoded/],
    ['https://git.example.com/team//other', /double slash/],
    ['https://git.example.com/team/a?b', /query/],
    ['https://git.example.com/team/a#b', /query/],
    ['https://git.example.com@evil.example.com/team/a', /username or password/],
    ['https://git.example.com\\.evil.example.com/team/a', /backslashes/],
    ['ssh://git@git.example.com/team/a', /is an SSH address/],
    ['git@git.example.com:team/a', /is an SSH address/],
    ['ext::sh -c id', /spaces/],
    ['file:///srv/git/a', /unsupported scheme/],
    ['--upload-pack=id', /is not a valid URL/],
  ])('is refused as %s', async (url, message) => {
    const outbound = repositories({ url: 'https://git.example.com/team/*' });
    expect(await refusal(outbound.repository(url))).toMatch(message);
  });

  it('is refused if its host resolves to loopback', async () => {
    const grants = [
      { name: 'a', repositories: [{ url: 'https://git.example.com/*' }] },
    ];
    const outbound = outbounds(grants, resolvingTo('127.0.0.1'));
    expect(
      await refusal(
        outbound.outboundFor(entity).repository('https://git.example.com/a'),
      ),
    ).toMatch(/resolves to the loopback address/);
  });
});

it('checks documents without network access', () => {
  const lookup: LookupAll = async () => {
    throw new Error('asked');
  };
  const reach = outbounds(
    [
      {
        name: 'a',
        hosts: [{ host: 'api.example.com' }, { host: '169.254.169.254' }],
        repositories: [{ url: 'https://git.example.com/*' }],
      },
    ],
    lookup,
  ).reachFor(entity);
  expect(reach.url('https://api.example.com/x')).toBeUndefined();
  expect(reach.url('https://other.example.com')).toMatch(/^The pipelines of/);
  expect(reach.url('http://169.254.169.254/')).toMatch(/link-local address/);
  expect(reach.repository('https://git.example.com/a')).toBeUndefined();
  expect(reach.repository('https://git.example.org/a')).toMatch(
    /selected by "a"/,
  );
});

const nobody = {
  pipeline: {
    id: 'L1',
    name: 'podinfo',
    entityRef: 'component:default/podinfo',
  },
  stages: [],
};

it('provides only the secrets that the entity is granted', async () => {
  const { secretsFor, reachFor } = outbounds([
    { name: 'mine', secrets: ['token'] },
    {
      name: 'theirs',
      entities: { 'spec.owner': 'team-b' },
      secrets: ['other'],
    },
  ]);
  const secretsOf = async (of: typeof entity) =>
    (await secretsFor(of, nobody)).values;
  expect(await secretsOf(entity)).toEqual(new Map([['token', 'token-value']]));
  expect(await secretsOf({ ...entity, spec: { owner: 'team-b' } })).toEqual(
    new Map([
      ['token', 'token-value'],
      ['other', 'other-value'],
    ]),
  );
  const reach = reachFor(entity);
  expect(reach.secret('token')).toBeUndefined();
  // The message does not reveal whether the secret exists.
  for (const name of ['other', 'nothing']) {
    expect(reach.secret(name)).toBe(
      `The pipelines of component:default/podinfo may not use the secret ${name}. Ask an administrator to add it to \`secrets\` in a grant of \`promotions.grants\` that selects this entity (selected by "mine").`,
    );
  }
});

it('allows only granted topics, and never reserved ones', () => {
  const { reachFor } = outbounds([
    { name: 'mine', topics: ['deployments.*', 'chat'] },
    { name: 'other', topics: ['secret'], entities: { kind: 'api' } },
  ]);
  const { topic } = reachFor(entity);
  expect(topic!('deployments.podinfo')).toBeUndefined();
  expect(topic!('chat')).toBeUndefined();
  for (const refused of [
    'deployments',
    'deploymentsx',
    'chat.room',
    'secret',
  ]) {
    expect(topic!(refused)).toContain('add it to `topics` in a grant');
  }
  for (const own of ['promotions', 'promotions.deployments']) {
    expect(topic!(own)).toContain('is reserved for this plugin');
  }
});
