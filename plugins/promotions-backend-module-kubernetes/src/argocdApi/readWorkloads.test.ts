import { readWorkloads } from './readWorkloads';
import { TreeNode } from './resourceTree';
import { PodOwner, ReplicaSetImages } from './templates';
import { ArgoCdClient } from './ArgoCdClient';

// The oracle reads Deployments and Rollouts from the real Argo CD. These are the other shapes.

const [OLD, NEW] = ['acme/shop:1', 'acme/shop:2'];
const template = (image: string) => ({ spec: { containers: [{ image }] } });

function pod(
  owner: string,
  image: string,
  reason = 'Running',
  { health = 'Healthy', hasFinished = false } = {},
): TreeNode {
  const [kind, name] = owner.split(' ');
  const info = [{ name: 'Status Reason', value: reason }];
  return {
    kind: 'Pod',
    parentRefs: [{ kind, name }],
    images: [image],
    health: { status: health },
    info: hasFinished ? info : [...info, { name: 'cpu', value: '0' }],
  };
}

async function read(
  [kind, health]: [string, string],
  spec: PodOwner['spec'],
  ...nodes: TreeNode[]
) {
  const ref = { kind, name: 'web' };
  const client = {
    listManaged: async () => [{ ...ref, live: { spec } }],
    getResourceTree: async () => [
      { ...ref, health: { status: health } },
      ...nodes,
    ],
    getResource: async () => ({ spec: { template: template(NEW) } }),
  } as unknown as ArgoCdClient;
  const [workload] = await readWorkloads(
    { client, replicaSets: new ReplicaSetImages(), application: ref },
    [{ ...ref, ref, syncedImages: [] }],
  );
  return workload;
}

const degraded = { health: 'Degraded' };
const SET = 'StatefulSet web';

it("groups a StatefulSet's pods by their own images", async () => {
  const { pods } = await read(
    ['StatefulSet', 'Progressing'],
    { replicas: 3, template: template(NEW) },
    pod(SET, OLD),
    pod(SET, OLD),
    pod(SET, NEW, 'Error', degraded),
  );
  expect(pods).toEqual([
    { images: [OLD], ready: 2, total: 2, isOld: true },
    { images: [NEW], ready: 0, total: 1, reason: 'Error' },
  ]);
});

it('does not take a pod for old whose tag a webhook has replaced with a digest', async () => {
  const { state } = await read(
    ['StatefulSet', 'Healthy'],
    { replicas: 1, template: template(NEW) },
    pod(SET, `acme/shop@sha256:${'a'.repeat(64)}`),
  );
  expect(state).toBe('rolledOut');
});

it('counts no terminating or finished pod', async () => {
  const { pods } = await read(
    ['StatefulSet', 'Progressing'],
    { replicas: 1, template: template(NEW) },
    pod(SET, OLD, 'Terminating'),
    pod(SET, OLD, 'OOMKilled', { ...degraded, hasFinished: true }),
    pod(SET, NEW, 'ContainerCreating', { health: 'Progressing' }),
  );
  expect(pods).toEqual([{ images: [NEW], ready: 0, total: 1 }]);
});

it.each([
  ['onDelete', { type: 'OnDelete' }],
  ['partition', { type: 'RollingUpdate', rollingUpdate: { partition: 1 } }],
])(
  'reports the pods that a healthy StatefulSet retains: %s',
  async (retainsPods, updateStrategy) => {
    const workload = await read(
      ['StatefulSet', 'Healthy'],
      { replicas: 2, template: template(NEW), updateStrategy },
      pod(SET, OLD),
      pod(SET, NEW),
    );
    expect(workload).toMatchObject({
      state: 'progressing',
      retainsPods,
      pods: [{ images: [OLD], isOld: true }, { images: [NEW] }],
    });
  },
);

it.each([
  [
    'has rejected',
    OLD,
    {
      state: 'progressing',
      retainsPods: 'flagger',
      pods: [{ images: [NEW], ready: 1, isOld: true }],
    },
  ],
  ['has promoted', NEW, { state: 'rolledOut' }],
])(
  "shows what Flagger's primary serves after it %s the original",
  async (_, image, expected) => {
    const primary = { kind: 'Deployment', name: 'web-primary' };
    const workload = await read(
      ['Deployment', 'Healthy'],
      { replicas: 0, template: template(image) },
      {
        ...primary,
        health: { status: 'Healthy' },
        parentRefs: [{ kind: 'Canary', name: 'web' }],
      },
      { kind: 'ReplicaSet', name: 'web-primary-1', parentRefs: [primary] },
      pod('ReplicaSet web-primary-1', NEW),
    );
    expect(workload).toMatchObject({
      name: 'web',
      images: [image],
      ...expected,
    });
  },
);

it('takes a DaemonSet without nodes for idle', async () => {
  const spec = { template: template(NEW) };
  expect((await read(['DaemonSet', 'Healthy'], spec)).state).toBe('idle');
});

it("takes the images of a Rollout without a template from its ReplicaSet, and not a pod's", async () => {
  const parentRefs = [{ kind: 'Rollout', name: 'web' }];
  expect(
    await read(
      ['Rollout', 'Healthy'],
      { replicas: 1 },
      { kind: 'ReplicaSet', name: 'web-1', parentRefs },
      pod('ReplicaSet web-1', 'mirror.example.com/shop:2'),
    ),
  ).toMatchObject({ images: [NEW], state: 'rolledOut' });
});
