import { WorkloadKind } from './kinds';
import { WorkloadObject as Workload } from './progress';
import { judgeWorkload, rolloutOf } from './rollout';
import { toWorkloadState } from './state';

type Spec = Workload['spec'];

const partition = (at: number): Spec => ({
  updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: at } },
});
const image = (tag: string): Spec => ({
  template: { spec: { containers: [{ image: `shop:${tag}` }] } },
});
const progressing = (reason: string) => ({
  conditions: [{ type: 'Progressing', status: 'True', reason }],
});
const belowMinimumFor = (minutes: number) => ({
  availableReplicas: 1,
  conditions: [
    {
      type: 'Available',
      status: 'False',
      lastTransitionTime: new Date(Date.now() - minutes * 60_000).toISOString(),
    },
  ],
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
const surged = { replicas: 4, updatedReplicas: 1 };
const rolling = { ...surged, ...progressing('ReplicaSetUpdated') };
const stuck = { ...surged, ...progressing('ProgressDeadlineExceeded') };
const replicaFailure = (reason: string) => ({
  ...surged,
  conditions: [{ type: 'ReplicaFailure', status: 'True', reason }],
});
const none = { availableReplicas: undefined, readyReplicas: undefined };

const cases: Record<
  Exclude<WorkloadKind, 'Rollout' | 'CronJob'>,
  Array<[string, string, Workload['status'], Spec?]>
> = {
  Deployment: [
    ['is rolled out', 'True', {}],
    [
      'is scaled to zero',
      'True',
      { ...none, replicas: 0, updatedReplicas: 0 },
      { replicas: 0 },
    ],
    ['has just changed', 'Unknown.*latest change', { observedGeneration: 1 }],
    ['rolls out', 'Unknown.*1 of 3.*updated', rolling],
    ['stops its old pods', 'Unknown.*old pods', { replicas: 4 }],
    ['is paused', 'Unknown Paused', surged, { paused: true }],
    ['restarts a pod', 'Unknown.*2 of 3', { availableReplicas: 2 }],
    ['scales up', 'Unknown.*1 of 3', belowMinimumFor(1)],
    ['stays below its minimum', 'False Unavailable', belowMinimumFor(11)],
    ['has lost all pods', 'False Unavailable.*0 of 3', none],
    ['loses its old pods in a rollout', 'False', { ...rolling, ...none }],
    [
      'recreates its pods',
      'Unknown',
      { ...rolling, ...none },
      { strategy: { type: 'Recreate' } },
    ],
    [
      'starts for the first time',
      'Unknown',
      { ...none, ...progressing('NewReplicaSetCreated') },
    ],
    ['is stuck at the desired version', 'False.*deadline', stuck, image('2')],
    ['is stuck at another version', 'Unknown.*deadline', stuck, image('3')],
    [
      'may not create pods',
      'Unknown.*cannot create pods .FailedCreate',
      replicaFailure('FailedCreate'),
    ],
    [
      'may not delete pods',
      'Unknown.*updated$',
      replicaFailure('FailedDelete'),
    ],
    ['is stuck without pods', 'False Unavailable', { ...stuck, ...none }],
  ],
  StatefulSet: [
    ['restarts a pod', 'Unknown.*2 of 3', { readyReplicas: 2 }, partition(0)],
    ['rolls out', 'Unknown.*1 of 2', { updatedReplicas: 1 }, partition(1)],
    ['has updated its partition', 'True', { updatedReplicas: 1 }, partition(2)],
    ['has old pods', 'Unknown.*old pods', { updateRevision: 'b' }],
    [
      'replaces its only pod',
      'Unknown',
      { ...none, updateRevision: 'b' },
      { replicas: 1 },
    ],
    ['has lost all pods', 'False Unavailable', none],
    [
      'updates on delete',
      'Unknown NoRollout',
      {},
      { updateStrategy: { type: 'OnDelete' } },
    ],
  ],
  DaemonSet: [
    ['is rolled out', 'True', {}],
    ['rolls out', 'Unknown.*updated', { updatedNumberScheduled: 2 }],
    ['starts on a new node', 'Unknown.*available', { numberAvailable: 2 }],
    ['has lost all pods', 'False Unavailable', { numberAvailable: 0 }],
  ],
};

describe.each(['Deployment', 'StatefulSet', 'DaemonSet'] as const)(
  'a %s',
  kind => {
    it.each(
      cases[kind].map(([name, expected, status, spec]) => ({
        name,
        expected,
        status,
        spec,
      })),
    )('that $name is $expected', ({ expected, status, spec }) => {
      const result = rolloutOf(
        toWorkloadState(kind, {
          metadata: { name: 'a', generation: 2 },
          spec: { replicas: 3, ...spec },
          status: { ...done, ...status },
        } as Workload),
        reference => reference === 'shop:2',
      );
      expect(`${result.status} ${result.reason} ${result.description}`).toMatch(
        new RegExp(`^${expected}`),
      );
    });
  },
);

it.each([
  ['Unknown', { canary: {} }],
  ['True', { canary: { trafficRouting: { nginx: {} } } }],
  ['True', { blueGreen: {} }],
])(
  'is %s for an undone Rollout with %j and a leftover pod',
  (expected, strategy) => {
    const status = {
      ...done,
      observedGeneration: '2',
      replicas: 4,
      stableRS: 'a',
      currentPodHash: 'a',
    };
    const state = toWorkloadState('Rollout', {
      metadata: { name: 'a', generation: 2 },
      spec: { replicas: 3, strategy },
      status,
    } as unknown as Workload);

    expect(judgeWorkload(state).status).toBe(expected);
  },
);
