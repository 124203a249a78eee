import { coreServices } from '@backstage/backend-plugin-api';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  createMockOutbound,
  createMockStepContext,
} from '@promotions/backstage-plugin-promotions-node/testUtils';
import { provideService, startBackend } from '@promotions/testkit/backend';
import { Remote } from '@promotions/testkit/git';
import kubernetesModule from '..';
import { installKinds, ready, released } from '../__testUtils__/controllers';
import { ControlPlane } from '../__testUtils__/ControlPlane';
import {
  applied,
  appliedArtifact,
  built,
  failed,
  fetched,
  generated,
  latest,
  SimulatedFlux,
} from '../__testUtils__/SimulatedFlux';
import { until } from '../__testUtils__/until';
import { FluxObject } from './objects';
import { fluxReconcile } from './reconcile';

jest.setTimeout(120_000);

const [OLD, OURS, LATER] = ['a', 'b', 'c'].map(digit => digit.repeat(40));
const REPOSITORY = 'https://git.example.com/acme/deploy.git';
const annotations = {
  'promotions.entityRef': 'component:default/example',
  'promotions.stage': 'dev',
};

let plane: ControlPlane;
let namespace: string;
const running: Array<{ stop(): unknown }> = [];

beforeAll(async () => {
  plane = await ControlPlane.start();
  await installKinds(plane);
});
beforeEach(async () => {
  namespace = await plane.namespace();
});
afterEach(() => Promise.all(running.splice(0).map(item => item.stop())));
afterAll(() => plane?.stop());

const create = (
  kind: Parameters<typeof SimulatedFlux.create>[1],
  spec: FluxObject['spec'],
  metadata: Partial<FluxObject['metadata']> = {},
) =>
  SimulatedFlux.create(plane.admin(namespace), kind, {
    metadata: { name: 'shop', annotations, ...metadata },
    spec,
  });
const sourceRef = { kind: 'GitRepository', name: 'shop' };

const appliedBy = (name: string) => ({
  'kustomize.toolkit.fluxcd.io/name': name,
  'kustomize.toolkit.fluxcd.io/namespace': namespace,
});
const artifactRef = { kind: 'ExternalArtifact', name: 'apps-dev' };

/** Splits the GitRepository into artifacts, as Flux's example of a monorepo does. */
async function createGenerator() {
  const generator = await create('ArtifactGenerator', {
    sources: [
      { ...sourceRef, alias: 'repo' },
      { kind: 'Bucket', name: 'missing', alias: 'repo2' },
    ],
    artifacts: [
      { name: 'infrastructure', copy: [{ from: '@repo2/**' }] },
      { name: 'apps-{env}', copy: [{ from: '@repo/apps/{env}/**' }] },
    ],
  });
  const artifact = await create(
    'ExternalArtifact',
    { sourceRef: { kind: 'ArtifactGenerator', name: generator.name } },
    { name: artifactRef.name },
  );
  return { generator, artifact };
}

describe('flux-reconcile after a push', () => {
  let git: SimulatedFlux;
  let shop: SimulatedFlux;

  beforeEach(async () => {
    git = await create('GitRepository', {
      url: 'ssh://git@git.example.com/acme/deploy',
    });
    shop = await create('Kustomization', { sourceRef });
    await git.setStatus(fetched(OLD));
    await shop.setStatus(applied(OLD));
  });

  function stepOf(config: object = {}) {
    const runner = fluxReconcile(plane.clusters);
    const place = { cluster: 'test', namespace };
    const context = createMockStepContext({
      config: runner.schema.config.parse({
        ...place,
        kind: 'Kustomization',
        name: 'shop',
        ...config,
      }),
      outbound: createMockOutbound({ clusters: [place] }),
    });
    context.left = [{ repository: REPOSITORY, branch: 'main', revision: OURS }];
    context.commitsIn = async ({ commit, among }) =>
      commit === LATER ? among : [];
    const run = async () => {
      const result = await runner.run(context);
      context.lastOutput = result.output;
      return result;
    };
    /** Runs the step before and after Flux reaches a status. Only a source waits for a request. */
    const after = async (object: SimulatedFlux, status: object) => {
      await run();
      if (!object.deploys) {
        await object.handle(status);
        return run();
      }
      await object.reconcile(status);
      let result = await run();
      if (result.status === 'Running') {
        // The step requests an object that is idle on two polls.
        result = await run();
      }
      if (await object.request()) {
        await object.reconcile(status);
        result = await run();
      }
      return result;
    };
    return { context, run, after };
  }

  /** Unlike an image, a commit can break the manifests. */
  function stepWithCommit(config?: object) {
    const step = stepOf(config);
    const artifacts = [
      { kind: 'commit', name: 'shop', repository: REPOSITORY, commit: OURS },
    ];
    step.context.freight = [{ artifacts }] as typeof step.context.freight;
    return step;
  }

  const wrongPath = {
    lastAttemptedRevision: `main@sha1:${OLD}`,
    conditions: [
      ...ready('False', 'ArtifactFailed', 'kustomization path not found')
        .conditions,
      {
        type: 'Reconciling',
        status: 'True',
        message: `Fetching manifests for revision main@sha1:${OURS} with a timeout of 3m0s`,
      },
    ],
  };

  it.each([
    ['Running', 'no such file'],
    ['Failed', 'invalid image shop:2.0.0'],
  ])(
    'is %s if the build for an image reports "%s"',
    async (status, message) => {
      const { context, after } = stepOf();
      const artifacts = [{ kind: 'image', name: 'shop', tag: '2.0.0' }];
      context.freight = [{ artifacts }] as typeof context.freight;
      await after(git, fetched(OURS));
      expect(
        await after(shop, failed(OURS, 'BuildFailed', message)),
      ).toMatchObject({ status, message: expect.stringContaining(message) });
    },
  );

  it.each([
    ['a wrong path', wrongPath],
    ['a failed build', failed(OURS, 'BuildFailed', 'no such file')],
    ['a forbidden source', failed(OLD, 'AccessDenied', 'cross-namespace')],
  ])('fails a commit at once on %s', async (_, status) => {
    const { after } = stepWithCommit();
    await after(git, fetched(OURS));
    expect(await after(shop, status)).toMatchObject({
      status: 'Failed',
      terminal: true,
      message: expect.stringContaining(status.conditions[0].message),
    });
  });

  it('sends no request to a Kustomization that starts by itself', async () => {
    const { run, after } = stepOf();
    await after(git, fetched(OURS));
    await shop.reconcile(applied(OURS), async () => {
      await run();
      expect((await run()).status).toBe('Running');
    });
    expect((await run()).status).toBe('Succeeded');
    expect(await shop.request()).toBeUndefined();
  });

  it('repeats its request after an outage, and accepts a later commit', async () => {
    const { context, run, after } = stepOf();
    await after(git, fetched(LATER));
    const outage = failed(
      LATER,
      'ReconciliationFailed',
      'failed calling webhook',
    );
    context.now = () => new Date(context.startedAt);
    expect((await after(shop, outage)).status).toBe('Running');
    expect(await shop.request()).toBeUndefined();
    context.now = () => new Date(Date.parse(context.startedAt) + 60_000);
    await run();
    expect(await shop.request()).toBeDefined();
    expect(await after(shop, applied(LATER))).toMatchObject({
      status: 'Succeeded',
      healthChecks: [{ uses: 'flux', blocking: true }],
    });
  });

  it('succeeds if a later commit fails after its own was applied', async () => {
    const { after } = stepOf();
    await after(git, fetched(LATER));
    const status = { ...applied(OURS), ...failed(LATER, 'BuildFailed') };
    expect((await after(shop, status)).status).toBe('Succeeded');
  });

  it('ignores the failure of an earlier commit, which Flux read from its cache', async () => {
    const { run, after } = stepWithCommit();
    await after(git, fetched(OURS));
    const earlier = failed('d'.repeat(40), 'BuildFailed');
    expect((await after(shop, earlier)).status).toBe('Running');
    await shop.setStatus(applied(OURS));
    expect((await run()).status).toBe('Succeeded');
  });

  it('does not reconcile if the source tracks another branch', async () => {
    expect(await stepOf().after(git, fetched(OLD, 'release'))).toMatchObject({
      status: 'Failed',
      message: expect.stringContaining(
        `does not contain the promoted revision ${OURS}`,
      ),
    });
    expect(await shop.request()).toBeUndefined();

    // The message advises tracking the branch of the push.
    const { context, after } = stepOf();
    context.idempotencyKey = 'next-promotion';
    await after(git, fetched(OURS, 'main'));
    expect((await after(shop, applied(OURS))).status).toBe('Succeeded');
  });

  it('waits for a source that it may not fetch, even after an old failure', async () => {
    const { run, after } = stepWithCommit({ source: false });
    expect((await after(shop, applied(OLD))).status).toBe('Running');
    await shop.setStatus(failed(OLD, 'BuildFailed'));
    expect((await run()).status).toBe('Running');
    await shop.setStatus(applied(OURS));
    expect((await run()).status).toBe('Succeeded');
  });

  it('checks nothing if both checks are turned off', async () => {
    const { after } = stepOf({ revision: false, healthCheck: false });
    await after(git, fetched(OLD));
    expect(await after(shop, applied(OLD))).toMatchObject({
      status: 'Succeeded',
      healthChecks: undefined,
    });
  });

  it('waits for the Kustomization that applies a HelmRelease', async () => {
    const release = await create(
      'HelmRelease',
      {},
      { labels: appliedBy('shop') },
    );
    const { after } = stepOf({ kind: 'HelmRelease' });
    expect((await after(git, fetched(OURS))).message).toMatch(
      /Kustomization .* does not contain/,
    );
    expect(await shop.request()).toBeUndefined();
    expect(await release.request()).toBeUndefined();
    await shop.setStatus(applied(OURS));
    expect(await after(release, released('9.0.0'))).toMatchObject({
      status: 'Succeeded',
      healthChecks: [{ with: { promoted: { reportAs: OURS } } }],
    });
  });

  it.each(['source: false', 'a denied write'])(
    "does not fetch the source of a HelmRelease's Kustomization with %s",
    async obstacle => {
      await create('HelmRelease', {}, { labels: appliedBy('shop') });
      const source = obstacle !== 'source: false';
      const { context, run } = stepOf({ kind: 'HelmRelease', source });
      context.outbound.cluster = async (_, options) => {
        if (source && options?.write) {
          throw new TerminalError('It belongs to another environment.');
        }
      };
      expect((await run()).message).toMatch(
        /Kustomization .* does not contain/,
      );
      expect(await git.request()).toBeUndefined();
    },
  );

  it.each([
    [
      { sharedWith: 'component:default/a, Component:default/Example' },
      /Waiting/,
    ],
    [{ sharedWith: 'component:default/*', stage: 'dev' }, /Waiting/],
    [
      { sharedWith: '*', entityRef: 'component:default/a', pipeline: 'a' },
      /Waiting/,
    ],
    [{ sharedWith: '*', stage: 'prod' }, /"promotions.stage: dev"/],
    [
      { sharedWith: 'component:other/example' },
      /add .* "promotions.sharedWith"/,
    ],
    [
      { entityRef: 'component:default/a', stage: 'dev' },
      /add .* "promotions.sharedWith"/,
    ],
    [{ entityRef: '*', stage: 'dev' }, /does not belong/],
  ])('checks the annotations %j', async (values, expected) => {
    const all = Object.entries(values).map(([key, value]) => [
      `promotions.${key}`,
      value,
    ]);
    await create(
      'Kustomization',
      { sourceRef },
      { name: 'apps', annotations: Object.fromEntries(all) },
    );
    const { message } = await stepOf({ name: 'apps' })
      .run()
      .catch(error => error);
    expect(message).toMatch(expected);
  });

  describe('with a generated artifact', () => {
    let generator: SimulatedFlux;
    let artifact: SimulatedFlux;
    let apps: SimulatedFlux;

    beforeEach(async () => {
      ({ generator, artifact } = await createGenerator());
      apps = await create(
        'Kustomization',
        { sourceRef: artifactRef },
        { name: 'apps' },
      );
      await artifact.setStatus(built('1', OLD));
      await apps.setStatus(appliedArtifact('1', OLD));
    });

    it('reconciles only once the artifact has the commit, even if its content is unchanged', async () => {
      const { run, after } = stepOf({ name: 'apps' });
      await after(git, fetched(OURS));
      expect((await after(generator, generated)).message).toMatch(
        /ExternalArtifact .* does not contain/,
      );
      expect(await apps.request()).toBeUndefined();
      await artifact.setStatus(built('1', OURS));
      await run();
      expect(await artifact.request()).toBeUndefined();
      expect(await after(apps, appliedArtifact('1', OURS))).toMatchObject({
        status: 'Succeeded',
        healthChecks: [{ with: { revisionFrom: ['originRevision'] } }],
      });
    });

    it('repeats its request if it may not fetch, and the content is unchanged', async () => {
      const { context, run, after } = stepOf({ name: 'apps', source: false });
      await after(apps, appliedArtifact('1', OLD));
      await artifact.setStatus(built('1', OURS));
      context.now = () => new Date(Date.parse(context.startedAt) + 60_000);
      expect((await run()).status).toBe('Running');
      expect(await apps.request()).toBeDefined();
      expect((await after(apps, appliedArtifact('1', OURS))).status).toBe(
        'Succeeded',
      );
    });

    it('fails on a failed build of the artifact that has the commit', async () => {
      const { run, after } = stepWithCommit({ name: 'apps', source: false });
      const status = {
        ...ready('False', 'BuildFailed'),
        lastAttemptedRevision: latest('2'),
      };
      expect((await after(apps, status)).status).toBe('Running');
      await artifact.setStatus(built('2', OURS));
      expect((await run()).status).toBe('Failed');
    });

    it('waits until a rollback to the last applied content is applied again', async () => {
      const release = await create(
        'HelmRelease',
        {},
        { labels: appliedBy('apps') },
      );
      await artifact.setStatus(built('1', OURS));
      const { run } = stepOf({ kind: 'HelmRelease', source: false });
      for (const status of [
        {
          ...ready('False', 'HealthCheckFailed'),
          lastAttemptedRevision: latest('2'),
        },
        {
          ...ready('Unknown', 'Progressing'),
          lastAttemptedRevision: latest('1'),
        },
      ]) {
        await apps.setStatus(status);
        expect((await run()).message).toContain('reconcile Kustomization');
      }
      await apps.setStatus(appliedArtifact('1', OURS));
      await run();
      await run();
      expect(await release.request()).toBeDefined();
    });

    it('names the error of the generator', async () => {
      const { after } = stepOf({ name: 'apps' });
      await after(git, fetched(OURS));
      const status = ready('False', 'BuildFailed', 'source does not exist');
      expect((await after(generator, status)).message).toMatch(
        /ArtifactGenerator .* source does not exist/,
      );
    });

    it('names the setting if the artifact has no commit', async () => {
      await artifact.setStatus({ artifact: { metadata: null } });
      const { after } = stepOf({ name: 'apps' });
      await after(git, fetched(OURS));
      expect(await after(generator, generated)).toMatchObject({
        status: 'Failed',
        message: expect.stringContaining('Set its originRevision'),
      });
    });

    it.each([
      ['unchanged content', '1', {}],
      ['new content', '2', appliedArtifact('2', OURS)],
      [
        'another app that is unhealthy',
        '2',
        {
          ...ready('False', 'HealthCheckFailed'),
          lastAttemptedRevision: latest('2'),
        },
      ],
    ])(
      'releases a HelmRelease from it, with %s',
      async (_, content, status) => {
        const release = await create(
          'HelmRelease',
          {},
          { labels: appliedBy('apps') },
        );
        const { after } = stepOf({ kind: 'HelmRelease' });
        await after(git, fetched(OURS));
        await after(generator, generated);
        expect(await release.request()).toBeUndefined();
        await artifact.setStatus(built(content, OURS));
        await apps.setStatus(status);
        expect(await after(release, released('9.0.0'))).toMatchObject({
          status: 'Succeeded',
          healthChecks: [{ with: { promoted: { reportAs: OURS } } }],
        });
      },
    );
  });

  describe('with an OCI artifact', () => {
    async function setUp(
      ref: NonNullable<FluxObject['spec']>['ref'],
      labels = {},
    ) {
      const oci = await create('OCIRepository', { ref }, { labels });
      const apps = await create(
        'Kustomization',
        { sourceRef: { ...sourceRef, kind: 'OCIRepository' } },
        { name: 'apps' },
      );
      return { oci, apps, ...stepOf({ name: 'apps' }) };
    }

    it.each([{ tag: 'latest' }, { tag: 'feedback' }, { semver: '>=1.0.0' }])(
      'fetches %j until CI has built the commit',
      async ref => {
        const { oci, apps, context, run, after } = await setUp(ref);
        const url = 'git@git.example.com:acme/deploy.git';
        expect((await after(oci, built('1', OLD, url))).message).toContain(
          `It is at main@sha1:${OLD}`,
        );
        context.now = () => new Date(Date.parse(context.startedAt) + 60_000);
        await run();
        await after(oci, built('2', LATER, url));
        expect(await after(apps, appliedArtifact('2', LATER))).toMatchObject({
          status: 'Succeeded',
          healthChecks: [
            { with: { promoted: { revisions: [`main@sha1:${LATER}`] } } },
          ],
        });
      },
    );

    it('waits for the Kustomization that pins it', async () => {
      const { oci, apps, after } = await setUp(
        { tag: '1.4.2' },
        appliedBy('shop'),
      );
      await after(git, fetched(OURS));
      expect(await oci.request()).toBeUndefined();
      await shop.setStatus(applied(OURS));
      await after(oci, built('2'));
      expect((await after(apps, appliedArtifact('2', OLD))).status).toBe(
        'Succeeded',
      );
    });

    it.each([
      [{ tag: '1.4.2' }, REPOSITORY],
      [{ tag: 'sha-abc1234' }, REPOSITORY],
      [{ tag: 'shop-v2.0.0' }, REPOSITORY],
      [{ semver: '1.4.2' }, REPOSITORY],
      [{ digest: 'sha256:1' }, REPOSITORY],
      [{ tag: 'latest' }, 'https://git.example.com/acme/shop.git'],
    ])('expects no commit of %j from %s', async (ref, url) => {
      const { oci, apps, context, after } = await setUp(ref);
      const artifacts = [{ kind: 'image', name: 'shop', tag: '2.0.0' }];
      context.freight = [{ artifacts }] as typeof context.freight;
      await after(oci, built('1', OLD, url));
      expect((await after(apps, appliedArtifact('1', OLD))).status).toBe(
        'Succeeded',
      );
    });
  });

  it('registers no check for a HelmRelease that may be the old release', async () => {
    const release = await create('HelmRelease', {});
    const { after } = stepOf({ kind: 'HelmRelease' });
    expect(await after(release, released('0.0.9'))).toMatchObject({
      status: 'Succeeded',
      message: expect.stringMatching(/was not checked.*stays Deploying/),
      healthChecks: undefined,
    });
  });

  it('expects no commit of a source that is pinned to a version', async () => {
    const { after } = stepOf();
    await after(git, fetched(OLD, 'v1.2.0'));
    expect((await after(shop, applied(OLD))).status).toBe('Succeeded');
  });

  const failedRelease = (message: string, status: object, retry?: string) => ({
    lastAttemptedRevision: '2.0.0',
    failures: 1,
    conditions: [
      ...ready('False', 'UpgradeFailed', message).conditions,
      {
        type: 'Reconciling',
        status: 'True',
        message: retry,
        observedGeneration: 1,
      },
    ],
    ...status,
  });
  const counted = { upgradeFailures: 1 };

  it.each<[string, string, FluxObject['spec'], object]>([
    ['Failed', 'does not render', {}, failedRelease('parse error', {})],
    [
      'Failed',
      'has RetryOnFailure',
      { upgrade: { strategy: { name: 'RetryOnFailure' } } },
      failedRelease('context deadline exceeded', counted),
    ],
    [
      'Failed',
      'retries by default',
      {},
      failedRelease('not ready', counted, 'retrying after 5m0s'),
    ],
    [
      'Failed',
      'has unlimited retries',
      { upgrade: { remediation: { retries: -1 } } },
      failedRelease('not ready', counted),
    ],
    ['Running', 'has retries left', {}, failedRelease('not ready', counted)],
    ['Running', 'meets an outage', {}, failedRelease('connection refused', {})],
    [
      'Running',
      'still fails with the previous chart',
      {},
      failedRelease('parse error', { lastAttemptedRevision: '1.0.0' }),
    ],
  ])('is %s if a HelmRelease %s', async (status, _, spec, failure) => {
    const release = await create('HelmRelease', spec);
    const { after } = stepWithCommit({
      kind: 'HelmRelease',
      revision: '2.0.0',
    });
    expect(await after(release, failure)).toMatchObject({
      status,
      message: expect.stringMatching(
        /parse error|deadline|not ready|refused|at 1.0.0/,
      ),
    });
  });

  it('does not interrupt a HelmRelease that is upgrading', async () => {
    const release = await create('HelmRelease', {});
    await release.setStatus(ready('Unknown', 'Progressing'));
    const { run, after } = stepOf({ kind: 'HelmRelease', revision: '2.0.0' });
    await run();
    expect((await run()).status).toBe('Running');
    expect(await release.request()).toBeUndefined();
    expect((await after(release, released('2.0.0'))).status).toBe('Succeeded');
  });

  it('waits for the retries of a HelmRelease, until it stalls', async () => {
    const release = await create('HelmRelease', {});
    const { run, after } = stepOf({ kind: 'HelmRelease', revision: '2.0.0' });
    expect((await after(release, released('1.0.0'))).status).toBe('Running');
    const { conditions } = ready('False', 'UpgradeFailed', 'timed out');
    await release.setStatus({ conditions });
    expect((await run()).status).toBe('Running');
    await release.setStatus({
      conditions: [...conditions, { type: 'Stalled', status: 'True' }],
    });
    expect(await run()).toMatchObject({
      status: 'Failed',
      message: expect.stringContaining('timed out'),
    });
  });
});

describe('verification in a backend', () => {
  /** @param declared - the Kustomizations that also have a condition in the document */
  async function promote(
    targets: string[],
    declared: string[],
    kind:
      'GitRepository' | 'OCIRepository' | 'ExternalArtifact' = 'GitRepository',
  ) {
    const names = ['eu', 'us'];
    const remote = await Remote.start({}, { 'values.yaml': 'tag: none\n' });
    running.push(remote);
    const isGenerated = kind === 'ExternalArtifact';
    const git = await create(isGenerated ? 'GitRepository' : kind, {
      url: remote.url,
    });
    const objects = await Promise.all(
      names.map(name =>
        create(
          'Kustomization',
          { sourceRef: isGenerated ? artifactRef : { ...sourceRef, kind } },
          { name, annotations: { ...annotations, 'promotions.target': name } },
        ),
      ),
    );
    const place = { cluster: 'test', namespace, kind: 'Kustomization' };
    const steps = [
      { uses: 'git-clone', with: { url: remote.url } },
      {
        uses: 'yaml-update',
        with: { path: 'values.yaml', set: { tag: '${{ freight.version }}' } },
      },
      { uses: 'git-commit', with: { message: 'Deploy' } },
      { uses: 'git-push' },
      ...names.map(name => ({
        uses: 'flux-reconcile',
        with: { ...place, name },
      })),
    ];
    const stage = {
      name: 'dev',
      targets: targets.map(name => ({ name })),
      promotion: { steps },
      conditions: declared.map(name => ({
        type: 'Ready',
        target: targets.find(target => target === name),
        uses: 'flux',
        with: { ...place, name },
      })),
    };
    const grant = {
      name: 'shop',
      repositories: [{ url: remote.url, paths: ['**'], allowLoopback: true }],
      clusters: [{ cluster: 'test', namespaces: [namespace] }],
    };
    const backend = await startBackend({
      features: [
        gitModule,
        kubernetesModule,
        provideService(coreServices.discovery, plane.discovery),
      ],
      documents: {
        example: JSON.stringify({
          apiVersion: 'promotions/v1alpha1',
          kind: 'Pipeline',
          metadata: { name: 'example' },
          spec: { stages: [stage] },
        }),
      },
      config: { promotions: { limits: { drain: '1s' }, grants: [grant] } },
    });
    running.push(backend);
    const { client } = backend;
    const { id } = await backend.pipeline();
    const freight = await client.createFreight(id, {
      artifacts: [
        {
          kind: 'image',
          repository: 'example.com/shop',
          tag: '2.0.0',
          digest: `sha256:${'d'.repeat(64)}`,
        },
      ],
    });
    const head = () => remote.served('rev-parse', 'main');
    const before = await head();
    await client.createPromotion(id, { stage: 'dev', freight: freight.id });
    const conditions = async () =>
      (await client.getBoard(id)).stages[0].conditions;
    const becomes = (type: string, status: string) =>
      until(async () =>
        (await conditions()).find(
          item => item.type.startsWith(type) && item.status === status,
        ),
      );
    await until(() => git.request());
    return { remote, git, objects, head, before, conditions, becomes };
  }

  it.each([
    ['the step', []],
    ['a condition', ['eu']],
  ])(
    'verifies an OCI artifact with the tag of the image, reported by %s',
    async (_, declared) => {
      const { git, objects, becomes } = await promote(
        ['eu', 'us'],
        declared,
        'OCIRepository',
      );
      const revision = `2.0.0@sha256:${'e'.repeat(64)}`;
      for (const object of objects) {
        await git.handle({ ...fetched(OLD), artifact: { revision } });
        await object.handle({
          ...applied(OLD),
          lastAttemptedRevision: revision,
          lastAppliedRevision: revision,
        });
      }
      expect(await becomes('Verified', 'True')).toBeDefined();
    },
  );

  it('verifies a generated artifact by its commit, through the step and a condition', async () => {
    const { generator, artifact } = await createGenerator();
    const { remote, git, objects, head, becomes } = await promote(
      ['eu', 'us'],
      ['eu'],
      'ExternalArtifact',
    );
    // The second reconciliation finds a commit that leaves the content unchanged.
    const commits = [
      await head(),
      await remote.commit('Unrelated', { 'other.yaml': 'a: 1\n' }),
    ];
    for (const [index, commit] of commits.entries()) {
      await git.handle(fetched(commit));
      await artifact.setStatus(built('2', commit));
      await generator.handle(generated);
      await objects[index].reconcile(appliedArtifact('2', commit));
    }
    expect(await becomes('Verified', 'True')).toBeDefined();
  });

  it.each<[string, string[], string[]]>([
    ['no targets', [], []],
    ['one target', ['main'], []],
    ['one target and a condition', ['main'], ['us']],
    ['two targets', ['eu', 'us'], []],
  ])(
    'waits for each Kustomization in a stage with %s',
    async (_, targets, declared) => {
      const { remote, git, objects, head, before, conditions, becomes } =
        await promote(targets, declared);
      const [eu, us] = objects;
      const ours = await head();
      await git.handle(fetched(ours));
      await eu.reconcile(applied(ours));
      await git.handle(fetched(ours));
      await eu.setStatus(failed(ours, 'HealthCheckFailed'));
      await us.reconcile(applied(ours));
      await becomes('Flux.us', 'True');
      await becomes('Flux.eu', 'False');

      await eu.setStatus(applied(before));
      await until(async () =>
        (await conditions()).find(({ reason }) => reason === 'OtherRevision'),
      );
      expect(await conditions()).not.toContainEqual(
        expect.objectContaining({ type: 'Verified', status: 'True' }),
      );

      const later = await remote.commit('Unrelated', {
        'other.yaml': 'a: 1\n',
      });
      await eu.setStatus(applied(later));
      await becomes('Verified', 'True');
    },
  );
});
