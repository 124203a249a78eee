import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import {
  createMockOutbound,
  createMockSourceContext,
  createMockStepContext,
} from '@promotions/backstage-plugin-promotions-node/testUtils';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { KubernetesBackend, startWithModule } from './__testUtils__/Backend';
import {
  installKinds,
  ready,
  released,
  synced,
} from './__testUtils__/controllers';
import { ControlPlane } from './__testUtils__/ControlPlane';
import { until } from './__testUtils__/until';
import { Application, APPLICATIONS, REFRESH } from './argocd/application';
import { buildHealthChecks } from './argocd/healthCheck';
import { overKubernetes } from './__testUtils__/overKubernetes';
import { argoCdCondition } from './argocd/condition';
import { argoCdSync, argoCdUpdate } from './argocd/steps';
import { Cluster } from './cluster';
import { FLUX_KINDS } from './flux/objects';
import { fluxReconcile } from './flux/reconcile';
import { Watches } from './watch/Watches';

jest.setTimeout(120_000);

const KINDS = { Application: APPLICATIONS, ...FLUX_KINDS };
const OURS = {
  'promotions.entityRef': 'component:default/example',
  'promotions.stage': 'dev',
};
const REQUESTED_AT = 'reconcile.fluxcd.io/requestedAt';

// The manual calls the cluster `main`.
const [document, settings, annotated, role] = Array.from(
  readFileSync(
    join(__dirname, '../../../docs/integrations/argo-cd-and-flux.md'),
    'utf8',
  )
    .replace(/\bmain\b/g, 'test')
    .matchAll(/```yaml\n(.*?)```/gs),
  ([, text]) => text,
);

let plane: ControlPlane;
let namespace: string;
const running: Array<{ stop(): unknown }> = [];
const stopAll = () => Promise.all(running.splice(0).map(item => item.stop()));

beforeAll(async () => {
  plane = await ControlPlane.start();
  await installKinds(plane);
});
beforeEach(async () => {
  namespace = await plane.namespace();
});
afterEach(async () => {
  await stopAll();
  jest.restoreAllMocks();
});
afterAll(() => plane?.stop());

async function create(
  kind: keyof typeof KINDS,
  name: string,
  rest = {},
  where = namespace,
) {
  const [cluster, of] = [plane.admin(where), KINDS[kind]];
  await cluster.create(of, {
    apiVersion: of.apiVersion,
    kind,
    metadata: { name, annotations: OURS },
    ...rest,
  });
  return {
    get: async () => (await cluster.get<Application>(of, name))!,
    patch: (change: object) => cluster.patch(of, name, change),
    status: (status: object) =>
      cluster.patch(
        of,
        name,
        { status },
        kind === 'Application' ? {} : { subresource: 'status' },
      ),
  };
}

function stepOf(runner: StepRunner, config = {}) {
  const place = { cluster: 'test', namespace };
  const context = createMockStepContext({
    config: runner.schema.config.parse({ ...place, name: 'shop', ...config }),
    outbound: createMockOutbound({ clusters: [place] }),
  });
  return {
    context,
    withdraw: (reason = {}) =>
      runner.withdraw!(context, { message: 'Aborted.', ...reason }),
    async run() {
      const result = await runner.run(context);
      context.lastOutput = result.output;
      return result;
    },
  };
}

describe('argocd-sync', () => {
  const step = () => stepOf(argoCdSync(overKubernetes(plane.clusters)));

  it('waits for a concurrent operation, then syncs once', async () => {
    const app = await create('Application', 'shop', {
      spec: { syncPolicy: { syncOptions: ['A=b'] } },
    });
    const { run, withdraw, context } = step();
    const other = { initiatedBy: { username: 'ann' }, sync: {} };
    context.beforeEffect = jest
      .fn()
      .mockImplementationOnce(() => app.patch({ operation: other }));
    expect((await run()).message).toMatch(/another operation/);
    await withdraw();
    expect((await app.get()).operation).toEqual(other);

    await app.patch({ operation: null, status: synced('a') });
    expect((await run()).status).toBe('Running');
    const { operation } = await app.get();
    expect(operation?.sync).toEqual({ prune: false, syncOptions: ['A=b'] });
    await app.patch({
      operation: other,
      status: {
        history: [{ revision: 'b', initiatedBy: operation?.initiatedBy }],
      },
    });
    expect(await step().run()).toMatchObject({
      status: 'Succeeded',
      output: { revisions: ['b'] },
    });
  });

  it.each([
    ['spares', true, 'Running'],
    ['terminates', false, 'Terminating'],
  ])(
    '%s a hook that starts just before its request if isSuperseded is %s',
    async (_, isSuperseded, phase) => {
      const app = await create('Application', 'shop');
      const { run, withdraw, context } = step();
      await run();
      await app.status({ operationState: { phase: 'Running' } });
      const resources = [{ hookType: 'PreSync', hookPhase: 'Running' }];
      context.beforeEffect = jest
        .fn()
        .mockImplementationOnce(() =>
          app.status({ operationState: { syncResult: { resources } } }),
        );
      await withdraw({ isSuperseded });
      expect((await app.get()).status?.operationState?.phase).toBe(phase);
    },
  );

  it('cancels its sync, and reports why a sync failed', async () => {
    const app = await create('Application', 'shop');
    const { run, withdraw } = step();
    await run();
    await withdraw();
    expect((await app.get()).operation).toBeUndefined();
    await run();
    await app.status({
      operationState: {
        phase: 'Running',
        operation: (await app.get()).operation,
      },
    });
    await withdraw();
    expect((await app.get()).status?.operationState?.phase).toBe('Terminating');
    await app.patch({
      operation: null,
      status: { operationState: { phase: 'Failed', message: 'terminated' } },
    });
    expect(await run()).toMatchObject({
      status: 'Failed',
      message: 'The sync of shop failed: terminated',
    });

    const message =
      'ComparisonError: Failed to load target state: no such file';
    await app.status({ operationState: { phase: 'Error', message } });
    expect(await run()).toEqual({
      status: 'Failed',
      message: `shop was not synced: ${message}`,
      output: { revisions: [] },
      left: [],
      terminal: true,
    });
  });

  it.each([
    ['promotions.entityRef', 'component:default/other'],
    ['promotions.entityRef', null],
    ['promotions.stage', 'prod'],
    ['promotions.pipeline', 'other'],
  ])('does not sync an Application whose %s is %s', async (key, value) => {
    const app = await create('Application', 'shop');
    await app.patch({ metadata: { annotations: { [key]: value } } });
    await expect(step().run()).rejects.toThrow(`annotate it with "${key}`);
    expect((await app.get()).operation).toBeUndefined();
  });
});

describe('argocd-update', () => {
  const annotations = { ...OURS, 'promotions.update': 'true' };
  const selected = (name: string) =>
    create('Application', name, {
      metadata: { name, annotations, labels: { app: 'shop' } },
      spec: { source: { repoURL: 'charts.example.com', chart: 'shop' } },
    });
  const step = (more = {}) =>
    stepOf(argoCdUpdate(overKubernetes(plane.clusters)), {
      name: undefined,
      selector: 'app=shop',
      sources: [{ targetRevision: '2.0.0' }],
      ...more,
    });

  it('changes nothing if the update sets a version that was not approved', async () => {
    const app = await selected('a');
    const { run, context } = step();
    const beforeUpdate = jest
      .fn()
      .mockRejectedValue(new Error('Wrong version'));
    Object.assign(context, { beforeUpdate });
    await expect(run()).rejects.toThrow('Wrong version');
    expect(beforeUpdate.mock.calls[0][0]).toMatchObject({
      name: 'Application a',
      after: [{ chart: 'shop', targetRevision: '2.0.0' }],
    });
    expect((await app.get()).spec?.source?.targetRevision).toBeUndefined();
  });

  it('changes no match of a selector unless it may change all', async () => {
    await expect(step().run()).rejects.toThrow('No Application in namespace');
    const [first, second] = [await selected('a'), await selected('b')];
    const { run, context } = step();
    context.outbound.cluster = async ({ name }) => {
      if (name === 'b') {
        throw new Error('not granted');
      }
    };
    await expect(run()).rejects.toThrow('not granted');
    await second.patch({ metadata: { annotations: null } });
    await expect(step().run()).rejects.toThrow('does not belong');
    expect((await first.get()).spec?.source?.targetRevision).toBeUndefined();
  });

  it('reports its change at once, and a health check at the end', async () => {
    const app = await selected('a');
    const left = [{ revision: '2.0.0' }];
    expect(await step().run()).toMatchObject({ status: 'Running', left });
    const { operation } = await app.get();
    const end = (phase: string) =>
      app.patch({
        operation: null,
        status: { operationState: { phase, operation } },
      });
    await end('Failed');
    expect(await step().run()).toMatchObject({ status: 'Failed', left });
    await end('Succeeded');
    expect(await step().run()).toMatchObject({
      healthChecks: [
        { blocking: true, with: { selector: 'app=shop' } },
        { blocking: false, type: expect.stringMatching(/^ArgoCD\.a\./) },
      ],
    });
    expect(await step({ healthCheck: false }).run()).toMatchObject({
      status: 'Succeeded',
      healthChecks: undefined,
    });
  });
});

describe('the argocd condition', () => {
  function probing(config: object) {
    const watches = new Watches(plane.clusters, mockServices.logger.mock());
    running.push(watches);
    const source = argoCdCondition(overKubernetes(watches));
    const place = { cluster: 'test', namespace };
    const context = createMockSourceContext(source, {
      config: { ...place, ...config },
      outbound: createMockOutbound({ clusters: [place] }),
      watch: { key: 'shop', changed: () => probe() },
    });
    const last: { message?: string } = {};
    async function probe() {
      last.message = (await source.probe(context).catch(e => e)).message;
    }
    return { last, probe };
  }

  it('requests a refresh of a state that is undecided', async () => {
    const status = { ...synced('a'), sync: { status: 'OutOfSync' } };
    const app = await create('Application', 'shop', { status });
    await probing({ name: 'shop' }).probe();
    expect((await app.get()).metadata.annotations).toMatchObject({
      'argocd.argoproj.io/refresh': 'normal',
    });
  });

  it('changes the Application if Argo CD has not responded to that request', async () => {
    const app = await create('Application', 'shop', {
      metadata: { name: 'shop', annotations: { [REFRESH]: 'hard' } },
      status: { ...synced('a'), sync: { status: 'OutOfSync' } },
    });
    await probing({ name: 'shop' }).probe();
    expect((await app.get()).metadata.annotations).toEqual({
      [REFRESH]: 'hard',
      'promotions.remindedAt': expect.any(String),
    });
  });

  it("divides the matches of a step's selector among the targets", async () => {
    const region = (name: string, target: string, owner: object = OURS) =>
      create('Application', name, {
        metadata: {
          name,
          labels: { app: 'shop' },
          annotations: { ...owner, 'promotions.target': target },
        },
        status: synced('a'),
      });
    const regions = [await region('eu-1', 'eu'), await region('us-1', 'us')];
    const applications = await Promise.all(regions.map(it => it.get()));
    const context = createMockStepContext({
      config: { cluster: 'test', namespace, selector: 'app=shop' },
    });
    const targets = ['eu', 'us'].map(name => ({
      name,
    })) as typeof context.stage.targets;
    const checks = buildHealthChecks(
      applications.map(application => ({ application, revisions: ['a'] })),
      { ...context, stage: { ...context.stage, targets } },
    ).filter(it => it.blocking);
    const source = argoCdCondition(
      overKubernetes(new Watches(plane.clusters, mockServices.logger.mock())),
    );
    const read = () =>
      Promise.all(
        checks.map(async check => {
          const {
            status,
            reason = '-',
            message,
          } = await source.probe(
            createMockSourceContext(source, {
              config: check.with!,
              target: targets.find(it => it.name === check.target),
              outbound: createMockOutbound({
                clusters: [{ cluster: 'test', namespace }],
              }),
            }),
          );
          return `${check.target} ${status} ${reason} ${message}`;
        }),
      );
    expect(await read()).toEqual([
      'eu True Healthy Application eu-1 is Healthy.',
      'us True Healthy Application us-1 is Healthy.',
      'undefined True - Every Application belongs to a target.',
    ]);

    await plane.admin(namespace).delete(APPLICATIONS, 'us-1');
    await (await region('eu-2', 'eu')).status(synced('a', 'Missing'));
    await region('foreign', 'eu', {});
    expect(await read()).toEqual([
      'eu False OtherChange Application eu-2 is Missing.',
      expect.stringMatching(/^us Unknown NotFound No Application/),
      expect.stringMatching(/^undefined Unknown .*foreign does not belong/),
    ]);
  });

  it('follows the matches of a selector without listing them again', async () => {
    const { last, probe } = probing({ selector: 'app=shop,tier!=test' });
    const waitForMessage = (text: string) =>
      until(() => last.message?.includes(text));
    const labelled = (name: string) =>
      create('Application', name, {
        metadata: { name, labels: { app: 'shop' } },
        status: synced('a'),
      });
    await probe();
    await waitForMessage('No Application');
    const [first] = [await labelled('a'), await labelled('b')];
    await waitForMessage('All 2 Applications');
    await first.patch({ metadata: { labels: { tier: 'test' } } });
    await waitForMessage('Application b is Healthy');
    await probe();
    const list = jest.spyOn(Cluster.prototype, 'pages');
    await probe();
    expect(list).not.toHaveBeenCalled();
  });
});

describe('flux-reconcile', () => {
  const step = (kind: string) =>
    stepOf(fluxReconcile(plane.clusters), { kind });
  const requestOf = async (object: { get(): Promise<Application> }) =>
    (await object.get()).metadata.annotations?.[REQUESTED_AT];

  it('fetches a shared source first, and reports why the Kustomization failed', async () => {
    const git = await create('GitRepository', 'all');
    await git.status(ready('True', 'Succeeded'));
    const shop = await create('Kustomization', 'shop', {
      spec: { sourceRef: { kind: 'GitRepository', name: 'all' } },
    });
    const { run } = step('Kustomization');
    await run();
    await run();
    expect(await requestOf(git)).toBeDefined();
    expect(await requestOf(shop)).toBeUndefined();
    await git.patch({ metadata: { annotations: { [REQUESTED_AT]: 'later' } } });
    await git.status({ lastHandledReconcileAt: 'later' });
    // The step requests an object that is idle on two polls.
    await run();
    expect(await requestOf(shop)).toBeUndefined();
    await run();
    await shop.status(ready('False', 'BuildFailed', 'no such file'));
    expect((await run()).status).toBe('Running');
    await shop.status({ lastHandledReconcileAt: await requestOf(shop) });
    expect(await run()).toMatchObject({
      status: 'Failed',
      message: expect.stringContaining('no such file'),
    });
  });

  it('reconciles a chart and its release, but no OCI HelmRepository', async () => {
    await create('HelmRepository', 'all', { spec: { type: 'oci' } });
    const chart = await create('HelmChart', 'chart', {
      spec: { sourceRef: { kind: 'HelmRepository', name: 'all' } },
    });
    const shop = await create('HelmRelease', 'shop');
    await shop.status({ helmChart: `${namespace}/chart` });
    const { run } = step('HelmRelease');
    for (const object of [chart, shop]) {
      await run();
      expect((await run()).status).toBe('Running');
      await object.status({
        ...released('1.0.0'),
        lastHandledReconcileAt: await requestOf(object),
      });
    }
    expect(await run()).toMatchObject({
      status: 'Succeeded',
      output: { revision: '1.0.0' },
    });
  });

  it('waits for a suspended object, and does not change it', async () => {
    const shop = await create('Kustomization', 'shop', {
      spec: { suspend: true },
    });
    const before = await shop.get();
    const { run } = step('Kustomization');
    await run();
    expect(await run()).toMatchObject({
      status: 'Running',
      message: expect.stringContaining('is suspended'),
    });
    expect(await shop.get()).toEqual(before);
  });

  it.each([
    [{ metadata: { name: 'shop' } }, /does not belong/],
    [
      {
        spec: {
          sourceRef: { kind: 'Bucket', namespace: 'other', name: 'all' },
        },
      },
      /grant.*source: false/,
    ],
  ])('rejects %j', async (object, message) => {
    await create('Kustomization', 'shop', object);
    await expect(step('Kustomization').run()).rejects.toThrow(message);
  });
});

describe('a watch', () => {
  /** Rereads an Application only when notified of a change. */
  function watching(cluster = 'test') {
    const logger = mockServices.logger.mock();
    const watches = new Watches(plane.clusters, logger);
    running.push(watches);
    const seen: Record<string, string | undefined> = {};
    const read = async (name: string, clusters = [{ cluster, namespace }]) => {
      seen[name] = await watches
        .read(
          {
            config: { cluster, namespace, name },
            outbound: createMockOutbound({ clusters }),
            signal: new AbortController().signal,
            watch: { key: name, changed: () => read(name) },
          },
          {
            kind: APPLICATIONS,
            stateOf: (app: Application) => app.status?.sync?.revision,
          },
        )
        .catch(error => error.message);
    };
    return { seen, read, logger };
  }

  it('serves many objects, but only to callers with a grant', async () => {
    const configured = jest.spyOn(plane.clusters, 'configured');
    const { seen, read } = watching();
    const names = Array.from({ length: 20 }, (_, index) => `app-${index}`);
    await Promise.all(names.map(name => read(name)));
    expect(configured).toHaveBeenCalledTimes(1);
    await Promise.all(
      names.map(name => create('Application', name, { status: synced(name) })),
    );
    await until(() => names.every(name => seen[name] === name));
    await plane.admin(namespace).delete(APPLICATIONS, 'app-0');
    await until(() => seen['app-0'] === undefined);
    const get = jest.spyOn(Cluster.prototype, 'get');
    await Promise.all(names.slice(1).map(name => read(name)));
    expect(get).not.toHaveBeenCalled();
    await read('app-1', []);
    expect(seen['app-1']).toMatch(/grant/);
  });

  it.each([
    ['the server ends it', { timeoutSeconds: 1 }, 1],
    ['its version is gone', { resourceVersion: '1' }, 2],
  ])('resumes when %s', async (_, first, lists) => {
    const { watch } = Cluster.prototype;
    const list = jest.spyOn(Cluster.prototype, 'pages');
    const opened = jest
      .spyOn(Cluster.prototype, 'watch')
      .mockImplementationOnce((kind, options) =>
        watch.call(plane.admin(), kind, { ...options, ...first }),
      );
    const { seen, read } = watching();
    await read('shop');
    await until(() => opened.mock.calls.length > 1);
    await create('Application', 'shop', { status: synced('a') });
    await until(() => seen.shop === 'a');
    expect(list).toHaveBeenCalledTimes(lists);
  });

  it('works with the documented role in one namespace', async () => {
    const apiVersion = 'rbac.authorization.k8s.io/v1';
    const {
      metadata: { name },
    } = await plane
      .admin()
      .create({ apiVersion, plural: 'clusterroles' }, parse(role));
    await plane.admin(namespace).create(
      { apiVersion, plural: 'rolebindings' },
      {
        metadata: { name },
        roleRef: { kind: 'ClusterRole', name },
        subjects: [{ kind: 'User', name: 'limited' }],
      },
    );
    await until(() =>
      plane.clusters
        .configured({ cluster: 'limited', namespace })
        .list(APPLICATIONS)
        .catch(() => false),
    );
    const opened = jest.spyOn(Cluster.prototype, 'watch');
    const { seen, read, logger } = watching('limited');
    await read('shop');
    await until(() => opened.mock.calls.length > 0);
    await create('Application', 'shop', { status: synced('a') });
    expect(await until(() => seen.shop)).toBe('a');
    expect(logger.warn).not.toHaveBeenCalled();
  });
});

describe('a full backend', () => {
  const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
  let backend: KubernetesBackend;

  async function start(
    options: Partial<Parameters<typeof startWithModule>[0]>,
  ) {
    backend = await startWithModule({
      discovery: plane.discovery.factory,
      document,
      ...parse(settings),
      ...options,
    });
    running.push(backend);
  }
  const stage = async (name: string) =>
    (await backend.client.getBoard(backend.pipelineId)).stages.find(
      item => item.name === name,
    )!;
  const countReports = async () =>
    (await backend.client.listTimeline(backend.pipelineId)).items.filter(
      ({ kind }) => kind === 'target.reported',
    ).length;
  const becomes = (name: string, type: string, status: string, text = '') =>
    until(async () =>
      (await stage(name)).conditions.find(
        item =>
          item.type === type &&
          item.status === status &&
          (item.message ?? '').includes(text),
      ),
    );

  beforeAll(() =>
    Promise.all(['apps', 'argocd'].map(name => plane.namespace(name))),
  );

  it('lets no other Application report for production', async () => {
    await create(
      'Application',
      'podinfo-test',
      { status: synced('1.0.0') },
      'argocd',
    );
    await start({ document: document.replace('podinfo-prod', 'podinfo-test') });
    await becomes(
      'prod',
      'Healthy',
      'Unknown',
      'Sender argocd:test/argocd/podinfo-test may not report',
    );
    expect((await stage('prod')).targets[0].state).toBeUndefined();
  });

  it('blames a failed rollout on the image that was promoted, and not on its rollback', async () => {
    const name = 'podinfo-image';
    const runs = (health: string, ...tags: string[]) => ({
      ...synced('c0ffee1', health),
      reconciledAt: '2026-01-10T12:01:00Z',
      summary: { images: tags.map(tag => `example.com/shop:${tag}`) },
    });
    const app = await create('Application', name, {}, 'argocd');
    const config = {
      cluster: 'test',
      namespace: 'argocd',
      name,
      revisionFrom: 'image:example.com/shop',
    };
    const stages = [
      {
        name: 'dev',
        targets: [{ name: 'eu' }],
        conditions: [{ type: 'Up', uses: 'argocd', with: config }],
      },
    ];
    const knex = await databases.init('SQLITE_3');
    const database = mockServices.database({ knex });
    await start({
      database,
      document: JSON.stringify({ ...parse(document), spec: { stages } }),
    });
    const { client, pipelineId } = backend;
    const [first, second] = await Promise.all(
      ['1.0.0', '2.0.0'].map(tag =>
        client.createFreight(pipelineId, {
          artifacts: [{ kind: 'image', repository: 'example.com/shop', tag }],
        }),
      ),
    );
    const promote = async (freight: string) => {
      await client.createPromotion(pipelineId, { stage: 'dev', freight });
      await until(
        async () => (await stage('dev')).current[0]?.freight === freight,
      );
    };
    const reports = (phase: string) =>
      until(async () => (await stage('dev')).targets[0].state?.phase === phase);

    await promote(first.id);
    await app.status(runs('Healthy', '1.0.0'));
    await reports('Succeeded');
    await promote(second.id);
    await app.status(runs('Degraded', '1.0.0', '2.0.0'));
    await reports('Failed');
    expect((await stage('dev')).targets[0].state).toMatchObject({
      freight: second.id,
      drift: false,
    });

    await promote(first.id);
    await app.status({
      sync: { status: 'OutOfSync' },
      reconciledAt: '2026-01-10T12:03:00Z',
    });
    await becomes('dev', 'Up', 'False', 'OutOfSync');
    expect(await countReports()).toBe(2);
  });

  it('runs the documented example, and catches up after an outage', async () => {
    const release = await create('HelmRelease', 'podinfo-dev', {}, 'apps');
    const app = await create(
      'Application',
      'podinfo-prod',
      {
        ...parse(annotated),
        spec: { source: { repoURL: 'charts.example.com', chart: 'podinfo' } },
      },
      'argocd',
    );
    const knex = await databases.init('SQLITE_3');
    const database = mockServices.database({ knex });
    // Two replicas.
    await start({ database });
    await start({ database });
    await release.status(released('1.0.0'));
    await becomes('dev', 'Verified', 'True');
    const [{ freight }] = (await stage('dev')).current;
    await backend.client.createPromotion(backend.pipelineId, {
      stage: 'prod',
      freight,
    });
    const operation = await until(async () => (await app.get()).operation);
    expect((await app.get()).spec?.source?.targetRevision).toBe('1.0.0');
    const syncResult = { source: (await app.get()).spec?.source };
    await app.status({
      operationState: { phase: 'Running', operation, syncResult },
    });
    await app.patch({ operation: null, status: synced('1.0.0') });
    await becomes('prod', 'Verified', 'True');
    expect(await countReports()).toBe(2);

    await stopAll();
    await app.status(synced('0.9.0'));
    await plane.down();
    // Makes the next probe due.
    await knex('probes').delete();
    await start({ database });
    await becomes('prod', 'Healthy', 'Unknown', 'cannot reach cluster test');
    await plane.up();
    await becomes('prod', 'Drifted', 'True');
    await app.status(synced('1.0.0'));
    await becomes('prod', 'Drifted', 'False');
    await becomes('prod', 'Healthy', 'True');
  });
});
