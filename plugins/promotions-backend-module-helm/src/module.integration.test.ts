import { createMockDirectory } from '@backstage/backend-test-utils';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { Remote } from '@promotions/testkit/git';
import { TestServer } from '@promotions/testkit/net';
import { RunningRegistry, startRegistry } from '@promotions/testkit/registry';
import { hash } from 'node:crypto';
import helmModule from '.';
import { runDirectly } from './__testUtils__/runProgram';
import { archive } from './__testUtils__/tar';

jest.setTimeout(120_000);

const BASIC = `Basic ${btoa('robot:the-password')}`;

let backend: RunningBackend;
let remote: Remote;
let platform: Remote;
let registry: RunningRegistry;
let repository: TestServer;
let mirror: TestServer;
let pipelineId: string;
let freight: string;

// Registered first, so that it runs before the mock directory is removed.
afterAll(async () => {
  await backend?.stop();
  await Promise.all(
    [remote, platform, registry, repository, mirror].map(server =>
      server?.stop(),
    ),
  );
});

const directory = createMockDirectory();

const packaged = (name: string, version: string) =>
  archive({
    [`${name}/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: ${version}\n`,
    [`${name}/values.yaml`]: 'size: 1\n',
    [`${name}/values.schema.json`]:
      '{ "$schema": "http://json-schema.org/schema#", "type": "object" }',
    [`${name}/templates/map.yaml`]: `apiVersion: v1
kind: ConfigMap
metadata: { name: {{ .Chart.Name }} }
data: { chart: "{{ .Chart.Version }} of size {{ .Values.size }}" }
`,
  });

function index() {
  const entry = (name: string, version: string, url?: string) => ({
    version,
    urls: [url ?? `${name}-${version}.tgz`],
    digest: hash('sha256', packaged(name, version)),
  });
  return JSON.stringify({
    entries: {
      db: ['1.2.0', '1.10.0', '1.11.0-rc.1', '2.0.0'].map(version =>
        entry('db', version),
      ),
      changed: [entry('changed', '1.0.0', 'db-1.2.0.tgz')],
      moved: [entry('moved', '1.0.0', `${mirror.url}/open/moved-1.0.0.tgz`)],
      hidden: [entry('hidden', '1.0.0', `${mirror.url}/hidden-1.0.0.tgz`)],
    },
  });
}

function serveChart(path: string) {
  const [, name, version] = /(\w+)-(.*)\.tgz$/.exec(path) ?? [];
  return { body: name ? packaged(name, version) : index() };
}

const classic = () => `${repository.url}/charts`;
const oci = (path = 'charts') =>
  `${registry.url.replace('http', 'oci')}/${path}`;

const render = (stage: string) => ({
  uses: 'helm-template',
  with: {
    path: 'app',
    outPath: stage,
    outLayout: 'flat',
    releaseName: 'app',
    buildDependencies: stage === 'build',
  },
});

beforeAll(async () => {
  remote = await Remote.start({}, { 'README.md': '' });
  platform = await Remote.start({}, { 'README.md': '' });
  registry = await startRegistry(directory.resolve('registry'));
  mirror = await TestServer.start(({ path }) => serveChart(path));
  repository = await TestServer.start(({ path, headers }) =>
    headers.authorization === BASIC ? serveChart(path) : { status: 401 },
  );
  for (const version of ['1.0.0', '1.1.0+b7']) {
    directory.addContent({ 'cache.tgz': packaged('cache', version) });
    const push = ['push', '--plain-http', 'cache.tgz', oci()];
    await runDirectly(directory.path, 'helm', ...push);
  }
  const stage = (name: string, ...steps: object[]) => ({
    name,
    freight: [{ origin: 'default', sources: { direct: true } }],
    promotion: {
      steps: [
        { uses: 'git-clone', with: { url: remote.url } },
        ...steps,
        { uses: 'git-commit', with: { message: name } },
        { uses: 'git-push' },
      ],
    },
  });
  const charts = [
    { name: 'db', repository: classic(), version: '${{ freight.version }}' },
  ];
  const stages = [
    stage('build', render('build')),
    stage(
      'update',
      { uses: 'helm-update-chart', with: { path: 'app', charts } },
      render('update'),
    ),
    stage(
      'locked',
      {
        uses: 'helm-update-chart',
        with: { path: 'app', charts, keepLocked: true },
      },
      render('locked'),
    ),
    stage('kustomize', {
      uses: 'kustomize-build',
      with: { path: 'overlay', outPath: 'all.yaml', enableHelm: true },
    }),
  ];
  const credentials = { username: 'robot', password: 'the-password' };
  const repositories = [
    { url: remote.url },
    { url: platform.url },
    { url: `${registry.url}/charts/*` },
    { url: classic(), credentials },
    { url: `${mirror.url}/open/*` },
  ].map(grant => ({ ...grant, paths: ['**'], allowLoopback: true }));
  backend = await startBackend({
    features: [gitModule, helmModule],
    documents: {
      shop: JSON.stringify({
        apiVersion: 'promotions/v1alpha1',
        kind: 'Pipeline',
        metadata: { name: 'shop' },
        spec: { stages },
      }),
    },
    config: { promotions: { grants: [{ name: 'charts', repositories }] } },
  });
  ({ id: pipelineId } = await backend.pipeline());
  ({ id: freight } = await backend.client.createFreight(pipelineId, {
    artifacts: [{ kind: 'generic', name: 'db', version: '2.0.0' }],
  }));
});

/** The steps of the last promotion. */
let lastSteps: Array<{ message?: string }>;

/** Commits the files, promotes, and returns the messages of failed steps. */
async function promote(stage: string, files: Record<string, string>) {
  const { client } = backend;
  await remote.commit('Change the chart', files);
  const { promotion } = await client.createPromotion(pipelineId, {
    stage,
    freight,
  });
  const { steps } = await until(async () => {
    const details = await client.getPromotion(promotion!.id);
    return details.finishedAt !== undefined && details;
  });
  lastSteps = steps;
  return steps
    .filter(({ state }) => state === 'Errored' || state === 'Failed')
    .map(({ message }) => message)
    .join();
}

const chart = (...dependencies: Array<[string, string, string]>) => ({
  'app/Chart.yaml': `apiVersion: v2
name: app
version: 1.0.0
dependencies:
${dependencies
  .map(
    ([name, version, url]) =>
      `  - name: ${name}\n    version: '${version}' # pinned\n    repository: ${url}\n`,
  )
  .join('')}`,
});

describe('chart dependencies', () => {
  it('are the highest matching versions in granted repositories', async () => {
    const files = chart(
      ['db', '^1.0.0', classic()],
      ['cache', '1.x', oci()],
      ['moved', '1.0.0', classic()],
    );
    expect(await promote('build', files)).toBe('');
    expect(await remote.file('build/configmap-db.yaml')).toContain('1.10.0');
    expect(await remote.file('build/configmap-cache.yaml')).toContain(
      '1.1.0+b7',
    );
    // Another host does not get the repository's credentials.
    expect(mirror.recorded.map(({ headers }) => headers.authorization)).toEqual(
      [undefined],
    );
  });

  it.each([
    ['cache', '1.0.0', () => oci('other'), 'reach the repository https://'],
    ['hidden', '1.0.0', classic, 'hidden-1.0.0.tgz'],
    ['changed', '1.0.0', classic, 'does not match its digest'],
    ['db', '^3.0.0', classic, "No version matches '^3.0.0'"],
  ])('fail for %s %s', async (name, version, url, message) => {
    expect(await promote('build', chart([name, version, url()]))).toContain(
      message,
    );
    expect(mirror.recorded.map(({ path }) => path).join()).not.toContain(
      'hidden',
    );
  });

  it('follow Chart.lock, until helm-update-chart changes them', async () => {
    const lock = {
      dependencies: [
        { name: 'db', version: '1.2.0', repository: classic() },
        { name: 'cache', version: '1.0.0', repository: oci() },
      ],
    };
    const files = {
      ...chart(['db', '^1.0.0', classic()], ['cache', '1.x', oci()]),
      'app/Chart.lock': JSON.stringify(lock),
    };
    expect(await promote('build', files)).toBe('');
    expect(await remote.file('build/configmap-db.yaml')).toContain('1.2.0');
    expect(await remote.file('build/configmap-cache.yaml')).toContain('1.0.0');

    expect(await promote('locked', {})).toBe('');
    expect(await remote.file('locked/configmap-db.yaml')).toContain('2.0.0');
    expect(await remote.file('locked/configmap-cache.yaml')).toContain('1.0.0');

    expect(await promote('update', { 'app/values.yaml': '' })).toBe('');
    expect(await remote.file('app/Chart.yaml')).toContain("'2.0.0' # pinned");
    expect(await remote.file('app/Chart.lock')).toContain('version: 1.1.0+b7');
    expect(await remote.file('update/configmap-db.yaml')).toContain('2.0.0');
    expect(lastSteps[1].message).toContain(
      'Also updated cache from 1.0.0 to 1.1.0+b7. To prevent that, set',
    );
  });
});

it('kustomize-build renders remote and local helmCharts', async () => {
  const files = {
    'overlay/charts/own/Chart.yaml':
      'apiVersion: v2\nname: own\nversion: 1.0.0',
    'overlay/charts/own/values.yaml': '{}',
    'overlay/charts/own/templates/a.yaml':
      'apiVersion: v1\nkind: Service\nmetadata: { name: {{ .Release.Name }} }',
    'size,9.yaml': 'size: 9\n',
    'overlay/kustomization.yaml': `namePrefix: prod-
helmCharts:
  - { name: db, repo: '${classic()}', version: 1.2.0, valuesInline: { size: no } }
  - { name: cache, repo: '${oci()}', additionalValuesFiles: ['../size,9.yaml'] }
  - { name: own, releaseName: mine }
`,
  };
  expect(await promote('kustomize', files)).toBe('');
  const manifests = await remote.file('all.yaml');
  expect(manifests).toContain('1.2.0 of size false');
  expect(manifests).toContain('1.1.0+b7 of size 9');
  expect(manifests).toContain('name: prod-mine');
});

describe('a remote Kustomize base', () => {
  const service = (name: string) =>
    `apiVersion: v1\nkind: Service\nmetadata: { name: ${name} }\n`;
  const build = (reference: string) =>
    promote('kustomize', {
      'overlay/kustomization.yaml': `namePrefix: prod-\nresources: ['${reference}']\n`,
    });
  let commit: string;

  beforeAll(async () => {
    commit = await platform.commit('Add bases', {
      'web/kustomization.yaml': 'resources: [../base]\n',
      'base/kustomization.yaml': 'resources: [service.yaml]\n',
      'base/service.yaml': service('pinned'),
      'above/kustomization.yaml': 'resources: [../../work/overlay]\n',
    });
    await platform.served('tag', 'v1', commit);
    await platform.commit('Rename', { 'base/service.yaml': service('later') });
  });

  it('is rendered at its tag or commit', async () => {
    for (const ref of ['v1', commit]) {
      expect(await build(`${platform.url}//web?ref=${ref}`)).toBe('');
      expect(await remote.file('all.yaml')).toContain('name: prod-pinned');
    }
  });

  it.each([
    [() => `${platform.url}//web?ref=main`, 'has no tag "main"'],
    [() => `${platform.url}//above?ref=v1`, 'outside the working directory'],
    [() => `${mirror.url}/other/base.git?ref=v1`, 'reach the repository'],
  ])(
    'is refused if it is not pinned, confined and granted (%#)',
    async (url, message) => {
      expect(await build(url())).toContain(message);
    },
  );
});
