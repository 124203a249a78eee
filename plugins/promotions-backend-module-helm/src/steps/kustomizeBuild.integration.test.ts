import { createChartWorkspace } from '../__testUtils__/chartWorkspace';
import { readTree, runDirectly } from '../__testUtils__/runProgram';
import { createKustomizeBuildRunner } from './kustomizeBuild';

const work = createChartWorkspace(createKustomizeBuildRunner, {
  path: './stages/prod/',
  outPath: 'out.yaml',
});

const DEPLOYMENT =
  'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: app';

const FILES = {
  'base/kustomization.yaml': 'resources: [deployment.yaml]',
  'base/deployment.yaml': `${DEPLOYMENT}
spec: { template: { spec: { containers: [{ name: app, image: app }] } } }`,
  'shared/role.yaml':
    'apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: { name: reader }',
  'shared/app.conf': 'debug',
  'part/kustomization.yaml': 'kind: Component\ncommonAnnotations: { part: a }',
  'stages/prod/patch.yaml': `${DEPLOYMENT}\nspec: { replicas: 3 }`,
  'stages/prod/app.env': 'A=1',
  'shared/ops.yaml': '- { op: add, path: /spec/minReadySeconds, value: 5 }',
  'shared/fields.yaml': 'namePrefix: [{ path: spec/name, kind: Deployment }]',
  'shared/copy.yaml': `source: { kind: Deployment }
targets: [{ select: { kind: ConfigMap }, fieldPaths: [data.A] }]`,
  'stages/prod/labels.yaml': `apiVersion: builtin
kind: LabelTransformer
metadata: { name: labels }
labels: { team: shop, managed: yes, debug: off }
fieldSpecs: [{ path: metadata/labels, create: true }]
---
apiVersion: builtin
kind: PatchTransformer
metadata: { name: patch }
path: patch.yaml`,
  'stages/prod/kustomization.yaml': `namespace: prod
resources: [../../base/, ../../shared/role.yaml]
components: [../../part]
transformers: [labels.yaml]
commonAnnotations: { date: 2026-01-02, time: 12:30, dot: . }
images: [{ name: app, newTag: e1234 }]
generatorOptions: { disableNameSuffixHash: yes }
configMapGenerator:
  - name: app
    envs: [app.env]
    files: [../../shared/app.conf, self=kustomization.yaml]
configurations: [../../shared/fields.yaml]
replacements: [{ path: ../../shared/copy.yaml }]
patches:
  - &patch { path: ../../shared/ops.yaml, target: { kind: Deployment } }
  - { <<: *patch, target: { kind: Deployment, name: app } }
patchesStrategicMerge:
  - |
    ${DEPLOYMENT.replaceAll('\n', '\n    ')}
    spec: { paused: true }
`,
};

beforeEach(() => Object.entries(FILES).forEach(entry => work.write(...entry)));

const kustomize = (...args: string[]) =>
  runDirectly(
    work.path('.'),
    'kustomize',
    'build',
    'stages/prod',
    ...args,
    '--load-restrictor=LoadRestrictionsNone',
  );

describe('kustomize-build', () => {
  it('writes what Kustomize prints', async () => {
    expect((await work.run()).output).toEqual({
      changed: true,
      files: ['out.yaml'],
    });
    expect(work.read('out.yaml')).toBe(await kustomize());
    expect(work.read('out.yaml')).toContain('image: app:e1234');
    expect(work.left()).toEqual([]);
  });

  it('writes the same files as kustomize build --output', async () => {
    await work.run({ outPath: 'out', outLayout: 'kustomize' });
    work.write('direct/keep', '');
    await kustomize('--output=direct');
    expect({ ...readTree(work.path('out')), keep: '' }).toEqual(
      readTree(work.path('direct')),
    );
  });

  it('writes a flat directory unless outPath is a YAML file', async () => {
    await work.run({ outPath: 'out' });
    expect(Object.keys(readTree(work.path('out'))).sort()).toEqual([
      'clusterrole-reader.yaml',
      'prod-configmap-app.yaml',
      'prod-deployment-app.yaml',
    ]);
  });

  it("reports Kustomize's error with the paths of the working directory", async () => {
    work.write('shared/role.yaml', 'kind: [');
    const { name, message } = await work.run().catch(error => error);
    expect(name).toBe('TerminalError');
    expect(message).toMatch(/^Kustomize could not build .*shared\/role.yaml/);
    expect(message).not.toMatch(/promotions/);
  });
});
