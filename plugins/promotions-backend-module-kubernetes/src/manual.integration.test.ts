import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { KubernetesBackend, startWithModule } from './__testUtils__/Backend';
import { ControlPlane } from './__testUtils__/ControlPlane';
import { Kubelet } from './__testUtils__/Kubelet';
import {
  binding,
  documentWith,
  example,
  gitopsRole,
  job,
  ownAccount,
  promotions,
  role,
  SECRET,
  stageWith,
} from './__testUtils__/manual';
import { proxyRequest } from './__testUtils__/proxyRequest';
import { until } from './__testUtils__/until';
import { PODS } from './cluster';
import { FLUX_KINDS } from './flux/objects';
import { JOBS } from './jobs/status';

const SECRETS = { apiVersion: 'v1', plural: 'secrets' };
const RBAC = 'rbac.authorization.k8s.io/v1';

const folder = mkdtempSync(join(tmpdir(), 'tokens-'));
const tokenFile = join(folder, 'token');

let plane: ControlPlane;
let kubelet: Kubelet;
let backend: KubernetesBackend | undefined;

beforeAll(async () => {
  plane = await ControlPlane.start({
    controllers: ['job', 'garbagecollector', 'deployment', 'replicaset'],
  });
  kubelet = await Kubelet.start(plane);
  for (const each of [role, gitopsRole]) {
    await plane
      .admin()
      .create({ apiVersion: RBAC, plural: 'clusterroles' }, each);
  }
  await makeSharedAccountReadOnly();
  await createOwnAccount();
});
afterEach(async () => {
  await backend?.stop();
  backend = undefined;
});
afterAll(async () => {
  kubelet?.stop();
  await plane?.stop();
  rmSync(folder, { recursive: true });
});

async function makeSharedAccountReadOnly() {
  const metadata = { name: 'read-only' };
  await plane.admin().create(
    { apiVersion: RBAC, plural: 'clusterroles' },
    {
      metadata,
      rules: [{ apiGroups: ['*'], resources: ['*'], verbs: ['get', 'list'] }],
    },
  );
  await plane.admin().create(
    { apiVersion: RBAC, plural: 'clusterrolebindings' },
    {
      metadata,
      roleRef: { kind: 'ClusterRole', ...metadata },
      subjects: [{ kind: 'User', name: 'limited' }],
    },
  );
}

/** Creates the service account of the manual, and writes a real token for it. */
async function createOwnAccount() {
  const [{ name, namespace }] = binding.subjects;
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
  writeFileSync(tokenFile, (await response.json()).status.token);
}

/** Creates a namespace with the RoleBinding of the manual. */
async function boundNamespace(
  namespace: string,
  name: string = binding.roleRef.name,
): Promise<string> {
  await plane
    .admin(await plane.namespace(namespace))
    .create(
      { apiVersion: RBAC, plural: 'rolebindings' },
      { ...binding, metadata: { name }, roleRef: { ...binding.roleRef, name } },
    );
  return namespace;
}

/** Starts a backend with a pipeline that has the stage `staging`. */
async function start(stage: object) {
  const [credential] = ownAccount.promotions.kubernetes.credentials;
  const credentials = [{ ...credential, tokenFile }];
  backend = await startWithModule({
    discovery: plane.discovery.factory,
    promotions: {
      ...promotions,
      kubernetes: { ...promotions.kubernetes, credentials },
    },
    document: documentWith(stage),
  });
  const { client, pipelineId } = backend;
  const run = () =>
    until(async () => (await client.listRuns(pipelineId)).items[0]);
  return {
    client,
    run,
    board: async () => JSON.stringify(await client.getBoard(pipelineId)),
    async promote(version: string) {
      const { id } = await client.createFreight(pipelineId, {
        artifacts: [{ kind: 'generic', name: 'shop', version }],
      });
      await client.createPromotion(pipelineId, {
        stage: 'staging',
        freight: id,
      });
    },
    ended: () =>
      until(async () => {
        const { id, state } = await run();
        return state !== 'Progressing' && client.getRun(id);
      }),
  };
}

const verifiedBy = (...tasks: object[]) => start(stageWith({ tasks }));

/** Waits until a Job, its pods and its Secret are deleted. */
const cleared = (namespace: string, name = '') =>
  until(async () => {
    const lists = await Promise.all(
      [JOBS, PODS, SECRETS].map(kind => plane.admin(namespace).list(kind)),
    );
    return !lists.some(({ items }) =>
      items.some(({ metadata }) => metadata.name.startsWith(name)),
    );
  });

it('runs the example of the manual, in a restricted namespace', async () => {
  const cluster = plane.admin(await boundNamespace('shop'));
  await cluster.create(
    { apiVersion: 'v1', plural: 'serviceaccounts' },
    { metadata: { name: 'deployer' } },
  );
  const labels = { app: 'web' };
  await cluster.create(
    { apiVersion: 'apps/v1', plural: 'deployments' },
    {
      metadata: { name: 'web' },
      spec: {
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: { containers: [{ name: 'web', image: 'web' }] },
        },
      },
    },
  );
  const web = await kubelet.pending('shop', 'web');
  await plane
    .admin()
    .patch({ apiVersion: 'v1', plural: 'namespaces' }, 'shop', {
      metadata: {
        labels: { 'pod-security.kubernetes.io/enforce': 'restricted' },
      },
    });
  const [staging] = example.spec.stages;
  const shop = await start({
    ...staging,
    conditions: [{ ...staging.conditions[0], every: '1s' }],
  });

  await shop.promote('1.0.0');
  const deploy = await kubelet.pending('shop', 'shop-deploy');
  expect(deploy).toMatchObject({
    spec: {
      serviceAccountName: 'deployer',
      containers: [{ image: 'registry.example.com/shop/deploy:1.0.0' }],
    },
  });
  await kubelet.exit(deploy, 0);
  await shop.run();
  await until(async () =>
    (await shop.board()).includes('0 of 1 pods are available'),
  );
  expect((await cluster.list(JOBS)).items).toHaveLength(1);
  await kubelet.status(web, {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: 'True' }],
  });

  const load = await kubelet.pending('shop', 'shop-load');
  for (const code of [1, 0]) {
    const smoke = await kubelet.pending('shop', 'shop-smoke');
    await kubelet.run(smoke, `${code} errors with ${SECRET}`);
    await kubelet.exit(smoke, code);
  }
  await kubelet.exit(load, 0);

  const { state, tasks } = await shop.ended();
  expect(state).toBe('Succeeded');
  await until(async () =>
    /1 errors with \*{3}.*0 errors with \*{3}/.test(
      JSON.stringify(await shop.client.getTaskLog(tasks[0].id)),
    ),
  );
  expect(JSON.stringify(await cluster.list(JOBS))).not.toContain(SECRET);
  expect((await cluster.list(SECRETS)).items).toMatchObject([
    { data: { TOKEN: btoa(SECRET) } },
  ]);
});

describe('with a read-only shared account', () => {
  async function statusForUser(method: string, path: string, body?: object) {
    const request = { cluster: 'limited', method, path, body };
    const response = await proxyRequest(plane, request);
    await response.text();
    return response.status;
  }

  it('a step creates a Job, and users of the proxy cannot', async () => {
    const namespace = await boundNamespace('shop-create');
    const shop = await verifiedBy(job(namespace));
    await shop.promote('1.0.0');
    await kubelet.exit(await kubelet.pending(namespace), 0);
    expect((await shop.ended()).state).toBe('Succeeded');
    const path = `/apis/batch/v1/namespaces/${namespace}/jobs`;
    expect(await statusForUser('GET', path)).toBe(200);
    expect(await statusForUser('POST', path, {})).toBe(403);
  });

  it('a step patches a Kustomization, and users of the proxy cannot', async () => {
    const kind = FLUX_KINDS.Kustomization;
    await plane.defineKind('Kustomization', kind);
    const namespace = await boundNamespace(
      'shop-patch',
      gitopsRole.metadata.name,
    );
    const annotations = {
      'promotions.entityRef': 'component:default/podinfo',
      'promotions.stage': 'staging',
    };
    const cluster = plane.admin(namespace);
    await cluster.create(kind, {
      apiVersion: kind.apiVersion,
      kind: 'Kustomization',
      metadata: { name: 'web', annotations },
    });
    const step = {
      uses: 'flux-reconcile',
      with: {
        cluster: 'limited',
        namespace,
        kind: 'Kustomization',
        name: 'web',
      },
    };
    const shop = await start({ name: 'staging', promotion: { steps: [step] } });
    await shop.promote('1.0.0');
    await until(async () => {
      const web = await cluster.get(kind, 'web');
      return web?.metadata.annotations?.['reconcile.fluxcd.io/requestedAt'];
    });
    const path = `/apis/${kind.apiVersion}/namespaces/${namespace}/${kind.plural}/web`;
    expect(await statusForUser('GET', path)).toBe(200);
    expect(await statusForUser('PATCH', path, { spec: {} })).toBe(403);
  });
});

describe('a Job is deleted with its pods and its Secret', () => {
  it('when newer freight arrives, and when a user aborts', async () => {
    const namespace = await boundNamespace('shop-abort');
    const shop = await verifiedBy(job(namespace));
    await shop.promote('1.0.0');
    const first = await kubelet.pending(namespace);
    await shop.promote('2.0.0');
    await cleared(namespace, first.metadata.labels?.['job-name']);
    await kubelet.pending(namespace);
    await shop.client.abortRun((await shop.run()).id);
    expect(await cleared(namespace)).toBe(true);
  });

  it('on timeout', async () => {
    const namespace = await boundNamespace('shop-timeout');
    const shop = await verifiedBy({
      ...job(namespace),
      retry: { timeout: '4s' },
    });
    await shop.promote('1.0.0');
    expect((await shop.ended()).state).toBe('Failed');
    expect(await cleared(namespace)).toBe(true);
  });
});

describe('a namespace without access', () => {
  it('is rejected at run time if it comes from an expression', async () => {
    const shop = await verifiedBy(
      job('${{ freight.version }}'),
      job('shop-${{ freight.version }}'),
    );
    await shop.promote('prod');
    expect((await shop.ended()).tasks.map(task => task.message)).toEqual([
      expect.stringContaining('may not reach the namespace prod'),
      expect.stringContaining('belongs to the environment production'),
    ]);
  });
});
