import { until } from '@promotions/testkit/engine';
import { listen, RunningServer } from '@promotions/testkit/http';
import { SimulatedArgoCdApi } from '@promotions/testkit/kubernetes';
import { RequestListener } from 'node:http';
import { ApiPortal } from '../__testUtils__/ApiPortal';
import { argoCdUpdate } from '../argocd/steps';

// Argo CD is simulated, for the races and faults that a real one does not show on demand.

const images = ['example.com/shop:1'];
let api: SimulatedArgoCdApi;
let server: RunningServer;
let serve: RequestListener;

beforeEach(async () => {
  api = new SimulatedArgoCdApi({ keepAliveMs: 20 });
  api.put({ name: 'shop', images });
  serve = (req, res) => api.serve(req, res);
  server = await listen((req, res) => serve(req, res), {
    host: '127.0.0.1',
    port: 0,
  });
});
afterEach(async () => {
  await ApiPortal.stopAll();
  await server.close();
});

const connect = (timing = {}) =>
  new ApiPortal(
    { url: `http://127.0.0.1:${server.port}`, token: api.token },
    timing,
  );
const directReads = () =>
  api.requests.filter(it => it.includes('/applications/'));

it('reads no single Application while it loads, is idle or is down', async () => {
  api.put({ name: 'cart', images });
  const portal = connect();
  const probeAll = () =>
    Promise.allSettled(['shop', 'cart', 'typo'].map(it => portal.probe(it)));

  expect(await probeAll()).toMatchObject([
    {
      value: {
        status: 'True',
        url: expect.stringMatching(/\d\/applications\/argocd\/shop$/),
      },
    },
    { value: { workloads: [{ name: 'shop', images, state: 'rolledOut' }] } },
    { status: 'rejected' },
  ]);
  await probeAll();
  expect(api.requests).toHaveLength(3);

  portal.changed.mockClear();
  api.setOutage(true);
  await until(() => portal.changed.mock.calls.length > 0);
  await expect(portal.probe('shop')).rejects.toThrow(
    'is unavailable (HTTP 503)',
  );
  expect(directReads()).toEqual([]);
});

it('reads the pods again while they fail, although the Application does not change', async () => {
  const next = ['example.com/shop:2'];
  api.update('shop', {
    images: next,
    health: 'Progressing',
    crashesOver: images[0],
  });
  const portal = connect();
  const { message, workloads } = await portal.probe('shop');
  expect(message).toMatch(
    /^Deployment shop has 0 of 3 new pods ready \(CrashLoopBackOff\)\./,
  );
  expect(workloads?.[0].pods).toEqual([
    { images: next, ready: 0, total: 1, reason: 'CrashLoopBackOff' },
    { images, ready: 3, total: 3, isOld: true },
  ]);
  const countTrees = () =>
    directReads().filter(it => it.includes('resource-tree')).length;
  await portal.probe('shop');
  expect(countTrees()).toBe(1);

  portal.changed.mockClear();
  await until(() => portal.changed.mock.calls.length > 0);
  await portal.probe('shop');
  expect(countTrees()).toBe(2);
});

it('claims nothing about pods that it cannot read, and warns once', async () => {
  api.update('shop', { health: 'Progressing' });
  serve = (req, res) =>
    req.url?.includes('resource-tree')
      ? void res.writeHead(403).end()
      : api.serve(req, res);
  const portal = connect();
  await portal.probe('shop');
  const { reason, workloads } = await portal.probe('shop');
  expect(reason).toBe('Progressing');
  expect(workloads).toEqual([
    { owner: 'main/argocd/shop', kind: 'Deployment', name: 'shop', images },
  ]);
  expect(portal.logger.warn).toHaveBeenCalledTimes(1);
});

it('refreshes an undecided Application once, with a read-only account', async () => {
  api.release('shop', ['example.com/shop:2'], 'Degraded');
  const [
    {
      application: { status },
    },
  ] = api.snapshot();
  const time = '2026-01-10T12:00:00Z';
  status.reconciledAt = time;
  status.health.lastTransitionTime = time;
  status.operationState.finishedAt = time;
  const portal = connect();

  await portal.probe('shop');
  await portal.probe('shop');
  await until(() => directReads().length > 0);
  await portal.probe('shop', {}, { fresh: true });

  expect(
    directReads().filter(it => it.includes('refresh=normal')),
  ).toHaveLength(1);
});

it('keeps the changes that happen while the existing Applications arrive', async () => {
  api.put({ name: 'cart', images });
  api.put({ name: 'web', images });
  const portal = connect();
  serve = async (req, res) => {
    if (!req.url?.endsWith('/stream/applications')) {
      api.serve(req, res);
      return;
    }
    const stale = structuredClone(api.snapshot());
    await until(() => api.requests.some(it => it.includes('resourceVersion')));
    api.delete('cart');
    api.release('shop', ['example.com/shop:2']);
    await until(() => portal.instance.cache.list().length > 0);
    for (const { application } of stale) {
      res.write(
        `data: ${JSON.stringify({
          result: { type: 'ADDED', application },
        })}\n\n`,
      );
    }
  };

  expect(await portal.instance.list()).toMatchObject([
    { name: 'shop', images: ['example.com/shop:2'] },
    { name: 'web', images },
  ]);
});

it('catches up on an event that Argo CD has dropped', async () => {
  const { instance } = connect({ catchUpMs: 20 });
  await instance.list();
  const listener = jest.fn();
  instance.onChange(listener);

  const labels = { tier: 'web' };
  Object.assign(api.snapshot()[0].application.metadata, {
    labels,
    resourceVersion: '9',
  });

  await until(() => listener.mock.calls.length > 0);
  expect(listener.mock.calls).toMatchObject([[{ name: 'shop' }, { labels }]]);
});

it('closes the streams that it has replaced', async () => {
  let open = 0;
  serve = (req, res) => {
    open++;
    res.on('close', () => open--);
    api.serve(req, res);
  };
  const portal = connect({ catchUpMs: 100, overlapMs: 10 });
  await portal.instance.list();

  await until(() => api.requests.length >= 5 && open === 1);
  expect(portal.logger.warn).not.toHaveBeenCalled();
});

it('does not take a lost right for a deletion', async () => {
  const portal = connect({ catchUpMs: 20 });
  await portal.probe('shop');

  api.setReadableProjects([]);
  await portal.waitFor('shop', /may not read it/);
  await portal.waitFor('shop', /may not read it/);
  expect(directReads()).toHaveLength(1);

  api.setReadableProjects(['*']);
  await portal.waitFor('shop', /Healthy/);
});

it('names a proxy that withholds the stream', async () => {
  serve = (req, res) => req.url?.includes('/stream/') || api.serve(req, res);
  await expect(connect({ maxSilenceMs: 50 }).probe('shop')).rejects.toThrow(
    'no proxy buffers',
  );
});

it('checks the grant for a cached Application', async () => {
  api.put({ name: 'shop', namespace: 'other', images });
  const portal = connect();
  await portal.instance.list();
  await expect(portal.probe('shop', { namespace: 'other' })).rejects.toThrow(
    'No grant',
  );
});

it('rejects an Application from another namespace', async () => {
  serve = (req, res) =>
    api.serve(Object.assign(req, { url: req.url?.split('?')[0] }), res);
  await expect(
    connect().instance.client.get({ namespace: 'other', name: 'shop' }),
  ).rejects.toThrow('a different object');
});

it.each([
  ["set the instance's `token`", {}, undefined],
  [
    'argocd-update needs Kubernetes',
    { sources: [{ targetRevision: '2' }] },
    argoCdUpdate,
  ],
])('blocks a promotion before it starts: %s', async (text, config, create) => {
  const step = connect().step({ name: 'shop', ...config }, {}, create);
  const refusal = { terminal: true, message: expect.stringContaining(text) };
  await expect(step.preflight()).rejects.toMatchObject(refusal);
  await expect(step.run()).rejects.toMatchObject(refusal);
  expect(api.requests).toEqual([]);
});
