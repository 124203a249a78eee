import { mockServices } from '@backstage/backend-test-utils';
import {
  diagnoseFailure,
  hostFailureOf,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { createMockSourceContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { TestResponse, TestServer } from '@promotions/testkit/net';
import { setTimeout as timersSleep } from 'node:timers/promises';
import { synced } from '../__testUtils__/controllers';
import { overKubernetes } from '../__testUtils__/overKubernetes';
import { argoCdCondition } from '../argocd/condition';
import { Clusters } from '../cluster';
import { Watches } from './Watches';

/** Captured, because fake timers replace the module's export. */
const sleep = timersSleep;
const config = { cluster: 'main', namespace: 'apps', name: 'shop' };
const failing = (status: number): TestResponse => ({
  status,
  body: JSON.stringify({ kind: 'Status', message: 'No.' }),
});

let server: TestServer;
let watches: Watches;
/** Returns the response of a broken cluster, or undefined to hang. */
let fault: (() => TestResponse | undefined) | undefined;

beforeEach(async () => {
  fault = undefined;
  server = await TestServer.start(({ path }) => {
    if (path.endsWith('/clusters')) {
      return { body: '{"items":[]}' };
    }
    const object = { metadata: config, status: synced('a') };
    const objectOrList = JSON.stringify({ ...object, items: [object] });
    const body = path.includes('watch=true') ? '' : objectOrList;
    return fault ? fault() : { body };
  });
  const { url } = server;
  const clusters = new Clusters({
    auth: mockServices.auth(),
    discovery: mockServices.discovery.mock({
      getBaseUrl: async () => url,
    }),
  });
  watches = new Watches(
    {
      connect: async () => clusters.configured(config),
      configured: (...args) => clusters.configured(...args),
    },
    mockServices.logger.mock(),
  );
});
afterEach(async () => {
  jest.useRealTimers();
  await watches.stop();
  await server.stop();
});

/** Returns the status, or the outage, or `error`. */
function probe(changed?: () => Promise<void>) {
  const source = argoCdCondition(overKubernetes(watches));
  const context = createMockSourceContext(source, { config });
  return source
    .probe({ ...context, watch: changed && { key: 'a', changed } })
    .then(
      ({ status }) => status,
      error =>
        diagnoseFailure(source, hostFailureOf(error), config)?.outage ??
        'error',
    );
}

it.each([
  [401, 'Cluster main'],
  [503, 'Cluster main'],
  [403, 'error'],
  [404, 'error'],
])('classifies HTTP %s as %s', async (status, expected) => {
  fault = () => failing(status);
  expect(await probe()).toBe(expected);
});

it('classifies a refused connection as an outage', async () => {
  await server.stop();
  expect(await probe()).toBe('Cluster main');
});

it('does not repeat forbidden lists, and reads the object once it may', async () => {
  const changed = async () => {};
  const lists = () =>
    server.recorded.filter(({ path }) => /\/applications(\?|$)/.test(path));
  fault = () => failing(403);
  expect(await probe(changed)).toBe('error');
  // Longer than the first delay after any other error.
  await sleep(1_000);
  fault = undefined;

  expect(await probe(changed)).toBe('True');
  // One for the cluster, and one for the namespace.
  expect(lists()).toHaveLength(2);
});

it.each([
  ['rejects the token', () => failing(401)],
  ['hangs', () => undefined],
])('stops serving cached health if an idle cluster %s', async (_, broken) => {
  const results: string[] = [];
  const changed = async () => {
    results.push(await probe(changed));
  };
  await changed();
  expect(results).toEqual(['True']);
  // Only the timeouts of requests use the global timers.
  jest.useFakeTimers({
    doNotFake: [
      'nextTick',
      'setImmediate',
      'performance',
      'Date',
      'queueMicrotask',
      'hrtime',
    ],
  });
  fault = broken;
  let waitedMs = 0;
  while (results.at(-1) === 'True' && waitedMs < 600_000) {
    await sleep(20);
    waitedMs += jest.getTimerCount() > 0 ? 2_000 : 0;
    jest.advanceTimersByTime(2_000);
  }
  expect(results.at(-1)).toBe('Cluster main');
  expect(waitedMs).toBeLessThan(180_000);
});
