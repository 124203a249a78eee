import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { Keyring, BareRemote } from '@promotions/testkit/git';
import { CompanyNetwork, setEnvironment } from '@promotions/testkit/net';
import gitModule from '.';

const TOKEN = '9f3c1e7a5b2d';
const passphrase = 'open sesame';

let network: CompanyNetwork;
let keyring: Keyring;
let remote: BareRemote;
let backend: RunningBackend;
let restore: () => void;
/** Runs once, when the next push starts. */
let beforePush: (() => Promise<unknown>) | undefined;

/** The URL has no `.git`, and the stage is named after the host. */
const stage = (name: string, last: string) => `
    - name: ${name}
      freight: [{ origin: default, sources: { direct: true } }]
      promotion:
        steps:
          - { uses: git-clone, with: { url: 'https://${name}.corp.test/git/deploy' } }
          - uses: yaml-update
            with: { path: ${name}.yaml, set: { tag: '\${{ freight.version }}' } }
          - { uses: git-commit, with: { message: ${name} } }
          ${last}`;

const document = `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:${[
    stage(
      'gpg',
      '- { uses: git-push }\n          - { uses: git-tag, with: { tag: v1 } }',
    ),
    stage('ssh', '- { uses: git-push, with: { targetBranch: review } }'),
    stage('bad', '- { uses: git-push }'),
  ].join('')}
`;

beforeAll(async () => {
  network = await CompanyNetwork.start();
  keyring = await Keyring.create();
  const values = 'tag: none\n';
  remote = await BareRemote.start(
    {
      credentials: { username: 'oauth2', password: TOKEN },
      async forge({ url = '' }, res) {
        if (url.includes('service=git-receive-pack')) {
          const action = beforePush;
          beforePush = undefined;
          await action?.();
        }
        // Like GitLab.
        if (url.startsWith('/git/deploy/')) {
          const location = url.replace('deploy', 'deploy.git');
          res.writeHead(301, { location }).end();
        }
        return res.writableEnded;
      },
    },
    { 'gpg.yaml': values, 'ssh.yaml': values, 'bad.yaml': values },
  );
  const keys = {
    'gpg.corp.test': await keyring.gpgKey('bot@example.com', { passphrase }),
    'ssh.corp.test': undefined,
    'bad.corp.test': 'not a key',
  };
  for (const host of Object.keys(keys)) {
    await network.expose(host, Number(new URL(remote.url).port));
  }
  restore = setEnvironment(network.environment);
  backend = await startBackend({
    features: [gitModule],
    documents: { shop: document },
    config: {
      integrations: {
        gitea: Object.entries(keys).map(([host, commitSigningKey]) => ({
          host,
          password: TOKEN,
          commitSigningKey,
        })),
      },
      promotions: {
        grants: [
          {
            name: 'git',
            repositories: Object.keys(keys).map(host => ({
              url: `https://${host}/git/deploy`,
              paths: ['**'],
            })),
          },
        ],
        git: {
          signing: [
            { host: 'gpg.corp.test', passphrase },
            {
              key: await keyring.sshKey(),
              committer: { email: 'ssh@example.com' },
            },
          ],
        },
      },
    },
  });
});

afterAll(async () => {
  await backend?.stop();
  restore?.();
  await Promise.all([network?.stop(), remote?.stop(), keyring?.remove()]);
});

async function promote(name: string) {
  const { client } = backend;
  const { id } = await backend.pipeline();
  const { id: freight } = await client.createFreight(id, {
    artifacts: [{ kind: 'generic', name: 'app', version: name }],
  });
  const { promotion } = await client.createPromotion(id, {
    stage: name,
    freight,
  });
  return until(async () => {
    const details = await client.getPromotion(promotion!.id);
    return details.finishedAt !== undefined && details;
  });
}

const served = (...args: string[]) =>
  keyring.git(remote.server.repositories.directory('deploy'), ...args);
const log = async (branch: string) =>
  (await served('log', '-2', '--format=%G? %ce %s', branch)).split('\n');

describe('behind a proxy, with a private CA and a token from the integration', () => {
  it('signs a commit that was moved onto a concurrent one, and its tag', async () => {
    beforePush = () => remote.commit('Concurrent', { 'other.txt': 'x' });
    expect(await promote('gpg')).toMatchObject({ phase: 'Succeeded' });
    expect(await log('main')).toEqual([
      'G bot@example.com gpg',
      'N dev@example.com Concurrent',
    ]);
    await served('verify-tag', 'v1');
    expect(await served('rev-parse', 'v1^{}')).toBe(
      await served('rev-parse', 'main'),
    );
    expect(network.requests).toContain('CONNECT gpg.corp.test:443');
  });

  it('signs a commit that was rebased onto another branch', async () => {
    const identity = [
      '-c',
      'user.name=Dev',
      '-c',
      'user.email=dev@example.com',
    ];
    const other = await served(
      ...identity,
      'commit-tree',
      '-p',
      'main',
      '-m',
      'Review',
      'main^{tree}',
    );
    await served('branch', 'review', other);
    expect(await promote('ssh')).toMatchObject({ phase: 'Succeeded' });
    expect(await log('review')).toEqual([
      'G ssh@example.com ssh',
      'N dev@example.com Review',
    ]);
  });

  it('pushes nothing if the key is invalid', async () => {
    const before = await served('rev-parse', 'main');
    const { steps } = await promote('bad');
    expect(steps.map(({ message }) => message)).toContainEqual(
      expect.stringContaining(
        'The key in commitSigningKey of its gitea integration is not a valid',
      ),
    );
    expect(await served('rev-parse', 'main')).toBe(before);
  });
});
