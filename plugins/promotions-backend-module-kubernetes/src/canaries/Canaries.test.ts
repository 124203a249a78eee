import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import { createMockOutbound } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { listen, RunningServer, sendJson } from '@promotions/testkit/http';
import { applicationState } from '../argocd/state';
import { ArgoCdInstance } from '../argocdApi/ArgoCdInstance';
import { readInstances } from '../argocdApi/settings';
import { Canaries } from './Canaries';

const PLACE = { cluster: 'main', namespace: 'argocd', name: 'shop' };
const ANNOTATIONS = {
  'promotions.entityRef': 'component:default/shop',
  'promotions.stage': 'prod',
};
const application = {
  metadata: { ...PLACE, annotations: ANNOTATIONS },
  status: {
    sync: { status: 'Synced' },
    health: { status: 'Suspended' },
    resources: [{ group: 'argoproj.io', kind: 'Rollout', name: 'web' }],
  },
};
const pausedAt = (currentStepIndex: number) => ({
  metadata: { name: 'web', generation: 1 },
  spec: { strategy: { canary: { steps: [{ pause: {} }, { pause: {} }] } } },
  status: {
    observedGeneration: '1',
    stableRS: 'a',
    currentPodHash: 'b',
    currentStepIndex,
    pauseConditions: [{ reason: 'CanaryPauseStep', startTime: 'earlier' }],
  },
});

let server: RunningServer;
let instance: ArgoCdInstance;
let canaries: Canaries;
/** Undefined during an outage. */
let rollout: object | undefined;
let actions: number;

beforeEach(async () => {
  rollout = pausedAt(0);
  actions = 0;
  server = await listen(
    ({ method, url = '' }, res) => {
      actions += Number(method === 'POST');
      const manifest = JSON.stringify(url.includes('=Rollout') ? rollout : {});
      const body = url.includes('/resource') ? { manifest } : application;
      sendJson(res, rollout ? 200 : 503, body);
    },
    { host: '127.0.0.1', port: 0 },
  );
  const url = `http://127.0.0.1:${server.port}`;
  const instances = [{ name: 'main', url, token: 'the-token' }];
  const config = new ConfigReader({ promotions: { argocd: { instances } } });
  instance = new ArgoCdInstance(
    readInstances(config)[0],
    mockServices.logger.mock(),
  );
  canaries = new Canaries([instance]);
});
afterEach(async () => {
  await instance.stop();
  await server.close();
});

async function read() {
  const { diagnosis } = await canaries.addTo(
    applicationState(application),
    PLACE,
  );
  return diagnosis!.canaries![0];
}

async function prepareContinue(changes: object = {}) {
  const canary = await read();
  return () =>
    canaries.runCanaryAction({
      canary,
      action: 'continue',
      pipeline: { id: 'p', name: 'shop', entityRef: 'component:default/shop' },
      stage: { name: 'prod' },
      outbound: createMockOutbound({ clusters: [PLACE] }),
      signal: AbortSignal.timeout(30_000),
      async beforeEffect() {},
      ...changes,
    });
}

it('runs an action only while the Rollout is where it was seen', async () => {
  const run = await prepareContinue();
  await run();
  rollout = pausedAt(1);

  await expect(run()).rejects.toThrow(/has changed.*step 2 of 2/);
  expect(actions).toBe(1);
});

it.each([
  ['a grant', { outbound: createMockOutbound({}) }, /main/],
  ['the annotations', { stage: { name: 'dev' } }, /promotions.stage: dev/],
])('needs %s', async (_, changes, message) => {
  const run = await prepareContinue(changes);

  await expect(run()).rejects.toThrow(message);
  expect(actions).toBe(0);
});

it('names the cause of a failed read, unless it has just read the Rollout', async () => {
  rollout = undefined;
  expect(await read()).toMatchObject({
    state: 'suspended',
    message: expect.stringContaining('HTTP 503'),
  });

  rollout = pausedAt(0);
  const seen = await read();
  rollout = undefined;

  expect(await read()).toEqual(seen);
});
