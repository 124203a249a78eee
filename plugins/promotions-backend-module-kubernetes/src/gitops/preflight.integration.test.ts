import { coreServices } from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { explainStage } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { TestResponse, TestServer } from '@promotions/testkit/net';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import kubernetesModule from '..';

const PLACE = { cluster: 'main', namespace: 'apps', name: 'shop' };
const SYNC = { uses: 'argocd-sync', with: PLACE };
const UPDATE = {
  uses: 'argocd-update',
  with: { ...PLACE, sources: [{ targetRevision: '1.0.0' }] },
};
const RECONCILE = {
  uses: 'flux-reconcile',
  with: { ...PLACE, kind: 'Kustomization' },
};
const SET_VERSION = {
  uses: 'yaml-update',
  with: { path: 'values.yaml', set: { tag: '${{ freight.version }}' } },
};
const JOB = {
  uses: 'kubernetes-job',
  with: { cluster: 'main', namespace: 'apps', image: 'acme/migrate:1' },
};
const GRANT = {
  name: 'shop',
  entities: { 'metadata.name': 'shop' },
  clusters: [{ cluster: 'main', namespaces: ['apps'] }],
};

const json = (status: number, body: object) => ({
  status,
  body: JSON.stringify(body),
});
const objectOf = (stage: string) =>
  json(200, {
    metadata: {
      ...PLACE,
      annotations: {
        'promotions.entityRef': 'component:default/shop',
        'promotions.stage': stage,
      },
    },
  });
const ABSENT = json(404, {
  kind: 'Status',
  reason: 'NotFound',
  details: { name: 'shop' },
});
const FORBIDDEN = json(403, { kind: 'Status', message: 'Forbidden' });
const UNKNOWN = json(404, { error: { message: 'No such cluster' } });
/** Without configuration, the Kubernetes plugin has no routes. */
const UNCONFIGURED = { status: 404 };

let plugin: TestServer;
let response: TestResponse | undefined;
let backend: RunningBackend;

beforeEach(async () => {
  const items = [{ name: 'main', authProvider: 'serviceAccount' }];
  plugin = await TestServer.start(({ path }) =>
    path.endsWith('/clusters') && response !== UNCONFIGURED
      ? json(200, { items })
      : response,
  );
});
afterEach(async () => {
  await backend.stop();
  await plugin.stop();
});

async function start(
  steps: object[],
  { promotions = {}, modules = [kubernetesModule], config = {} } = {},
) {
  const discovery = mockServices.discovery.mock({
    getBaseUrl: async id => `${plugin.url}/api/${id}`,
  });
  backend = await startBackend({
    features: [...modules, provideService(coreServices.discovery, discovery)],
    config: { ...config, promotions: { grants: [GRANT], ...promotions } },
    documents: {
      shop: JSON.stringify({
        apiVersion: 'promotions/v1alpha1',
        kind: 'Pipeline',
        metadata: { name: 'shop' },
        spec: { stages: [{ name: 'dev', promotion: { steps } }] },
      }),
    },
  });
  return backend.client.createFreight('shop', {
    artifacts: [{ kind: 'image', repository: 'acme/shop', tag: '1.0.0' }],
  });
}

async function why() {
  const board = await backend.client.getBoard('shop');
  const [stage] = board.stages;
  return { ...explainStage({ board, stage }), decision: stage.suggestion };
}

const blockedBy = (text: string) => ({
  status: 'Blocked',
  causes: [
    {
      summary: expect.stringContaining(text),
      action: expect.stringContaining('Fix the setup'),
    },
  ],
});

it('refuses manual and automatic promotions without a cluster, until an override', async () => {
  response = UNCONFIGURED;
  const policies = [{ name: 'auto', stages: ['dev'], autoPromotion: true }];
  const { id: freight } = await start([SET_VERSION, SYNC], {
    promotions: { policies },
  });
  const { client } = backend;

  expect(await why()).toMatchObject(blockedBy('main is not configured'));
  await expect(
    client.createPromotion('shop', { stage: 'dev', freight }),
  ).rejects.toThrow('main is not configured');
  expect((await client.listPromotions('shop', {})).items).toEqual([]);

  await client.overrideGates('shop', {
    stage: 'dev',
    freight,
    gates: ['setup'],
    reason: 'The cluster follows.',
    expiresAt: new Date(Date.now() + 600_000).toISOString(),
  });
  expect((await client.listPromotions('shop', {})).items).toHaveLength(1);
});

describe.each([
  ['an absent Application', SYNC, ABSENT, 'Application apps/shop not found'],
  ['a wrong annotation', SYNC, objectOf('prod'), '"promotions.stage: dev"'],
  ['an absent Flux object', RECONCILE, ABSENT, 'Kustomization apps/shop not'],
  ['a Flux annotation', RECONCILE, objectOf('prod'), '"promotions.stage: dev"'],
  ['an update without opt-in', UPDATE, objectOf('dev'), 'promotions.update'],
  ['a missing RoleBinding', JOB, FORBIDDEN, 'Forbidden'],
  ['a 404 from an ingress', SYNC, { status: 404, body: 'nginx' }, 'not serve'],
])('%s', (_, step, found, text) => {
  beforeEach(() => {
    response = found;
  });

  it('blocks the first step', async () => {
    await start([step]);

    expect(await why()).toMatchObject(blockedBy(text));
  });

  it('is a warning after another step', async () => {
    await start([SET_VERSION, step]);
    const summary = expect.stringContaining(text);

    expect(await why()).toMatchObject({
      status: 'Ready',
      causes: [{ summary }],
      decision: { verdict: 'Eligible', setupWarning: summary },
    });
  });
});

it('promotes automatically despite a warning', async () => {
  response = ABSENT;
  const policies = [{ name: 'auto', stages: ['dev'], autoPromotion: true }];
  await start([SET_VERSION, SYNC], { promotions: { policies } });

  const { items } = await backend.client.listPromotions('shop', {});
  expect(items).toHaveLength(1);
});

it('blocks on an unknown cluster after any step, and accepts a promotion once it is fixed', async () => {
  response = UNKNOWN;
  const { id: freight } = await start([SET_VERSION, SYNC]);
  expect(await why()).toMatchObject(blockedBy('Cluster main not found'));

  response = objectOf('dev');
  expect(
    await backend.client.createPromotion('shop', { stage: 'dev', freight }),
  ).toMatchObject({ outcome: 'created' });
});

it("is blocked by a file that the grant's paths omit", async () => {
  response = UNCONFIGURED;
  const url = `${plugin.url}/deploy.git`;
  const repositories = [{ url, paths: ['other'], allowLoopback: true }];
  await start(
    [{ uses: 'git-clone', with: { url } }, SET_VERSION, { uses: 'git-push' }],
    {
      modules: [gitModule],
      promotions: { grants: [{ ...GRANT, repositories }] },
    },
  );

  expect((await why()).decision?.requirements).toContainEqual(
    expect.objectContaining({
      id: 'access',
      status: 'Unmet',
      message: expect.stringContaining('paths: [values.yaml]}'),
    }),
  );
});

it.each([
  ['a correct setup', SYNC, objectOf('dev'), ['GET', 'PATCH']],
  ['an outage', SYNC, { status: 502 }, ['GET']],
  ['a cluster that hangs', SYNC, undefined, ['GET']],
  ['a step that may be skipped', { ...SYNC, if: 'false' }, ABSENT, []],
])('is ready with %s, and checks once', async (_, step, found, methods) => {
  response = found;
  await start([step]);
  await why();

  expect(await why()).toMatchObject({ status: 'Ready', causes: [] });
  expect(
    plugin.recorded
      .filter(({ path }) => path.includes('/proxy'))
      .map(({ method }) => method),
  ).toEqual(methods);
});

it.each([
  ['module', { modules: [] }, 'module-kubernetes'],
  ['grant', { promotions: { grants: [] } }, 'namespace apps'],
])('blocks a stored pipeline whose %s was removed', async (_, change, text) => {
  response = objectOf('dev');
  const directory = await mkdtemp(join(tmpdir(), 'preflight-'));
  const database = { client: 'better-sqlite3', connection: { directory } };
  const config = { backend: { database } };
  try {
    await start([SYNC], { config });
    await backend.stop();
    await start([SYNC], { config, ...change });

    expect(await why()).toMatchObject(blockedBy(text));
  } finally {
    await rm(directory, { recursive: true });
  }
});
