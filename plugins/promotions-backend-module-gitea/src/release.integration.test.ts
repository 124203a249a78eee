import { mockServices } from '@backstage/backend-test-utils';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import {
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { Keyring } from '@promotions/testkit/git';
import { CompanyNetwork, setEnvironment } from '@promotions/testkit/net';
import { ImageRepository } from '@promotions/testkit/registry';
import giteaModule from '.';
import { TestGitea } from './__testUtils__/TestGitea';
import { TestRepository } from './__testUtils__/TestRepository';

jest.setTimeout(240_000);

/** In no DNS, so the backend can reach it only through the proxy. */
const HOST = 'git.corp.test';
const SECRET = 'a-long-webhook-secret';
const VALUES = { 'values.yaml': "tag: ''\ndigest: ''\n" };

const DOCUMENT = `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  origins:
    - name: app
      subscriptions:
        - image: { repository: ${HOST}/acme/shop, constraint: ^1.0.0 }
  stages:
    - name: staging
      promotion:
        strategy: commit
        repository: https://${HOST}/acme/deploy.git
        branch: staging
        update: &update
          path: values.yaml
          set:
            tag: '\${{ freight.images.shop.tag }}'
            digest: '\${{ freight.images.shop.digest }}'
    - name: prod
      freight: [{ origin: app, sources: { stages: [staging] } }]
      gates:
        - name: ci
          check: { uses: commit-status, with: { required: [build] }, ttl: 1h }
      promotion:
        strategy: pull-request
        repository: https://${HOST}/acme/deploy.git
        update: *update
        labels: [release]
        reviewers: [ada]
        merge: true
`;

interface Commit {
  sha: string;
  commit: { verification: { verified: boolean; signer?: { email: string } } };
}

let gitea: TestGitea;
let network: CompanyNetwork;
let keyring: Keyring;
let backend: RunningBackend;
let app: TestRepository;
let deploy: TestRepository;
let token: string;
let restoreEnvironment: () => void;
const events = mockServices.events();

beforeAll(async () => {
  network = await CompanyNetwork.start();
  keyring = await Keyring.create();
  gitea = await TestGitea.start(
    { server: { ROOT_URL: `https://${HOST}/` } },
    { signsMerges: true },
  );
  await network.expose(HOST, Number(new URL(gitea.url).port));
  await gitea.addTeam('release', ['bot', 'ada']);
  token = await gitea.tokenOf('bot');
  const commitSigningKey = await keyring.gpgKey('bot@example.com');
  const publicKey = await keyring.gpgPublicKey('bot@example.com');
  await gitea.api(
    'POST /user/gpg_keys',
    { armored_public_key: publicKey },
    'bot',
  );

  app = await TestRepository.create(gitea, 'app', { main: { 'a.txt': 'a' } });
  deploy = await TestRepository.create(gitea, 'deploy', {
    main: VALUES,
    staging: {},
  });
  const signed = { require_signed_commits: true };
  await deploy.protect({ ...signed, rule_name: 'staging', enable_push: true });
  await deploy.protect({
    ...signed,
    required_approvals: 1,
    enable_status_check: true,
    status_check_contexts: ['lint'],
  });

  restoreEnvironment = setEnvironment(network.environment);
  const repositories = [
    { url: `https://${HOST}/acme/*`, paths: ['**'], deployments: true },
  ];
  backend = await startBackend({
    features: [
      gitModule,
      giteaModule,
      ociModule,
      provideService(eventsServiceRef, events),
    ],
    documents: { shop: DOCUMENT },
    config: {
      integrations: {
        gitea: [{ host: HOST, password: token, commitSigningKey }],
      },
      promotions: {
        grants: [{ name: 'acme', repositories }],
        // A waiting merge continues only on a webhook.
        git: { pullRequests: { interval: '1h' } },
        gitea: { webhookSecrets: [SECRET] },
        oci: { webhookSecrets: [SECRET] },
        limits: { drain: '1s' },
      },
    },
  });
  await addWebhook('gitea', ['push', 'pull_request', 'status']);
  await addWebhook('registries', ['package']);
});

afterAll(async () => {
  await backend?.stop();
  restoreEnvironment?.();
  await Promise.all([gitea?.stop(), network?.stop(), keyring?.remove()]);
});

function addWebhook(route: string, kinds: string[]) {
  const url = `${backend.url}/${route}/webhook`;
  return gitea.api('POST /orgs/acme/hooks', {
    type: 'gitea',
    active: true,
    events: kinds,
    config: { url, content_type: 'json', secret: SECRET },
  });
}

/** Polls until the serialized result contains the text. */
async function untilShown(read: () => Promise<unknown>, text: string) {
  let seen = '';
  await until(async () => {
    seen = JSON.stringify(await read());
    return seen.includes(text) || /"(Errored|Failed)"/.test(seen);
  }).catch(() => {});
  expect(seen).toContain(text);
  expect(seen).not.toContain(token);
}

async function signerOf(ref: string) {
  const { commit } = await deploy.api<Commit>(`GET /git/commits/${ref}`);
  return commit.verification.verified && commit.verification.signer?.email;
}

it('releases an image through a proxy, with a private CA and required signatures', async () => {
  const { client } = backend;
  const { id } = await backend.pipeline();
  const promote = async (stage: string, freight: string) => {
    const { promotion } = await client.createPromotion(id, { stage, freight });
    return () => client.getPromotion(promotion!.id);
  };
  await expect(deploy.commit({ 'a.txt': 'a' }, 'staging')).rejects.toThrow(
    'unverified commit',
  );

  const revision = (await app.head('main'))!;
  const { digest } = await new ImageRepository(`${gitea.url}/v2/acme/shop`, {
    authorization: `Basic ${btoa(`admin:${gitea.token}`)}`,
  }).image('1.0.0', {
    labels: {
      'org.opencontainers.image.source': `https://${HOST}/acme/app`,
      'org.opencontainers.image.revision': revision,
    },
  });
  await untilShown(() => client.getBoard(id), digest);
  const [{ alias }] = (await client.getBoard(id)).freight;

  await untilShown(await promote('staging', alias), '"phase":"Succeeded"');
  expect(await signerOf('staging')).toBe('bot@example.com');

  await app.report(revision, 'build', 'success');
  const promotion = await until(() =>
    promote('prod', alias).catch(() => false as const),
  );
  await untilShown(promotion, '#1 is waiting for the required checks');
  const pull = await deploy.api<{ head: { sha: string; label: string } }>(
    'GET /pulls/1',
  );
  expect(pull).toMatchObject({
    labels: [{ name: 'release' }],
    requested_reviewers: [{ login: 'ada' }],
  });
  await deploy.report(pull.head.sha, 'lint', 'success');
  await untilShown(promotion, '#1 is waiting for approval');
  await deploy.api('POST /pulls/1/reviews', { event: 'APPROVED' }, 'ada');
  await untilShown(promotion, '"phase":"Succeeded"');

  expect(await deploy.file('values.yaml')).toContain(digest);
  expect(await signerOf(pull.head.sha)).toBe('bot@example.com');
  expect(await signerOf('main')).toBe('gitea@example.com');
  expect(await deploy.head(pull.head.label)).toBeUndefined();
  await until(async () => {
    const { statuses } = await app.api<{
      statuses: Array<{ context: string; status: string }>;
    }>(`GET /commits/${revision}/status`);
    return statuses.some(
      ({ context, status }) =>
        context === 'promotions/prod' && status === 'success',
    );
  });
  expect([...new Set(network.requests)]).toEqual([`CONNECT ${HOST}:443`]);
});
