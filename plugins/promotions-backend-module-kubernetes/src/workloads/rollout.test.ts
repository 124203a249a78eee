import { rolloutOf, Workload } from './rollout';

const partition = (at: number) => ({
  type: 'RollingUpdate',
  rollingUpdate: { partition: at },
});
const done = {
  observedGeneration: 2,
  replicas: 3,
  updatedReplicas: 3,
  readyReplicas: 3,
  availableReplicas: 3,
  desiredNumberScheduled: 3,
  updatedNumberScheduled: 3,
  numberAvailable: 3,
};
const stuck = {
  type: 'Progressing',
  status: 'False',
  reason: 'ProgressDeadlineExceeded',
};

it.each<
  [
    Parameters<typeof rolloutOf>[0],
    Workload['status'],
    Workload['spec']['updateStrategy'],
    string,
  ]
>([
  ['Deployment', {}, undefined, 'True'],
  ['Deployment', { observedGeneration: 1 }, undefined, 'False.*last change'],
  ['Deployment', { updatedReplicas: 1 }, undefined, 'False.*1 of 3.*updated'],
  ['Deployment', { replicas: 4 }, undefined, 'False.*old pods'],
  ['Deployment', { availableReplicas: undefined }, undefined, 'False.*0 of 3'],
  ['Deployment', { conditions: [stuck] }, undefined, 'False.*deadline'],
  ['StatefulSet', { readyReplicas: 2 }, partition(0), 'False.*2 of 3.*ready'],
  ['StatefulSet', { updatedReplicas: 1 }, partition(1), 'False.*1 of 2'],
  ['StatefulSet', { updatedReplicas: 1 }, partition(2), 'True'],
  ['StatefulSet', { updateRevision: 'b' }, undefined, 'False.*old pods'],
  ['StatefulSet', {}, { type: 'OnDelete' }, 'Unknown.*OnDelete'],
  ['DaemonSet', {}, undefined, 'True'],
  ['DaemonSet', { updatedNumberScheduled: 2 }, undefined, 'False.*updated'],
  ['DaemonSet', { numberAvailable: 2 }, undefined, 'False.*available'],
])(
  'a %s with %j and the strategy %j is %s',
  (kind, differs, updateStrategy, told) => {
    const { status, says } = rolloutOf(kind, {
      metadata: { name: 'a', generation: 2 },
      spec: { replicas: 3, updateStrategy },
      status: { ...done, ...differs },
    });
    expect(`${status} ${says}`).toMatch(new RegExp(`^${told}`));
  },
);
