import { createChartWorkspace } from '../__testUtils__/chartWorkspace';
import { readTree, runDirectly } from '../__testUtils__/runProgram';
import { createHelmUpdateChartRunner } from './helmUpdateChart';

const LIBRARY = {
  'lib/Chart.yaml': 'apiVersion: v2\nname: lib\nversion: 1.4.0\n',
  'lib/.helmignore': 'ignored.yaml\n',
  'lib/templates/ignored.yaml': 'kind: Ignored\n',
  [`lib/templates/${'long/'.repeat(30)}ü.yaml`]: 'kind: Library\n',
};

const CHART = `apiVersion: v2
name: app
version: 1.0.0
dependencies:
  - name: lib # shared
    alias: shared
    version: ^1.0.0
    repository: file://../../lib
    condition: shared.enabled
    tags: [base]
    import-values: [data, { parent: a, child: b }]
`;

describe('helm-template', () => {
  const work = createChartWorkspace();

  it('writes the same files as helm template --output-dir', async () => {
    work.chart({
      'templates/two.yaml': 'kind: A\n---\nkind: B\n',
      'templates/hook.yaml':
        'kind: Job\nmetadata: { annotations: { helm.sh/hook: pre-install } }\n',
      'crds/crd.yaml':
        'kind: One\n---\n# Source: other/templates/crds.yaml\nkind: Two\n',
    });
    work.write('out/other.yaml', 'kept');
    const config = { outPath: 'out', outLayout: 'helm', includeCRDs: true };
    await work.run({ ...config, useReleaseName: true });
    await runDirectly(
      work.path('.'),
      'helm',
      'template',
      'app',
      'charts/app',
      '--include-crds',
      '--output-dir=direct/app',
    );
    expect(readTree(work.path('out'))).toEqual({
      ...readTree(work.path('direct')),
      'other.yaml': 'kept',
    });
  });

  it("does not overwrite the chart's templates", async () => {
    await expect(
      work.run({ outPath: 'charts', outLayout: 'helm' }),
    ).rejects.toThrow("is inside the chart's 'templates' directory");
    expect(work.read('charts/app/templates/deployment.yaml')).toContain('{{');
  });

  it('applies setValues last, and skips missing values files', async () => {
    work.chart({
      'templates/deployment.yaml': 'values: {{ toJson .Values }}\n',
    });
    work.write('hosts.yaml', 'hosts: [{ name: a, port: 80 }]\n');
    const rendered = await work.render({
      valuesFiles: ['missing.yaml', 'hosts.yaml'],
      ignoreMissingValuesFiles: true,
      values: { replicas: 2 },
      setValues: [
        { key: 'replicas', value: '3' },
        { key: 'hosts[0].name', value: 'b,replicas=4' },
        { key: 'image.tag', value: '5', literal: true },
        { key: 'a\\.b', value: '{x,y}' },
        { key: 'c\\.d', value: '{x,\\y}=', literal: true },
      ],
    });
    expect(JSON.parse(rendered.split('values: ')[1])).toEqual({
      replicas: 3,
      hosts: [{ name: 'b,replicas=4', port: 80 }],
      image: { tag: '5' },
      'a.b': ['x', 'y'],
      'c.d': '{x,\\y}=',
    });
  });

  it('builds a file:// dependency without changing the chart', async () => {
    Object.entries(LIBRARY).forEach(entry => work.write(...entry));
    work.chart({ 'Chart.yaml': CHART, 'charts/lib-0.1.0.tgz': 'stale' });
    const rendered = await work.render({ buildDependencies: true });
    expect(rendered).toContain('long/ü.yaml\nkind: Library');
    expect(rendered).not.toContain('Ignored');
    expect(work.exists('charts/app/charts/lib-1.4.0.tgz')).toBe(false);
    expect(work.left()).toEqual([]);
  });
});

describe('helm-update-chart', () => {
  const work = createChartWorkspace(createHelmUpdateChartRunner, {
    path: 'charts/app',
  });

  it('writes a lock file that Helm accepts', async () => {
    Object.entries(LIBRARY).forEach(entry => work.write(...entry));
    work.chart({ 'Chart.yaml': CHART, 'charts/lib-0.1.0.tgz': 'stale' });
    const repository = 'file://../../lib';
    const charts = [{ name: 'lib', repository, version: '>=1.2.0 <2' }];
    expect((await work.run({ charts })).output).toEqual({
      changed: true,
      files: [
        'Chart.yaml',
        'Chart.lock',
        'charts/lib-0.1.0.tgz',
        'charts/lib-1.4.0.tgz',
      ].map(file => `charts/app/${file}`),
    });
    expect(work.read('charts/app/Chart.yaml')).toBe(
      CHART.replace('^1.0.0', '">=1.2.0 <2"'),
    );
    // A later promotion has a new checkout, with other modification times.
    Object.entries(LIBRARY).forEach(entry => work.write(...entry));
    expect((await work.run({ charts })).output).toEqual({
      changed: false,
      files: [],
    });
    const build = ['dependency', 'build', 'charts/app'];
    expect(await runDirectly(work.path('.'), 'helm', ...build)).toContain(
      'Saving 1 charts',
    );
  });
});
