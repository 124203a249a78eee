import { until } from '@promotions/testkit/engine';
import { APPLICATIONS } from '../../plugins/promotions-backend-module-kubernetes/src/argocd/application';
import { bindRole } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/bindRole';
import {
  installKinds,
  ready,
  synced,
} from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/controllers';
import {
  gitopsRole,
  workloadsRole,
} from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/manual';
import { PODS } from '../../plugins/promotions-backend-module-kubernetes/src/cluster';
import { FLUX_KINDS } from '../../plugins/promotions-backend-module-kubernetes/src/flux/objects';
import { Cluster, ID, PASSWORD } from '../annotations/Cluster';
import { Portal, startPortal } from '../annotations/Portal';

/*
 * What annotations and documents can read of the workloads in a real cluster.
 * The test writes the statuses of Argo CD's and Flux's objects.
 */

jest.setTimeout(120_000);

const SELECTOR = 'backstage.io/kubernetes-label-selector';
const POD_MESSAGE = 'cannot log in as admin';
/** In the name and the image of every workload that nothing may read. */
const HIDDEN = 'hidden';

let cluster: Cluster;
let portal: Portal;

const create = (namespace: string, name: string, more: object = {}) =>
  cluster.create(namespace, name, {
    labels: { team: 'a' },
    images: [`example.com/${name}:1.0.0`],
    ...more,
  });

async function declare(name: string, promotion: object) {
  const stages = [
    { name: 'dev', promotion: { strategy: 'external', ...promotion } },
  ];
  await portal.declare(
    name,
    JSON.stringify({
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: { name },
      spec: { stages },
    }),
  );
}

/** Waits for the stage's first report, and checks that nothing of the pipeline reveals too much. */
async function readCondition(name: string, isFinal = (_text: string) => true) {
  const condition = await until(async () =>
    (await portal.board(name)).stages[0].conditions.find(
      it => it.source.startsWith('probe:') && isFinal(JSON.stringify(it)),
    ),
  );
  const id = (await portal.findId(name))!;
  const visible = JSON.stringify([
    await portal.board(name),
    await portal.client.listTimeline(id, {}),
  ]);
  expect(
    [HIDDEN, PASSWORD, POD_MESSAGE].filter(it => visible.includes(it)),
  ).toEqual([]);
  return { ...condition, names: condition.workloads?.map(it => it.name) };
}

async function createApplication(
  name: string,
  namespace: string,
  listed: string[],
  server = 'https://kubernetes.default.svc',
) {
  const resources = listed.map(it => ({
    group: 'apps',
    kind: 'Deployment',
    namespace,
    name: it,
    status: 'Synced',
  }));
  await cluster.plane.admin('argocd').create(APPLICATIONS, {
    apiVersion: APPLICATIONS.apiVersion,
    kind: 'Application',
    metadata: { name },
    spec: { destination: { server, namespace } },
    status: { ...synced('a'.repeat(40)), resources },
  });
  await declare(name, { argocd: { cluster: 'limited', name } });
}

const trackedBy = (application: string, namespace: string, name: string) => ({
  annotations: {
    'argocd.argoproj.io/tracking-id': `${application}:apps/Deployment:${namespace}/${name}`,
  },
});

beforeAll(async () => {
  cluster = await Cluster.start();
  const { plane } = cluster;
  await installKinds(plane);
  await bindRole(plane, gitopsRole, await plane.namespace('argocd'));
  await create('open', 'shop', { labels: { [ID]: 'shop', team: 'a' } });
  await create('open', 'hidden-claimed', {
    annotations: { 'promotions.entityRef': 'component:default/other' },
  });
  await create('open', 'hidden-other', { labels: { team: 'b' } });
  await create('closed', 'hidden-closed', {
    labels: { [ID]: 'shop', team: 'a' },
  });
  await create('closed', 'granted');
  await create('tools', 'web', trackedBy('app', 'tools', 'web'));
  await create(
    'tools',
    'hidden-foreign',
    trackedBy('other', 'tools', 'hidden-foreign'),
  );
  await create('tools', 'hidden-copied', trackedBy('app', 'tools', 'web'));
  const group = 'kustomize.toolkit.fluxcd.io';
  await create('tools', 'api', {
    labels: { [`${group}/name`]: 'flux', [`${group}/namespace`]: 'argocd' },
  });
  await create('tools', 'far', trackedBy('mapped', 'tools', 'far'));
  await create('no-role', 'web', trackedBy('roleless', 'no-role', 'web'));
  await bindRole(plane, workloadsRole, 'closed');
  await bindRole(plane, workloadsRole, 'tools');
  const plain = ['grant', 'app', 'flux', 'remote', 'mapped', 'roleless'];
  portal = await startPortal({
    kubernetes: { clusters: ['test'], namespaces: ['open'] },
    features: [cluster.discovery],
    components: {
      shop: { [ID]: 'shop' },
      wide: { [SELECTOR]: 'team=a' },
      outside: { [ID]: 'shop', 'backstage.io/kubernetes-namespace': 'closed' },
      custom: { [ID]: 'shop' },
      ...Object.fromEntries(plain.map(name => [name, {}])),
    },
    promotions: {
      kubernetes: {
        destinations: [
          {
            from: 'limited',
            destination: 'https://mapped.example.com',
            cluster: 'test',
          },
        ],
      },
      grants: [
        {
          name: 'named',
          entities: { 'metadata.name': 'grant' },
          clusters: [
            { cluster: 'limited', namespaces: ['closed'], names: ['granted'] },
          ],
        },
        {
          name: 'migrations',
          entities: { 'metadata.name': 'custom' },
          clusters: [
            { cluster: 'test', namespaces: ['open'], names: ['migrate-*'] },
          ],
        },
        {
          name: 'tools',
          clusters: [{ cluster: 'limited', namespaces: ['argocd'] }],
        },
      ],
    },
  });
}, 300_000);

afterAll(async () => {
  await portal?.stop();
  await cluster?.stop();
});

describe('an annotation', () => {
  it.each(['shop', 'wide'])(
    'of %s reads neither another namespace nor the workload of another entity',
    async name => {
      expect((await portal.board(name)).stages).toHaveLength(1);
      expect((await readCondition(name)).names).toEqual(['shop']);
    },
  );

  it('gets no pipeline in a namespace that is not allowed', async () => {
    expect(await portal.findId('outside')).toBeUndefined();
  });

  it("shows a pod's reason, but not its message", async () => {
    await cluster.setImage('open', 'shop', 'example.com/shop:1.0.13');
    await readCondition('shop', it => it.includes('CrashLoopBackOff'));
    const namespace = cluster.plane.admin('open');
    const { items } = await namespace.list(PODS, { labelSelector: 'app=shop' });
    const state = {
      waiting: { reason: 'CreateContainerConfigError', message: POD_MESSAGE },
    };
    const status = {
      message: POD_MESSAGE,
      containerStatuses: [
        {
          name: 'c0',
          image: 'shop',
          imageID: '',
          ready: false,
          restartCount: 3,
          state,
        },
      ],
    };
    for (const { metadata } of items) {
      await namespace.patch(
        PODS,
        metadata.name,
        { status },
        { subresource: 'status' },
      );
    }

    const { message } = await readCondition('shop', it =>
      it.includes(state.waiting.reason),
    );
    expect(message).toContain('Deployment shop has 0 of 1');
  });
});

describe('a document', () => {
  const watch = (name: string, kubernetes: object) =>
    declare(name, { kubernetes });

  it("reads only what its entity's annotations select, whatever its own selector", async () => {
    await watch('custom', {
      cluster: 'test',
      namespace: 'open',
      selector: 'team',
    });

    expect(
      (await readCondition('custom', it => it.includes('open/team'))).names,
    ).toEqual(['shop']);
  });

  it('is refused outside the allowed namespaces', async () => {
    await watch('custom', {
      cluster: 'test',
      namespace: 'closed',
      selector: 'team',
    });

    const { document } = await portal.client.getPipeline(
      (await portal.findId('custom'))!,
    );
    expect(document.errors).toMatchObject([
      { message: expect.stringContaining('namespace closed') },
    ]);
  });

  it('reads only the names of its grant', async () => {
    await watch('grant', {
      cluster: 'limited',
      namespace: 'closed',
      selector: 'team=a',
    });

    expect((await readCondition('grant')).names).toEqual(['granted']);
  });

  it('reads nothing in an allowed namespace without annotations', async () => {
    await watch('grant', {
      cluster: 'test',
      namespace: 'open',
      selector: 'team=b',
    });

    const { names } = await readCondition('grant', it =>
      it.includes('Neither the entity'),
    );
    expect(names).toBeUndefined();
  });
});

describe("the grant for a tool's object", () => {
  it("covers only the listed workloads that have the Application's tracking mark", async () => {
    await createApplication('app', 'tools', [
      'web',
      'hidden-foreign',
      'hidden-copied',
    ]);

    expect((await readCondition('app')).workloads).toMatchObject([
      { name: 'web', state: 'rolledOut' },
    ]);
  });

  it("covers only those that have the Kustomization's labels", async () => {
    const kind = FLUX_KINDS.Kustomization;
    const namespace = cluster.plane.admin('argocd');
    const entries = ['api', 'hidden-foreign'].map(name => ({
      id: `tools_${name}_apps_Deployment`,
    }));
    const status = {
      ...ready('True', 'ReconciliationSucceeded'),
      inventory: { entries },
    };
    await namespace.create(kind, {
      apiVersion: kind.apiVersion,
      kind: 'Kustomization',
      metadata: { name: 'flux' },
    });
    await namespace.patch(kind, 'flux', { status }, { subresource: 'status' });
    await declare('flux', {
      flux: { cluster: 'limited', namespace: 'argocd', name: 'flux' },
    });

    expect((await readCondition('flux')).names).toEqual(['api']);
  });

  it('covers another cluster only if an administrator has mapped it', async () => {
    await createApplication(
      'remote',
      'tools',
      ['web'],
      'https://remote.example.com',
    );
    await createApplication(
      'mapped',
      'tools',
      ['far'],
      'https://mapped.example.com',
    );

    const { workloads, diagnosis } = await readCondition('remote');
    expect(workloads).toBeUndefined();
    expect(diagnosis?.unreadWorkloads).toContain(
      'promotions.kubernetes.destinations',
    );
    expect((await readCondition('mapped')).names).toEqual(['far']);
  });

  it('works without the role for workloads, and names it once, without an alarm', async () => {
    await createApplication('roleless', 'no-role', ['web']);

    expect((await readCondition('roleless')).status).toBe('True');
    const { findings, serving } = await until(async () =>
      (await portal.board('roleless')).stages.find(
        it => it.findings?.[0]?.kind === 'verified',
      ),
    );
    expect(findings).toHaveLength(1);
    expect(serving?.facts[0].unread).toContain(
      'may not read deployments in namespace no-role',
    );
    expect(portal.log).toEqual([]);
  });
});
