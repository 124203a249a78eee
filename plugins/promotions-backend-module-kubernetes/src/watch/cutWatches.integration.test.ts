import { mockServices } from '@backstage/backend-test-utils';
import { until } from '@promotions/testkit/engine';
import { listen, sendJson } from '@promotions/testkit/http';
import { ServerResponse } from 'node:http';
import { limitResponse } from '../__testUtils__/limitResponse';
import { WATCHED_APPLICATIONS } from '../argocd/state';
import { Clusters } from '../cluster';
import { CutMonitor } from './CutMonitor';
import { Watches } from './Watches';

const TIMEOUT_MS = 1_200;

/** Starts a cluster whose watches get the given response, and watches two namespaces. */
async function start(respond: (res: ServerResponse, version: number) => void) {
  const lists: string[] = [];
  const versions: number[] = [];
  const server = await listen(
    ({ url = '' }, res) => {
      const { pathname, searchParams: query } = new URL(url, 'http://cluster');
      if (query.has('watch')) {
        versions.push(Number(query.get('resourceVersion')));
        respond(res, versions.at(-1)!);
        return;
      }
      if (pathname.endsWith('/applications') && !query.has('fieldSelector')) {
        lists.push(url);
      }
      sendJson(res, 200, { metadata: { resourceVersion: '1' }, items: [] });
    },
    { host: '127.0.0.1', port: 0 },
  );
  const clusters = new Clusters({
    auth: mockServices.auth(),
    discovery: mockServices.discovery.mock({
      getBaseUrl: async () => `http://127.0.0.1:${server.port}`,
    }),
  });
  const logger = mockServices.logger.mock();
  const monitor = new CutMonitor(logger);
  const watches = new Watches(clusters, logger, { monitor });
  for (const namespace of ['a', 'b']) {
    await watches.open(WATCHED_APPLICATIONS, { cluster: 'main', namespace });
  }
  const stop = () => watches.stop().then(() => server.close());
  return { lists, versions, logger, monitor, stop };
}

function sendBookmark(res: ServerResponse, version: number) {
  const object = { metadata: { resourceVersion: `${version + 1}` } };
  res.write(`${JSON.stringify({ type: 'BOOKMARK', object })}\n`);
}

it.concurrent.each<[string, number, Parameters<typeof start>[0]]>([
  ['504', 1, res => limitResponse(res, TIMEOUT_MS)],
  [
    'a reset',
    4,
    (res, version) => {
      sendBookmark(res, version);
      limitResponse(res, TIMEOUT_MS);
    },
  ],
  [
    'an early end',
    4,
    (res, version) => {
      sendBookmark(res, version);
      res.end();
    },
  ],
])(
  'resumes after %s without a list, and reports the cluster once',
  async (_, version, respond) => {
    const { lists, versions, logger, monitor, stop } = await start(respond);
    await until(() => versions.length >= 8).finally(stop);

    expect(lists).toHaveLength(2);
    expect(Math.max(...versions)).toBeGreaterThanOrEqual(version);
    expect(logger.warn.mock.calls).toEqual([
      [expect.stringMatching(/^Cluster main: .*`timeout: 0s`/)],
    ]);
    await until(() => monitor.countCutStreams() === 0);
  },
);

it.concurrent('does not rely on watches that break at once', async () => {
  const { lists, monitor, stop } = await start(res => res.destroy());
  await until(() => monitor.countCutStreams() > 0).finally(stop);

  expect(lists.length).toBeGreaterThan(2);
});
