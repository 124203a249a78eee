import { mockServices } from '@backstage/backend-test-utils';
import { WatchHandle } from '@promotions/backstage-plugin-promotions-node/internal';
import { bindRole } from '../__testUtils__/bindRole';
import { ControlPlane } from '../__testUtils__/ControlPlane';
import { role as jobsRole, workloadsRole } from '../__testUtils__/manual';
import { SimulatedWorkloads } from '../__testUtils__/SimulatedWorkloads';
import { until } from '../__testUtils__/until';
import { Clusters } from '../cluster';
import { kubernetesCondition } from './condition';
import { WORKLOAD_KINDS } from './kinds';
import { REPLICA_SETS } from './readPods';
import { ToolWorkloads } from './ToolWorkloads';
import { WorkloadReader } from './WorkloadReader';
import { WorkloadWatches } from './WorkloadWatches';

jest.setTimeout(120_000);

const logger = mockServices.logger.mock();
let plane: ControlPlane;
let pods: SimulatedWorkloads;
let account: WorkloadWatches;
let reader: WorkloadReader;

beforeAll(async () => {
  plane = await ControlPlane.start({
    controllers: ['deployment', 'replicaset'],
  });
  pods = new SimulatedWorkloads(plane);
  account = new WorkloadWatches(plane.clusters, logger);
  reader = new WorkloadReader([account], logger);
}, 300_000);

afterAll(async () => {
  reader?.stop();
  await account?.stop();
  await pods?.stop();
  await plane?.stop();
});

async function deploy(): Promise<string> {
  const namespace = await plane.namespace();
  const labels = { app: 'web' };
  await plane.admin(namespace).create(WORKLOAD_KINDS.Deployment, {
    metadata: { name: 'web' },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: 'web', image: 'web:1' }] },
      },
    },
  });
  return namespace;
}

function read(namespace: string, watch: Partial<WatchHandle> = {}) {
  return new ToolWorkloads(reader).read(
    {
      items: [{ kind: 'Deployment', namespace, name: 'web' }],
      isTracked: () => true,
    },
    {
      config: { cluster: 'limited' },
      signal: new AbortController().signal,
      watch: { key: namespace, changed: async () => {}, ...watch },
    },
  );
}

/** Reads ten times, and returns the requests for the namespace, and whether the condition may rest. */
async function repeat(namespace: string) {
  const spy = jest.spyOn(global, 'fetch');
  const onRead = jest.fn();
  for (let n = 0; n < 10; n++) {
    await read(namespace, { onRead });
  }
  const requests = spy.mock.calls
    .map(([url]) => `${url}`)
    .filter(url => url.includes(namespace) && !url.includes('watch=true'));
  spy.mockRestore();
  return { requests, isLive: onRead.mock.calls.every(([isLive]) => isLive) };
}

it('needs no request for a workload that is rolled out, and reports its next change', async () => {
  const namespace = await deploy();
  await bindRole(plane, workloadsRole, namespace);
  await until(() =>
    plane.clusters
      .configured({ cluster: 'limited', namespace })
      .list(WORKLOAD_KINDS.Deployment)
      .catch(() => false),
  );
  await until(
    async () =>
      (await read(namespace)).workloads?.[0].seen.state === 'rolledOut',
  );
  await until(async () => (await repeat(namespace)).isLive);

  expect(await repeat(namespace)).toEqual({ requests: [], isLive: true });

  const changed = jest.fn(async () => {});
  await read(namespace, { changed });
  await plane
    .admin(namespace)
    .patch(WORKLOAD_KINDS.Deployment, 'web', { spec: { replicas: 0 } });
  await until(() => changed.mock.calls.length > 0);
});

it("shows what Flagger's primary serves, which this test creates as Flagger's source does", async () => {
  const namespace = await deploy();
  await bindRole(plane, workloadsRole, namespace);
  const cluster = plane.admin(namespace);
  const { spec } = await cluster.patch<{ spec: { template: object } }>(
    WORKLOAD_KINDS.Deployment,
    'web',
    { spec: { replicas: 0 } },
  );
  await until(() =>
    plane.clusters
      .configured({ cluster: 'limited', namespace })
      .list(WORKLOAD_KINDS.Deployment)
      .catch(() => false),
  );
  const readState = async () =>
    (await read(namespace)).workloads![0].seen.state;
  await until(async () => (await readState()) === 'idle');

  const labels = { app: 'web-primary' };
  const ownerReferences = [
    {
      apiVersion: 'flagger.app/v1beta1',
      kind: 'Canary',
      name: 'web',
      uid: 'a',
    },
  ];
  await cluster.create(WORKLOAD_KINDS.Deployment, {
    metadata: { name: 'web-primary', ownerReferences },
    spec: {
      ...spec,
      replicas: 1,
      selector: { matchLabels: labels },
      template: { ...spec.template, metadata: { labels } },
    },
  });

  await until(async () => (await readState()) === 'rolledOut');

  // Flagger scales the original up for its analysis, and to zero again after a rejection.
  const template = { spec: { containers: [{ name: 'web', image: 'web:2' }] } };
  for (const replicas of [1, 0]) {
    await cluster.patch(WORKLOAD_KINDS.Deployment, 'web', {
      spec: { replicas, template },
    });
    const { seen, health } = await until(async () => {
      const [web] = (await read(namespace)).workloads!;
      const { desired, available, isObserved, outdated } = web.state.progress!;
      return (
        isObserved &&
        !outdated &&
        desired === replicas &&
        available === replicas &&
        web
      );
    });
    expect(health.status).toBe('Unknown');
    expect(seen).toMatchObject({
      images: ['web:2'],
      state: 'progressing',
      retainsPods: 'flagger',
      pods: [{ images: ['web:1'], ready: 1, isOld: true }],
    });
  }

  await cluster.patch(WORKLOAD_KINDS.Deployment, 'web-primary', {
    spec: { template },
  });
  await until(async () => (await readState()) === 'rolledOut');
});

it('with only the role for Jobs, neither polls, repeats a refused request nor logs a warning', async () => {
  const namespace = await deploy();
  await bindRole(plane, jobsRole, namespace);

  expect(await read(namespace)).toEqual({
    unread: expect.stringContaining('may not read deployments'),
  });

  expect(await repeat(namespace)).toEqual({ requests: [], isLive: true });
  expect(logger.warn).not.toHaveBeenCalled();
});

it("reads with Promotions' own account what the preferred one may not", async () => {
  const namespace = await deploy();
  const credentials = [{ cluster: 'limited', token: plane.tokens.test }];
  const services = { auth: mockServices.auth(), discovery: plane.discovery };
  const own = new WorkloadWatches(
    new Clusters(services, { credentials, customAuth: [] }),
    logger,
  );

  const { workloads } = await new WorkloadReader([account, own], logger).select(
    { cluster: 'limited', namespace },
    {},
  );
  await own.stop();

  expect(workloads).toMatchObject([{ name: 'web' }]);
});

it('names the right for Rollouts if a matching ReplicaSet belongs to one', async () => {
  const namespace = await deploy();
  const rules = [
    { apiGroups: ['apps'], resources: ['*'], verbs: ['get', 'list', 'watch'] },
  ];
  await bindRole(
    plane,
    { ...workloadsRole, metadata: { name: 'apps' }, rules },
    namespace,
  );
  const labels = { app: 'api' };
  const owner = {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Rollout',
    name: 'api',
    uid: 'a',
  };
  await plane.admin(namespace).create(REPLICA_SETS, {
    metadata: { name: 'api-1', labels, ownerReferences: [owner] },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: 'api', image: 'web:1' }] },
      },
    },
  });
  const select = (selector: string) =>
    until(() =>
      reader
        .select({ cluster: 'limited', namespace, selector }, {})
        .catch(() => undefined),
    );
  await until(() =>
    plane.clusters
      .configured({ cluster: 'limited', namespace })
      .list(REPLICA_SETS)
      .catch(() => false),
  );

  expect(await select('app=api')).toMatchObject({ hidesRollout: true });
  expect((await select('app=web')).hidesRollout).toBeUndefined();
});

it('takes the version from an init container that is named', async () => {
  const namespace = await deploy();
  await plane.admin(namespace).patch(WORKLOAD_KINDS.Deployment, 'web', {
    spec: {
      template: {
        spec: { initContainers: [{ name: 'copy', image: 'acme/site:2.0' }] },
      },
    },
  });
  const probe = (revisionFrom?: string) =>
    kubernetesCondition(reader).probe({
      config: { cluster: 'test', namespace, name: 'web', revisionFrom },
      outbound: { cluster: async () => {} },
    } as never);
  await until(
    async () => (await probe('image:site')).workloads?.[0].images.length === 2,
  );
  await until(async () => (await probe('image:site')).status === 'True');

  expect((await probe('image:site')).deployment?.revisions).toEqual([
    'acme/site:2.0',
  ]);
  expect((await probe()).deployment?.revisions).toEqual(['web:1']);
});
