import { nameVersions, readProgress, Rollout } from './rollout';

const SINCE = '2026-01-10T12:00:00Z';
const pausedBy = (reason: string) => ({
  pauseConditions: [{ reason, startTime: SINCE }],
});
const STEP_PAUSE = pausedBy('CanaryPauseStep');
const canary = (step: object, trafficRouting?: object) => ({
  strategy: { canary: { steps: [{ setWeight: 20 }, step], trafficRouting } },
});
const PAUSE = canary({ pause: {} });

it.each<[string, object, object, object | undefined]>([
  ['a finished Rollout', PAUSE, { stableRS: 'new' }, undefined],
  ['a first deployment', PAUSE, { stableRS: undefined }, undefined],
  [
    'a pause in seconds',
    canary({ pause: { duration: 90 } }),
    STEP_PAUSE,
    { state: 'timed', until: '2026-01-10T12:01:30.000Z' },
  ],
  ['a pause of a user', { ...PAUSE, paused: true }, {}, { state: 'paused' }],
  [
    'a spec that is not observed',
    PAUSE,
    { ...STEP_PAUSE, observedGeneration: '6' },
    { state: 'progressing' },
  ],
  [
    'a Deployment that is not observed',
    { ...PAUSE, workloadRef: {} },
    { ...STEP_PAUSE, workloadObservedGeneration: '2' },
    { state: 'progressing' },
  ],
  [
    'a full promotion',
    PAUSE,
    { abort: true, promoteFull: true },
    { state: 'progressing' },
  ],
  [
    'an experiment',
    canary({ experiment: {} }, {}),
    { canary: { weights: { canary: { weight: 20 }, stable: { weight: 70 } } } },
    { state: 'analyzing', weight: 20, stableWeight: 70 },
  ],
  [
    'the pods instead of the weight of a step, without a router',
    PAUSE,
    { ...STEP_PAUSE, replicas: 3, updatedReplicas: 1 },
    { pods: { newest: 1, older: 2 } },
  ],
  [
    'an inconclusive experiment',
    canary({ experiment: {} }),
    pausedBy('InconclusiveExperiment'),
    { state: 'inconclusive' },
  ],
  [
    "a router's weight",
    canary({ pause: {} }, { maxTrafficWeight: 1000 }),
    { canary: { weights: { canary: { weight: 5 } } } },
    { weight: 0.5 },
  ],
  [
    'a timed blue-green switch',
    { strategy: { blueGreen: { autoPromotionSeconds: 60 } } },
    pausedBy('BlueGreenPause'),
    { state: 'timed', weight: 0 },
  ],
  [
    'an analysis after the switch',
    { strategy: { blueGreen: {} } },
    {
      blueGreen: {
        activeSelector: 'new',
        postPromotionAnalysisRunStatus: { status: 'Running' },
      },
    },
    { state: 'analyzing', weight: 100 },
  ],
  [
    'a failed analysis after the switch',
    { strategy: { blueGreen: {} } },
    {
      abort: true,
      blueGreen: {
        activeSelector: 'old',
        postPromotionAnalysisRunStatus: { status: 'Failed' },
      },
    },
    { state: 'aborted', weight: 0, cannotRetry: true },
  ],
])('reads %s', (_, spec, status, expected) => {
  const rollout: Rollout = {
    metadata: {
      name: 'web',
      generation: 7,
      annotations: { 'rollout.argoproj.io/workload-generation': '3' },
    },
    spec,
    status: {
      observedGeneration: '7',
      currentStepIndex: 1,
      stableRS: 'old',
      currentPodHash: 'new',
      ...status,
    },
  };

  const progress = readProgress(rollout);

  expect({ progress }).toMatchObject({ progress: expected });
});

it.each([
  ['a/shop:2', 'a/shop:1', '2', '1'],
  ['a/shop:1@sha256:ab', 'a/shop:1', undefined, undefined],
  ['a/shop:1 envoy:4', 'a/shop:1 envoy:3', 'envoy:4', 'envoy:3'],
])('names %s after %s', (next, stable, version, stableVersion) => {
  expect(nameVersions(next.split(' '), stable.split(' '))).toEqual({
    version,
    stableVersion,
  });
});
