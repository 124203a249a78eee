import { coreServices } from '@backstage/backend-plugin-api';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { provideService } from '@promotions/testkit/backend';
import { BareRemote } from '@promotions/testkit/git';
import { parse, stringify } from 'yaml';
import { ControlPlane } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ControlPlane';
import {
  installKinds,
  ready,
  released,
  synced,
} from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/controllers';
import {
  applied,
  failed,
  fetched,
  SimulatedFlux,
} from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/SimulatedFlux';
import { until } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/until';
import { APPLICATIONS } from '../../plugins/promotions-backend-module-kubernetes/src/argocd/application';
import { PROJECTS } from '../../plugins/promotions-backend-module-kubernetes/src/argocd/projects';
import { FLUX_KINDS } from '../../plugins/promotions-backend-module-kubernetes/src/flux/objects';
import {
  HappyBackend,
  startHappyBackend,
} from '../happyPath/startHappyBackend';
import { readPage } from './lib/pages';
import { MODULES } from './lib/registry';

/*
 * Runs the recipe's roles and cluster grants against a real API server. The
 * controllers are simulated, and a user replaces the service account.
 */

jest.setTimeout(120_000);

const RBAC = 'rbac.authorization.k8s.io/v1';
const RECIPE = 'docs/guides/gitops-recipe.md';
const FLUX_RECIPE = 'docs/guides/flux-recipe.md';
const IMAGE = 'git.example.com/acme/orders';
const RELEASE = 'orders/prod/release.yaml';
const annotations = {
  'promotions.entityRef': 'component:default/orders',
  'promotions.stage': 'prod',
};

function blockWith(part: string, page = RECIPE) {
  const { text } = readPage(page).blocks.find(it => it.text.includes(part))!;
  return parse(text.replaceAll('cluster: main', 'cluster: limited'));
}

const { promotion } = blockWith('kind: HelmRelease', FLUX_RECIPE);
const { promotions: printed } = blockWith('HelmChart', FLUX_RECIPE);
const [grant] = printed.grants;

let plane: ControlPlane;
let remote: BareRemote;
let backend: HappyBackend;
const created: Array<() => Promise<void>> = [];

async function bind(binding: object, namespace: string) {
  await plane.admin(await plane.namespace(namespace)).create(
    { apiVersion: RBAC, plural: 'rolebindings' },
    {
      ...binding,
      metadata: { name: 'promotions' },
      subjects: [{ kind: 'User', name: 'limited' }],
    },
  );
}

beforeAll(async () => {
  plane = await ControlPlane.start();
  await Promise.all([
    installKinds(plane),
    plane.defineKind('AppProject', PROJECTS),
  ]);
  const rules = [{ apiGroups: ['*'], resources: ['*'], verbs: ['get'] }];
  for (const role of [
    blockWith('rules:'),
    blockWith('rules:', 'docs/integrations/argo-cd-and-flux.md'),
    { metadata: { name: 'read-only' }, rules },
  ]) {
    await plane
      .admin()
      .create({ apiVersion: RBAC, plural: 'clusterroles' }, role);
  }
  for (const namespace of ['flux-system', 'orders-prod']) {
    await bind(blockWith('name: promotions-gitops', FLUX_RECIPE), namespace);
  }
  for (const namespace of ['argocd', 'team']) {
    await bind(blockWith('kind: RoleBinding'), namespace);
  }
  await bind(
    { roleRef: { kind: 'ClusterRole', name: 'read-only' } },
    'orders-dev',
  );
});
beforeEach(async () => {
  const image = { repository: IMAGE, tag: '1.4.0' };
  remote = await BareRemote.start(
    {},
    {
      [RELEASE]: stringify({ spec: { values: { image } } }),
      'chart/Chart.yaml': 'version: 1.4.0\n',
      'chart/values.yaml': stringify({ image }),
    },
  );
});
afterEach(async () => {
  try {
    await backend?.stop();
  } finally {
    await Promise.all([remote.stop(), ...created.splice(0).map(it => it())]);
  }
});
afterAll(() => plane?.stop());

async function create(
  kind: keyof typeof FLUX_KINDS,
  path: string,
  spec: object,
  labels = {},
) {
  const [namespace, name] = path.split('/');
  const cluster = plane.admin(namespace);
  created.push(() => cluster.delete(FLUX_KINDS[kind], name));
  const metadata = { name, annotations, labels };
  return SimulatedFlux.create(cluster, kind, { metadata, spec });
}

const gitRef = (name: string) => ({
  kind: 'GitRepository',
  name,
  namespace: 'flux-system',
});

async function start(stage: object, clusters = grant.clusters) {
  const repositories = [
    { url: remote.url, paths: ['**'], allowLoopback: true },
  ];
  backend = await startHappyBackend({
    features: [
      MODULES.git,
      MODULES.kubernetes,
      provideService(coreServices.discovery, plane.discovery),
    ],
    documents: {
      orders: stringify({
        apiVersion: 'promotions/v1alpha1',
        kind: 'Pipeline',
        metadata: { name: 'orders' },
        spec: { stages: [{ name: 'prod', ...stage }] },
      }),
    },
    config: {
      promotions: {
        ...printed,
        kubernetes: {
          credentials: [{ cluster: 'limited', token: plane.tokens.limited }],
        },
        grants: [{ ...grant, clusters, repositories }],
        limits: { drain: '1s' },
      },
    },
  });
  await addVersion('1.5.0');
}

function addVersion(tag: string) {
  const digest = `sha256:${tag.replaceAll('.', '').padEnd(64, 'a')}`;
  return backend.client.createFreight('orders', {
    artifacts: [{ kind: 'image', repository: IMAGE, tag, digest }],
  });
}

const strategy = (changes = {}) => ({
  promotion: { ...promotion, repository: remote.url, ...changes },
});
const prod = async () => (await backend.client.getBoard('orders')).stages[0];
const prodWhen = (isMet: (stage: BoardStage) => unknown) =>
  until(async () => {
    const stage = await prod();
    return isMet(stage) ? stage : undefined;
  });
const isVerified = ({ conditions }: BoardStage) =>
  conditions.some(it => it.type === 'Verified' && it.status === 'True');
const setupProblem = async () =>
  (
    await prodWhen(it => it.findings?.some(({ kind }) => kind === 'setup'))
  ).findings?.find(({ kind }) => kind === 'setup')?.summary;
const promote = (freight = '1.5.0') =>
  backend.client.createPromotion('orders', { stage: 'prod', freight });

/** Lets a GitRepository fetch the pushed commit, and returns that. */
async function fetchPushed(git: SimulatedFlux) {
  await until(() => git.request());
  const commit = await remote.served('rev-parse', 'main');
  await git.handle(fetched(commit));
  return commit;
}

describe('a Kustomization', () => {
  const flux = { ...promotion.flux, kind: undefined };

  async function release(spec: object) {
    const git = await create('GitRepository', 'flux-system/flux-system', {
      url: remote.url,
    });
    const orders = await create('Kustomization', 'orders-prod/orders', {
      ...spec,
      sourceRef: gitRef(git.name),
    });
    await start(strategy({ flux }));
    const before = await prodWhen(it => it.suggestion);
    await promote();
    await orders.reconcile(applied(await fetchPushed(git)));
    const { findings } = await prodWhen(isVerified);
    // With a warning, the dialog would ask the user to "Promote anyway".
    expect(before.suggestion?.setupWarning).toBeUndefined();
    return { git, orders, before: before.findings?.slice(1), findings };
  }

  it('does not call the version verified without wait, and says why', async () => {
    const fix = expect.stringMatching(/Flux checks no workload.*"wait: true"/);
    expect(await release({})).toMatchObject({
      findings: [{ kind: 'running', tone: 'neutral', summary: fix }],
    });
  });

  it('is green with wait: true', async () => {
    expect(await release({ wait: true })).toMatchObject({
      before: [],
      findings: [{ kind: 'verified', tone: 'success' }],
    });
  });

  it('shows why its source cannot fetch the commit', async () => {
    const git = await create('GitRepository', 'flux-system/flux-system', {
      url: remote.url,
    });
    await create('Kustomization', 'orders-prod/orders', {
      sourceRef: gitRef(git.name),
    });
    await start(strategy({ flux }));
    await promote();
    await git.handle(ready('False', 'GitOperationFailed', 'Key revoked.'));
    const { findings } = await prodWhen(it =>
      it.findings?.some(({ summary }) => summary.includes('Key revoked.')),
    );
    expect(findings?.[0]).toMatchObject({ kind: 'promoting' });
  });

  it('is verified, without drift, if it becomes ready after a failed health check', async () => {
    const { git, orders } = await release({ wait: true });
    await addVersion('1.6.0');
    await promote('1.6.0');
    const commit = await fetchPushed(git);
    await orders.reconcile(failed(commit, 'HealthCheckFailed'));
    await prodWhen(it => it.findings?.[0].kind === 'notHealthyYet');
    await orders.reconcile(applied(commit));
    const { findings = [] } = await prodWhen(
      it => it.findings?.[0].kind === 'verified',
    );
    expect(findings.map(({ kind }) => kind)).not.toContain('drifted');
  });

  it('needs a role that may patch it', async () => {
    await create('Kustomization', 'orders-dev/orders', { wait: true });
    await start(strategy({ flux: { ...flux, namespace: 'orders-dev' } }));
    backend.happyPath.leave();
    expect(await setupProblem()).toContain('cannot patch');
  });
});

describe('a HelmRelease with its chart in git', () => {
  const editing = (path: string, key: string) =>
    strategy({ update: { path, set: { [key]: '${{ freight.version }}' } } });
  const without = (name: string) =>
    grant.clusters.map((it: { names: string[] }) => ({
      ...it,
      names: it.names.filter(each => each !== name),
    }));

  async function createChain(chartSpec = {}) {
    const url = remote.url;
    const git = await create('GitRepository', 'flux-system/flux-system', {
      url,
    });
    const charts = await create('GitRepository', 'flux-system/charts', { url });
    const apps = await create('Kustomization', 'flux-system/apps', {
      sourceRef: gitRef(git.name),
    });
    const chart = await create('HelmChart', 'flux-system/orders-prod-orders', {
      chart: './chart',
      sourceRef: gitRef(charts.name),
      ...chartSpec,
    });
    const orders = await create(
      'HelmRelease',
      'orders-prod/orders',
      {},
      {
        'kustomize.toolkit.fluxcd.io/name': apps.name,
        'kustomize.toolkit.fluxcd.io/namespace': 'flux-system',
      },
    );
    await orders.setStatus({ helmChart: `flux-system/${chart.name}` });
    return {
      orders,
      /** Promotes, and reconciles everything that precedes the release. */
      async build(builtAt = () => '2020-01-01T00:00:00Z', isApplied = false) {
        await promote();
        if (!isApplied) {
          await apps.setStatus(applied(await fetchPushed(git)));
        }
        await fetchPushed(charts);
        await chart.handle({
          ...ready('True', 'ChartPackageSucceeded'),
          artifact: { revision: '1.4.0', lastUpdateTime: builtAt() },
        });
      },
    };
  }

  it('is blocked before the push if the grant omits the HelmChart', async () => {
    await createChain();
    await start(strategy(), without('orders-*-orders'));
    backend.happyPath.leave();
    await setupProblem();
    await expect(promote()).rejects.toThrow('orders-prod-orders');
  });

  it('warns if the grant omits the source of its Kustomization', async () => {
    await createChain();
    await start(strategy(), without('flux-system'));
    backend.happyPath.leave();
    expect(await setupProblem()).toContain('cannot be checked');
    expect((await prod()).suggestion?.verdict).toBe('Eligible');
  });

  it('is verified as printed, with the version in the HelmRelease', async () => {
    const { orders, build } = await createChain();
    await start(strategy());
    expect((await prod()).suggestion?.setupWarning).toBeUndefined();
    await build();
    await orders.reconcile(released('1.4.0'));
    await prodWhen(isVerified);
  });

  it('fails, also when repeated, if Flux ignores the edit of the chart', async () => {
    const { build } = await createChain();
    await start(editing('chart/values.yaml', 'image.tag'));
    backend.happyPath.leave();
    expect(await setupProblem()).toContain('reconcileStrategy: Revision');
    let last: string | undefined;
    for (const isApplied of [false, true]) {
      await build(undefined, isApplied);
      const earlier = last;
      const { lastPromotion } = await prodWhen(
        it => it.lastPromotion?.finishedAt && it.lastPromotion.id !== earlier,
      );
      last = lastPromotion?.id;
      expect(lastPromotion).toMatchObject({
        phase: 'Failed',
        message: expect.stringMatching(/built no new chart.*Revision/),
      });
    }
  });

  it('accepts the version that the chart already had', async () => {
    const { orders, build } = await createChain();
    const image = { repository: IMAGE, tag: '1.5.0' };
    await remote.commit('Deploy by hand', {
      'chart/values.yaml': stringify({ image }),
    });
    await start(editing('chart/values.yaml', 'image.tag'));
    backend.happyPath.leave();
    await build();
    expect(await until(() => orders.request())).toBeDefined();
  });

  it('continues if Flux has built a chart since the promotion started', async () => {
    const { orders, build } = await createChain();
    await start(editing('chart/values.yaml', 'image.tag'));
    backend.happyPath.leave();
    await build(() => new Date().toISOString());
    expect(await until(() => orders.request())).toBeDefined();
  });
});

it('finds the sync window of a global project, for an Application in another namespace', async () => {
  const { apiVersion } = PROJECTS;
  const argocd = plane.admin('argocd');
  const deny = {
    kind: 'deny',
    schedule: '* * ? * *',
    duration: '1h',
    applications: ['{cart,orders}-prod'],
  };
  for (const project of [
    { metadata: { name: 'orders', labels: { tier: 'prod' } } },
    { metadata: { name: 'global' }, spec: { syncWindows: [deny] } },
  ]) {
    await argocd.create(PROJECTS, {
      apiVersion,
      kind: 'AppProject',
      ...project,
    });
  }
  const globalProjects = stringify([
    { projectName: 'global', labelSelector: { matchLabels: { tier: 'prod' } } },
  ]);
  await argocd.create(
    { apiVersion: 'v1', plural: 'configmaps' },
    { metadata: { name: 'argocd-cm' }, data: { globalProjects } },
  );
  await plane.admin('team').create(APPLICATIONS, {
    apiVersion,
    kind: 'Application',
    metadata: { name: 'orders-prod' },
    spec: { project: 'orders', syncPolicy: { automated: {} } },
    status: {
      ...synced('a'),
      sync: { status: 'OutOfSync', revision: 'b' },
      reconciledAt: '2026-01-10T13:00:00Z',
      controllerNamespace: 'argocd',
    },
  });
  const place = { cluster: 'limited', namespace: 'team', name: 'orders-prod' };
  await start(
    { conditions: [{ type: 'Healthy', uses: 'argocd', with: place }] },
    [{ cluster: 'limited', namespaces: ['team'] }],
  );

  const { conditions } = await prodWhen(it =>
    it.conditions.some(({ type }) => type === 'Healthy'),
  );
  expect(conditions).toContainEqual(
    expect.objectContaining({ reason: 'SyncWindowClosed' }),
  );
});
