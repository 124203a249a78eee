import { mockCredentials } from '@backstage/backend-test-utils';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { BareRemote } from '@promotions/testkit/git';
import { stringify } from 'yaml';
import { runCli } from '../../packages/cli/src/__testUtils__/runCli';
import { MODULES } from '../docs/lib/registry';

/* The readiness list runs steps of a document that nobody has reviewed, against a real git server. */

const SECRET = 'canary';
const VALUES = 'shop/prod/values.yaml';

let granted: BareRemote;
let foreign: BareRemote;
let foreignRequests = 0;
let backend: RunningBackend;

function toDocument(promotion: object, ...others: object[]) {
  return stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'shop' },
    spec: { stages: [{ name: 'prod', promotion }, ...others] },
  });
}

const update = (fields: { url?: string; path?: string; key?: string } = {}) => {
  const { url = granted.url, path = VALUES, key = 'image.tag' } = fields;
  return {
    strategy: 'commit',
    repository: url,
    update: { path, set: { [key]: '${{ freight.version }}' } },
  };
};

async function check(promotion: object, ...others: object[]) {
  const { stages } = await backend.client.checkDocumentReadiness({
    entityRef: 'component:default/shop',
    document: toDocument(promotion, ...others),
  });
  expect(JSON.stringify(stages)).not.toContain(SECRET);
  return Object.fromEntries(
    stages[0].items.map(it => [it.check, `${it.status}: ${it.message}`]),
  );
}

function run(line: string, stdin?: string) {
  const env = {
    PROMOTIONS_URL: backend.baseUrl,
    PROMOTIONS_TOKEN: mockCredentials.user.token(),
  };
  return runCli(line.split(' '), { env, stdin });
}

beforeAll(async () => {
  const files = {
    [VALUES]: stringify({
      image: { tag: '1.0.0', [SECRET]: true },
      users: [{ name: SECRET }],
    }),
    'shop/broken.yaml': `${SECRET}: [\n`,
    'billing/values.yaml': 'image: { tag: 1.0.0 }\n',
  };
  granted = await BareRemote.start({}, files);
  const forge = async () => {
    foreignRequests++;
    return false;
  };
  foreign = await BareRemote.start({ forge }, files);
  const repository = { url: granted.url, allowLoopback: true };
  const owns = { repositories: [{ url: granted.url, paths: ['*/live'] }] };
  backend = await startBackend({
    features: [MODULES.git],
    documents: { shop: toDocument(update()) },
    config: {
      promotions: {
        grants: [
          { name: 'git', repositories: [{ ...repository, paths: ['shop'] }] },
        ],
        environments: [{ name: 'production', owns }],
      },
    },
  });
  const { id } = await backend.pipeline();
  await backend.client.createFreight(id, {
    artifacts: [{ kind: 'image', repository: 'acme/shop', tag: '1.1.0' }],
  });
});

afterAll(async () => {
  await backend?.stop();
  await Promise.all([granted?.stop(), foreign?.stop()]);
});

it('names what an administrator must set up, and writes nothing', async () => {
  const before = await granted.served('for-each-ref');

  expect(await check(update())).toEqual({
    grant: expect.stringMatching(/^ok/),
    credentials: expect.stringMatching(/^open: .*no credentials to push/),
    annotations: expect.stringMatching(/^ok/),
    file: expect.stringMatching(/^ok/),
    version: expect.stringMatching(/^unchecked: .*1.1.0.*add `spec.image`/),
    environment: 'ok: The stage belongs to no environment.',
  });
  expect(await granted.served('for-each-ref')).toBe(before);
});

it('reads neither a repository nor a file outside the grant', async () => {
  for (const fields of [{ url: foreign.url }, { path: 'billing/none.yaml' }]) {
    expect(await check(update(fields))).toMatchObject({
      grant: expect.stringMatching(/^open/),
      file: 'unchecked: Fix the grant first.',
    });
  }
  expect(foreignRequests).toBe(0);
});

it.each([
  { key: 'image.version' },
  { key: 'users[name=ada].tag' },
  { path: 'shop/broken.yaml' },
  { path: 'shop/none.yaml' },
])('names the mistake in %j, without the contents', async fields => {
  const { file } = await check(update(fields));

  expect(file).toMatch(/^open/);
  expect(file).toContain(Object.values(fields)[0]);
});

it('names another stage that writes the same key', async () => {
  const dr = (key?: string) => ({ name: 'dr', promotion: update({ key }) });

  expect((await check(update(), dr())).file).toMatch(
    /^open: dr has its version in the same key of shop\/prod\/values.yaml/,
  );
  expect((await check(update(), dr('dr.tag'))).file).toMatch(/^ok/);
});

it('runs no step that could pass on the contents', async () => {
  const outputs = { name: 'document.users[0].name' };
  const { file } = await check({
    steps: [
      { uses: 'git-clone', with: { url: granted.url } },
      { uses: 'yaml-parse', id: 'read', with: { path: VALUES, outputs } },
      { uses: 'fail', with: { message: '${{ outputs.read.name }}' } },
      { uses: 'git-commit', with: { message: 'Promote' } },
      { uses: 'git-push' },
    ],
  });

  expect(file).toMatch(/^unchecked/);
});

it('checks the file of a push whose branch is known only later, and a conditional step', async () => {
  const { update: file } = update({ key: 'image.version' });
  const steps = [
    { uses: 'git-clone', with: { url: granted.url } },
    { uses: 'yaml-update', with: file },
    { uses: 'git-commit', with: { message: 'Promote' } },
    { uses: 'git-push', with: { targetBranch: 'to/${{ freight.alias }}' } },
  ];
  const call = { uses: 'http', if: 'success()', with: { url: foreign.url } };

  expect((await check({ steps })).file).toMatch(/^open/);
  expect((await check({ steps: [...steps, call] })).grant).toMatch(/^open/);
});

it('adds the list to `validate --json`, and keeps its exit code', async () => {
  const { code, stdout } = await run(
    'validate - --entity shop --json',
    toDocument(update({ key: 'image.version' })),
  );

  expect(code).toBe(0);
  expect(JSON.parse(stdout).readiness[0].items).toContainEqual(
    expect.objectContaining({ check: 'file', status: 'open' }),
  );
});
