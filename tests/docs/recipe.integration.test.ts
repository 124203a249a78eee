import { coreServices } from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { documentReader, provideService } from '@promotions/testkit/backend';
import { CompanyNetwork, setEnvironment } from '@promotions/testkit/net';
import { ImageRepository } from '@promotions/testkit/registry';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse, stringify } from 'yaml';
import { TestGitea } from '../../plugins/promotions-backend-module-gitea/src/__testUtils__/TestGitea';
import { TestRepository } from '../../plugins/promotions-backend-module-gitea/src/__testUtils__/TestRepository';
import { ArgoCd } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCd';
import { proxyRequest } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/proxyRequest';
import { until } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/until';
import {
  HappyBackend,
  startHappyBackend,
} from '../happyPath/startHappyBackend';
import { readPage } from './lib/pages';
import { readProtection } from './lib/protection';
import { MODULES } from './lib/registry';

/*
 * Runs the recipe against a real Gitea and a real Argo CD. Only the names of
 * the host and the cluster differ from the page. Pods and the catalog are
 * simulated.
 */

const TIMEOUT_MS = 300_000;
jest.setTimeout(TIMEOUT_MS);

/** In no DNS, so the backend reaches it through the test's proxy. */
const HOST = 'git.corp.test';
const IMAGE = `${HOST}/acme/orders`;
const STAGES = ['dev', 'staging', 'prod'];
const RBAC = 'rbac.authorization.k8s.io/v1';

function blockWith(start: string): string {
  const { blocks } = readPage('docs/guides/gitops-recipe.md');
  const pattern = new RegExp(`^${start}$`, 'm');
  return adapt(blocks.find(({ text }) => pattern.test(text))!.text);
}

function adapt(text: string): string {
  return text
    .replaceAll('git.example.com', HOST)
    .replaceAll('cluster: main', 'cluster: test');
}

const overlay = (newTag: string) =>
  stringify({ resources: ['../base'], images: [{ name: IMAGE, newTag }] });

const FILES = {
  'orders/base/kustomization.yaml': 'resources: [deployment.yaml]\n',
  'orders/base/deployment.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: orders }
spec:
  selector: { matchLabels: { app: orders } }
  template:
    metadata: { labels: { app: orders } }
    spec: { containers: [{ name: orders, image: ${IMAGE} }] }
`,
  ...Object.fromEntries(
    STAGES.map(stage => [
      `orders/${stage}/kustomization.yaml`,
      overlay('1.4.0'),
    ]),
  ),
};

const RELEASE_GROUP: Entity = {
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Group',
  metadata: { name: 'release', namespace: 'default' },
  relations: [{ type: 'hasMember', targetRef: 'user:default/rita' }],
};

let gitea: TestGitea;
let argoCd: ArgoCd;
let network: CompanyNetwork;
let gitops: TestRepository;
let backend: HappyBackend;
let digest: string;
let restoreEnvironment: () => void;

/** Returns the token of the backend's user. */
async function startForge(): Promise<string> {
  gitea = await TestGitea.start({ server: { ROOT_URL: `https://${HOST}/` } });
  network = await CompanyNetwork.start();
  await network.expose(HOST, Number(new URL(gitea.url).port));
  await gitea.addTeam('bots', ['bot']);
  gitops = await TestRepository.create(gitea, 'gitops', { main: FILES });
  ({ digest } = await new ImageRepository(`${gitea.url}/v2/acme/orders`, {
    authorization: `Basic ${btoa(`admin:${gitea.token}`)}`,
  }).image('1.5.0'));
  return gitea.tokenOf('bot');
}

/** Argo CD reaches Gitea directly, as it would at an internal address. */
async function createApplications() {
  const { plane } = argoCd;
  const labels = { 'argocd.argoproj.io/secret-type': 'repository' };
  await plane.admin('argocd').create(
    { apiVersion: 'v1', plural: 'secrets' },
    {
      metadata: { name: 'gitops', labels },
      stringData: { url: gitops.url, username: 'admin', password: gitea.token },
    },
  );
  const resource = (kind: string, stage: string) =>
    parse(
      blockWith(`kind: ${kind}`)
        .replaceAll('prod', stage)
        .replace(`https://${HOST}`, gitea.url),
    );
  for (const stage of STAGES) {
    const project = resource('AppProject', stage);
    const { metadata, spec } = resource('Application', stage);
    await plane.namespace(spec.destination.namespace);
    await argoCd.createProject(project.metadata.name, project.spec);
    await argoCd.createApplication(metadata, spec);
  }
}

/** Returns a token of the service account, which has only the page's role. */
async function createAccount(): Promise<string> {
  const { plane } = argoCd;
  const binding = parse(blockWith('kind: RoleBinding'));
  const [{ name, namespace }] = binding.subjects;
  await plane
    .admin()
    .create(
      { apiVersion: RBAC, plural: 'clusterroles' },
      parse(blockWith('kind: ClusterRole')),
    );
  await plane
    .admin(binding.metadata.namespace)
    .create({ apiVersion: RBAC, plural: 'rolebindings' }, binding);
  await plane
    .admin(await plane.namespace(namespace))
    .create(
      { apiVersion: 'v1', plural: 'serviceaccounts' },
      { metadata: { name } },
    );
  const response = await proxyRequest(plane, {
    cluster: 'test',
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/serviceaccounts/${name}/token`,
    body: { spec: {} },
  });
  return (await response.json()).status.token;
}

beforeAll(async () => {
  const starting = [
    startForge(),
    ArgoCd.start().then(it => (argoCd = it)),
  ] as const;
  // Both must have settled before `afterAll` stops them.
  await Promise.allSettled(starting);
  const [forgeToken] = await Promise.all(starting);
  await createApplications();
  const config = parse(
    blockWith('promotions:')
      .replace('${GITEA_TOKEN}', forgeToken)
      .replace('${CLUSTER_TOKEN}', await createAccount()),
  );
  const component = parse(blockWith('kind: Component'));
  const location = `https://${HOST}/acme/orders/src/branch/main/catalog-info.yaml`;
  component.metadata.annotations['backstage.io/managed-by-location'] =
    `url:${location}`;

  restoreEnvironment = setEnvironment(network.environment);
  backend = await startHappyBackend({
    features: [
      MODULES.git,
      MODULES.gitea,
      MODULES.kubernetes,
      MODULES.oci,
      provideService(coreServices.discovery, argoCd.plane.discovery),
      provideService(
        coreServices.urlReader,
        documentReader({ orders: blockWith('kind: Pipeline') }, () =>
          location.replace('catalog-info', 'promotions'),
        ),
      ),
    ],
    entities: [component, RELEASE_GROUP],
    config: {
      ...config,
      promotions: {
        ...config.promotions,
        ...readProtection(adapt),
        git: { pullRequests: { interval: '1s' } },
        limits: { drain: '1s' },
      },
    },
  });
});

afterEach(() => backend.happyPath.check());

afterAll(async () => {
  // Each test has been checked, and a failure here would leave the servers running.
  backend?.happyPath.leave();
  await backend?.stop();
  restoreEnvironment?.();
  await Promise.all([argoCd?.stop(), gitea?.stop(), network?.stop()]);
});

/** Polls the board until the stage is in the state, or a promotion has failed. */
async function stageWhen(name: string, isMet: (stage: BoardStage) => unknown) {
  const { id } = await backend.pipeline();
  const deadline = Date.now() + TIMEOUT_MS / 2;
  for (;;) {
    const { stages } = await backend.client.getBoard(id);
    const stage = stages.find(item => item.name === name)!;
    if (isMet(stage)) {
      return stage;
    }
    const hasFailed = stages.some(({ lastPromotion }) =>
      /Errored|Failed|Aborted/.test(lastPromotion?.phase ?? ''),
    );
    if (hasFailed || Date.now() > deadline) {
      throw new Error(`${name} did not get there: ${JSON.stringify(stages)}`);
    }
    await sleep(500);
  }
}

const isVerified = ({ conditions }: BoardStage) =>
  conditions.some(
    ({ type, status }) => `${type} ${status}` === 'Verified True',
  );

/** Reads the image of the Deployment that Argo CD has applied. */
async function imageIn(stage: string) {
  const deployment = await argoCd.plane
    .admin(`orders-${stage}`)
    .get({ apiVersion: 'apps/v1', plural: 'deployments' }, 'orders');
  return /"image":"([^"]+)"/.exec(JSON.stringify(deployment ?? {}))?.[1];
}

it('releases an image to a protected production', async () => {
  const { id } = await backend.pipeline();
  const request = { stage: 'prod', freight: '1.5.0' };
  const released = `${IMAGE}:1.5.0@${digest}`;

  await stageWhen('staging', isVerified);
  expect(await imageIn('dev')).toEqual(released);
  expect(await imageIn('staging')).toEqual(released);
  await backend.happyPath.check();

  await expect(backend.client.createPromotion(id, request)).rejects.toThrow(
    /approv/i,
  );
  await backend
    .as('rita')
    .approve(id, { ...request, gate: 'release/release', decision: 'approve' });
  await backend.client.createPromotion(id, request);
  await stageWhen('prod', ({ conditions }) =>
    conditions.some(({ type }) => type === 'PullRequestOpen'),
  );
  expect(await gitops.api('GET /pulls/1')).toMatchObject({
    title: 'Promote orders 1.5.0 to prod',
  });
  expect(await imageIn('prod')).toBeUndefined();
  await backend.happyPath.check(/^orders prod waitingForMerge/);

  await gitops.merge(1);
  const prod = await stageWhen('prod', isVerified);
  expect(prod).toMatchObject({ targets: [{ name: 'prod' }] });
  expect(await imageIn('prod')).toEqual(released);
  expect(await gitops.file('orders/prod/kustomization.yaml')).toContain(digest);
  expect(
    await gitops.git('log', '--topo-order', '--no-merges', '--format=%s', '-3'),
  ).toBe(
    [...STAGES]
      .reverse()
      .map(stage => `Promote orders 1.5.0 to ${stage}`)
      .join('\n'),
  );
});

it('notices an edit by hand', async () => {
  backend.happyPath.leave();
  const commit = await gitops.commit({
    'orders/staging/kustomization.yaml': overlay('1.4.0'),
  });
  await backend.runTask('poll-desired-state');
  const staging = await stageWhen('staging', ({ holds }) => holds.length > 0);
  expect(staging.desired).toMatchObject([{ change: { commit } }]);
});

it("keeps the dev overlay out of production's namespace", async () => {
  const running = await imageIn('prod');
  await gitops.commit({
    'orders/dev/kustomization.yaml': `namespace: orders-prod\n${overlay(
      '6.6.6',
    )}`,
  });
  await argoCd.refresh('orders-dev');
  await argoCd.patchApplication('orders-dev', { operation: { sync: {} } });

  const { status } = await until(async () => {
    const application = await argoCd.application('orders-dev');
    return !application.operation && application;
  });
  expect(JSON.stringify(status?.operationState)).toContain(
    "namespace orders-prod is not permitted in project 'orders-dev'",
  );
  expect(await imageIn('prod')).toEqual(running);
});
