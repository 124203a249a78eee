import { coreServices } from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import {
  discoveringDocument,
  pipelineComponent,
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { TestResponse, TestServer } from '@promotions/testkit/net';
import { Collector } from './lib/telemetry/__testUtils__/Collector';

/* Backstage's catalog client calls a simulated catalog over HTTP. */

jest.setTimeout(60_000);

const UNAVAILABLE = {
  statusCode: 503,
  cause: {
    name: 'ServiceUnavailableError',
    message: 'The catalog is unavailable. Try again shortly.',
  },
};

const collector = new Collector();
const logger = mockServices.logger.mock();
let server: TestServer;
let backend: RunningBackend;
/** Returns the response to a request that should fail. */
let fail: (path: string) => TestResponse | false = () => false;

function respond(path: string, body: string): TestResponse {
  if (path === '/promotions.yaml') {
    return { body: discoveringDocument('podinfo', {}) };
  }
  const entity = pipelineComponent('podinfo', `${server.url}/promotions.yaml`);
  const items = body.includes('probe') ? [null] : [entity];
  const result = path.includes('by-name') ? entity : { items, pageInfo: {} };
  return fail(path) || { body: JSON.stringify(result) };
}

beforeAll(async () => {
  collector.install();
  server = await TestServer.start(({ path, body }) => respond(path, body));
  const getBaseUrl = async (id: string) => `${server.url}/api/${id}`;
  backend = await startBackend({
    entities: false,
    config: { backend: { reading: { allow: [{ host: server.host }] } } },
    features: [
      provideService(coreServices.logger, logger),
      provideService(coreServices.discovery, {
        getBaseUrl,
        getExternalBaseUrl: getBaseUrl,
      }),
    ],
  });
  await backend.runTask('read-documents');
});

beforeEach(async () => {
  fail = () => false;
  await backend.runTask('check-catalog');
  [logger.info, logger.warn, logger.error].forEach(it => it.mockClear());
});

afterAll(async () => {
  await backend?.stop();
  await server?.stop();
  await collector.uninstall();
});

async function readGauge() {
  const points = await collector.collected();
  return points.get('promotions.catalog.unavailable')?.[0].value;
}

it('names the catalog in the health, a metric, the API and once in the log', async () => {
  const { id } = await backend.pipeline();
  fail = () => ({ status: 404 });

  await backend.runTask('read-documents');
  await backend.runTask('check-catalog');
  for (const request of [
    () => backend.client.getBoard(id),
    () => backend.client.listPipelines({}),
  ]) {
    await expect(request()).rejects.toMatchObject(UNAVAILABLE);
  }

  const response = await fetch(`${backend.url}/health`);
  expect(response.status).toBe(200);
  expect(await response.json()).toMatchObject({
    status: 'ok',
    catalog: { status: 'unavailable', since: expect.any(String) },
  });
  expect(await readGauge()).toBeGreaterThan(0);
  expect(logger.error).not.toHaveBeenCalled();
  expect(logger.warn.mock.calls.map(([message]) => message)).toEqual([
    expect.stringMatching(
      `unavailable at ${server.url}/api/catalog: .*404.*discovery.endpoints`,
    ),
  ]);

  fail = () => false;
  await backend.runTask('check-catalog');
  await backend.runTask('check-catalog');

  expect(await readGauge()).toBe(0);
  expect(logger.info.mock.calls.map(([message]) => message)).toEqual([
    expect.stringContaining('The catalog is available again'),
  ]);
});

it('notices rejected tokens on a replica that has no other work', async () => {
  fail = () => ({ status: 401 });

  await backend.runTask('check-catalog');

  expect(logger.warn.mock.calls[0][0]).toMatch(/401.*verify its token/);
});

it('reports no outage if only one kind of request fails', async () => {
  fail = path => path.includes('by-query') && { status: 500 };

  await backend.runTask('read-documents').catch(() => {});

  expect(await readGauge()).toBe(0);
});

it('does not take the 404 of a missing route for a removed entity', async () => {
  const { id } = await backend.pipeline();
  // The catalog disappears after the request has been authorized.
  fail = path => {
    if (path.includes('by-name')) {
      fail = () => ({ status: 404 });
      return { status: 404 };
    }
    return false;
  };

  await expect(backend.serviceClient.refreshPipeline(id)).rejects.toMatchObject(
    UNAVAILABLE,
  );

  fail = () => false;
  expect(await backend.pipeline()).toMatchObject({ id });
});
