import { createWorkDir } from '../__testUtils__/workDir';
import { yamlUpdateRunner } from './yamlUpdate';

const work = createWorkDir(yamlUpdateRunner);

const manifests = `# What runs
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { type: ClusterIP }
---   # the app
kind: Deployment
metadata: { name: shop }
spec:
  replicas: 1 # for now
...
---
kind: Deployment
metadata: { name: jobs }
spec:
  replicas: 2
---
`;

async function edit(config: object, text = manifests) {
  work.write('a.yaml', text);
  await work.run({ path: 'a.yaml', ...config });
  return work.read('a.yaml');
}

describe('yaml-update in a file with several documents', () => {
  it.each([
    ['by its place', { document: 1 }],
    [
      'by what it has',
      { document: { 'metadata.name': 'shop', kind: 'Deployment' } },
    ],
  ])('sets a value in the document that is named %s', async (_, choice) => {
    expect(await edit({ ...choice, set: { 'spec.replicas': 3 } })).toBe(
      manifests.replace('1 # for now', '3 # for now'),
    );
    expect(
      await edit({ ...choice, set: { 'spec.paused': true }, create: true }),
    ).toBe(manifests.replace('now\n', 'now\n  paused: true\n'));
  });

  it('finds the only document that has the key', async () => {
    expect(await edit({ set: { 'spec.type': 'NodePort' } })).toBe(
      manifests.replace('ClusterIP', 'NodePort'),
    );
  });

  it('takes the only one that has anything in it', async () => {
    const text = '---\n# values\n---\na: 1\n---\n';
    expect(await edit({ set: { b: 2 }, create: true }, text)).toBe(
      '---\n# values\n---\na: 1\nb: 2\n---\n',
    );
  });

  it.each([
    [
      { set: { 'spec.replicas': 3 } },
      "a.yaml: The file has 3 YAML documents, of which 2 have 'spec.replicas'. Say which one is meant with 'document', as in 'document: { kind: Deployment }'.",
    ],
    [
      { set: { 'spec.x': 3 }, create: true },
      "The file has 3 YAML documents, of which none has 'spec.x'.",
    ],
    [
      { document: { kind: 'Deployment' }, set: { 'spec.replicas': 3 } },
      "2 of the 4 YAML documents of the file have what 'document' asks for.",
    ],
    [
      { document: { kind: 'Job' }, set: { 'spec.replicas': 3 } },
      "None of the 4 YAML documents of the file has what 'document' asks for.",
    ],
    [
      { document: 4, set: { 'spec.replicas': 3 } },
      "The file has 4 YAML documents, of which the last is 'document: 3'.",
    ],
  ])('says which one %j means: %s', async (config, message) => {
    await expect(edit(config)).rejects.toThrow(message);
  });

  it.each([{ document: {} }, { document: -1 }, { document: 'x' }])(
    'does not take %j',
    config => {
      expect(work.accepts({ path: 'a', set: { a: 1 }, ...config })).toBe(false);
    },
  );
});
