import { until } from '@promotions/testkit/engine';
import { listen, RunningServer } from '@promotions/testkit/http';
import { SimulatedArgoCdApi } from '@promotions/testkit/kubernetes';
import { ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { ApiPortal } from '../__testUtils__/ApiPortal';
import { startWithModule } from '../__testUtils__/Backend';
import { limitResponse } from '../__testUtils__/limitResponse';

const TIMEOUT_MS = 1_200;
const images = ['example.com/shop:1'];

/** A simulated Argo CD behind a proxy with a response timeout. */
class Installation {
  readonly api = new SimulatedArgoCdApi();
  readonly open = new Set<ServerResponse>();
  hasTimeout = true;
  /** The number of Applications that a stream delivers before the timeout. */
  capacity = Infinity;
  isHanging = false;
  /** The proxy's statuses for the next reads of the Application `last`. */
  readFailures: number[] = [];
  url = '';

  async start() {
    const server = await listen(
      (req, res) => {
        this.open.add(res.on('close', () => this.open.delete(res)));
        if (this.hasTimeout) {
          limitResponse(res, TIMEOUT_MS);
        }
        if (req.url?.endsWith('/stream/applications')) {
          const write = res.write.bind(res);
          let sent = 0;
          res.write = (text: string) => sent++ >= this.capacity || write(text);
        }
        if (
          req.url?.includes('/applications/last') &&
          this.readFailures.length > 0
        ) {
          res.writeHead(this.readFailures.shift()!).end();
        } else if (!this.isHanging) {
          this.api.serve(req, res);
        }
      },
      { host: '127.0.0.1', port: 0 },
    );
    this.api.put({ name: 'shop', images });
    this.url = `http://127.0.0.1:${server.port}`;
    return server;
  }

  connect(timing = {}) {
    return new ApiPortal({ url: this.url, token: this.api.token }, timing);
  }

  get downloads() {
    return this.api.requests.filter(it => it.endsWith('/stream/applications'))
      .length;
  }
}

let argoCd: Installation;
let server: RunningServer;

beforeEach(async () => {
  argoCd = new Installation();
  server = await argoCd.start();
});
afterEach(async () => {
  await ApiPortal.stopAll();
  await server.close();
});

const untilReported = ({ monitor }: ApiPortal) =>
  until(() => monitor.countCutStreams() > 0);

it('logs the cuts once, and then misses no change and downloads nothing again', async () => {
  const portal = argoCd.connect();
  await portal.instance.list();
  await untilReported(portal);
  const { downloads } = argoCd;
  const seen: unknown[] = [];
  portal.instance.onChange((_, after) => seen.push(after?.labels.step));

  const steps = Array.from({ length: 100 }, (_, index) => `${index}`);
  for (const step of steps) {
    argoCd.api.update('shop', { labels: { step } });
    await sleep(30);
  }
  argoCd.api.delete('shop');

  await until(() => seen.length > steps.length);
  expect(seen).toEqual([...steps, undefined]);
  expect(argoCd.downloads).toBe(downloads);
  expect(portal.logger.warn.mock.calls).toEqual([
    [expect.stringMatching(/Argo CD main.*`\/api\/v1\/stream`.*`timeout: 0s`/)],
  ]);
});

it('loads more Applications than one stream can deliver', async () => {
  for (let index = 1; index < 50; index++) {
    argoCd.api.put({ name: `app-${index}`, images });
  }
  argoCd.capacity = 10;
  const { instance } = argoCd.connect();

  expect(await instance.list()).toHaveLength(50);
  await sleep(2 * TIMEOUT_MS);
  expect(instance.stream.isLive).toBe(true);
  expect(argoCd.downloads).toBe(2);
});

describe('an Application that is read individually', () => {
  beforeEach(() => {
    argoCd.api.put({ name: 'first', images });
    argoCd.api.put({ name: 'last', images });
    argoCd.capacity = 1;
  });

  it('is read again after a failure, without restarting the load', async () => {
    argoCd.readFailures = [502, 504];

    expect(await argoCd.connect().instance.list()).toHaveLength(3);
    expect(argoCd.readFailures).toEqual([]);
    expect(argoCd.downloads).toBe(2);
  });

  it.each([
    [[502, 502, 502, 503], /HTTP 503/],
    [[401], /rejected the token/],
  ])('fails the load after the statuses %j', async (statuses, message) => {
    argoCd.readFailures = [...statuses];

    await expect(argoCd.connect().instance.list()).rejects.toThrow(message);
    expect(argoCd.readFailures).toEqual([]);
  });
});

it('does not take a hanging server for a quiet one', async () => {
  const portal = argoCd.connect();
  await portal.probe('shop');
  await untilReported(portal);

  argoCd.isHanging = true;
  await portal.waitFor('shop', /unavailable \(HTTP 504\)/);
  expect(portal.instance.stream.isLive).toBe(false);
});

it('withdraws the report and returns to one stream without the timeout', async () => {
  const portal = argoCd.connect({ catchUpMs: 4_000 });
  await portal.instance.list();
  await untilReported(portal);

  argoCd.hasTimeout = false;
  await until(() => portal.monitor.countCutStreams() === 0);
  await until(() => argoCd.open.size === 1);
  expect(portal.instance.stream.isLive).toBe(true);
});

it('reports neither a restart nor an outage', async () => {
  argoCd.hasTimeout = false;
  const portal = argoCd.connect();
  await portal.probe('shop');
  argoCd.api.dropStreams();
  await until(() => argoCd.downloads === 2 && argoCd.open.size === 1);
  await server.close();
  await portal.waitFor('shop', /ECONNREFUSED/);
  await sleep(500);

  expect(portal.log).not.toContain('cut repeatedly');
});

it("names the instance and the setting in the backend's health", async () => {
  const instances = [
    { name: 'main', url: argoCd.url, token: argoCd.api.token },
  ];
  const backend = await startWithModule({
    document: JSON.stringify({
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: { name: 'podinfo' },
      spec: { stages: [{ name: 'dev', promotion: { strategy: 'external' } }] },
    }),
    promotions: {
      argocd: {
        instances,
        annotations: { instances: ['main'], projects: ['*'] },
      },
    },
  });
  try {
    const health = () => backend.client.getHealth();
    await until(async () => Boolean((await health()).cutStreams));
    const report = await health();
    expect(report).toMatchObject({ status: 'ok', cutStreams: 1 });
    // The route needs no token, so only the log names the instance.
    expect(JSON.stringify(report)).not.toMatch(/Argo CD|main/);
    expect(JSON.stringify(backend.log)).toMatch(
      /Argo CD main: .*`timeout: 0s`/,
    );
  } finally {
    await backend.stop();
  }
});
