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
    ['by index', { document: 1 }],
    [
      'by its values',
      { document: { 'metadata.name': 'shop', kind: 'Deployment' } },
    ],
  ])('sets a value in the document that is selected %s', async (_, choice) => {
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

  it('uses the only non-empty document', async () => {
    const text = '---\n# values\n---\na: 1\n---\n';
    expect(await edit({ set: { b: 2 }, create: true }, text)).toBe(
      '---\n# values\n---\na: 1\nb: 2\n---\n',
    );
  });

  it.each([
    [
      { set: { 'spec.replicas': 3 } },
      "a.yaml: The file has 3 YAML documents, of which 2 have 'spec.replicas'. Select one with 'document', such as 'document: { kind: Deployment }'.",
    ],
    [
      { set: { 'spec.x': 3 }, create: true },
      "The file has 3 YAML documents, of which none has 'spec.x'.",
    ],
    [
      { document: { kind: 'Deployment' }, set: { 'spec.replicas': 3 } },
      "2 of the 4 YAML documents match 'document'.",
    ],
    [
      { document: { kind: 'Job' }, set: { 'spec.replicas': 3 } },
      "None of the 4 YAML documents matches 'document'.",
    ],
    [
      { document: 4, set: { 'spec.replicas': 3 } },
      "The file has only 4 YAML documents; the last is 'document: 3'.",
    ],
  ])('requires exactly one document for %j: %s', async (config, message) => {
    await expect(edit(config)).rejects.toThrow(message);
  });

  it.each([{ document: {} }, { document: -1 }, { document: 'x' }])(
    'rejects %j',
    config => {
      expect(work.accepts({ path: 'a', set: { a: 1 }, ...config })).toBe(false);
    },
  );
});
