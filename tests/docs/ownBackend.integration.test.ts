import {
  PromotionsClient,
  promotionCreatePermission,
  signalsChannel,
} from '@promotions/backstage-plugin-promotions-common';
import { pipelineComponent } from '@promotions/testkit/backend';
import { startPostgres } from '@promotions/testkit/databases';
import { freePorts, TestServer } from '@promotions/testkit/net';
import knex from 'knex';
import { once } from 'node:events';
import fs from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { until } from '../faults/lib/until';
import { blocksOf } from '../installation/manual';
import { BackendProcess } from './lib/BackendProcess';
import { ROOT } from './lib/pages';

/*
 * Follows the page with two real backends on PostgreSQL. It adds the demo's
 * sign-in and a plugin that relays events, and uses no ingress.
 */

jest.setTimeout(240_000);

const PAGE = 'docs/operations/own-backend.md';
const [mainCode, ownCode] = blocksOf(PAGE, 'Split the code', 'ts');
const [sharedYaml, ownYaml] = blocksOf(PAGE, 'Configure both backends', 'yaml');

/** Longer than the longest backoff of the event bus. */
const CATCH_UP_MS = 90_000;
const ENTITY = 'component:default/podinfo';
/** An owner of the component, a release manager, and a visitor. */
const USERS = ['ada', 'rita', 'guest'] as const;
type User = (typeof USERS)[number];

const DOCUMENT = `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  stages:
    - name: dev
      targets: [{ name: eu }]
      promotion:
        steps:
          - uses: publish-event
            with: { topic: releases, idKey: eventId, payload: { stage: dev } }
          - uses: notify
            with: { message: On its way, to: [owners] }
`;

const TEST_FEATURES = `
backend.add(require('${ROOT}/packages/backend/src/demoAuth').demoAuthModule);
backend.add(require('${__dirname}/lib/eventRelay').createEventRelay(['promotions', 'releases']));
backend.start();`;

/** Writes the page's files, and what a team's configuration already has. */
async function createBackends(name: string, documentHost: string) {
  const folder = path.join(ROOT, '.test-results/own-backend', name);
  fs.rmSync(folder, { recursive: true, force: true });
  fs.mkdirSync(folder, { recursive: true });
  const [mainPort, ownPort] = await freePorts(2);
  const write = (file: string, content: string | object) => {
    const text =
      typeof content === 'string' ? content : JSON.stringify(content);
    fs.writeFileSync(
      path.join(folder, file),
      text
        .replaceAll('//backstage:7007', `//127.0.0.1:${mainPort}`)
        .replaceAll('//promotions:7007', `//127.0.0.1:${ownPort}`),
    );
    return path.join(folder, file);
  };
  const component = pipelineComponent(
    'podinfo',
    `http://${documentHost}/promotions.yaml`,
    { type: 'service', lifecycle: 'production', owner: 'team-payments' },
  );
  const existing = write('existing.yaml', {
    app: { baseUrl: 'http://backstage:7007' },
    backend: {
      baseUrl: 'http://backstage:7007',
      database: {
        client: 'pg',
        connection: (await startPostgres()).address,
        prefix: `${name}_`,
      },
      reading: { allow: [{ host: documentHost }] },
    },
    auth: { providers: { demo: {} } },
    demo: {
      enabled: true,
      users: USERS.map(user => ({ ref: `user:default/${user}`, name: user })),
    },
    catalog: {
      rules: [{ allow: ['Component', 'Group', 'Location', 'User'] }],
      locations: [
        path.join(ROOT, 'demo/catalog/org.yaml'),
        write('catalog-info.yaml', component),
      ].map(target => ({ type: 'file', target })),
    },
    permission: {
      promotions: { releaseManagers: ['group:default/release-managers'] },
    },
    promotions: {
      workingDirectory: path.join(folder, 'work'),
      documents: { refreshInterval: { seconds: 2 } },
      grants: [{ name: 'events', topics: ['releases'] }],
      senders: [{ name: 'ci' }],
      events: { topics: [{ topic: 'deployments', sender: 'ci' }] },
    },
  });
  const shared = [existing, write('app-config.yaml', sharedYaml)];
  const create = (port: number, file: string, configFiles: string[]) =>
    new BackendProcess(`http://127.0.0.1:${port}`, file, [
      write(`${port}.yaml`, {
        backend: { listen: { host: '127.0.0.1', port } },
      }),
      ...configFiles,
    ]);
  return {
    folder,
    main: create(
      mainPort,
      write('main.ts', mainCode.replace('backend.start();', TEST_FEATURES)),
      shared,
    ),
    own: create(ownPort, write('own.ts', ownCode), [
      ...shared,
      write('app-config.promotions.yaml', ownYaml),
    ]),
  };
}

/** A new subscription misses earlier events, so wait until all are stored. */
async function waitForSubscriptions(name: string) {
  const { address } = await startPostgres();
  const database = knex({
    client: 'pg',
    connection: { ...address, database: `${name}_events` },
  });
  await until(
    'the subscriptions',
    async () => {
      const topics = await database('event_bus_subscriptions').pluck('topics');
      return ['signals', 'releases', 'deployments'].every(topic =>
        topics.flat().includes(topic),
      );
    },
    CATCH_UP_MS,
  ).finally(() => database.destroy());
}

/**
 * Simulates the moment in which a backend listens but has no plugins yet, until
 * a subscriber has met it. With `useEventBus: auto`, that one gives up the bus.
 */
async function respondLikeStartingBackend(url: string) {
  let hasSubscriber = false;
  const server = createServer((request, response) => {
    hasSubscriber ||= request.method === 'PUT';
    response.writeHead(404, { connection: 'close' }).end();
  }).listen(Number(new URL(url).port), '127.0.0.1');
  await until('a subscriber', () => hasSubscriber, CATCH_UP_MS).finally(() =>
    once(server.close(), 'close'),
  );
}

describe.each([
  ['main', 'own'],
  ['own', 'main'],
] as const)('with the %s backend started first', (first, second) => {
  let documents: TestServer;
  let backends: Awaited<ReturnType<typeof createBackends>>;
  let id: string;
  const tokens = new Map<User, string>();

  const as = (user: User) =>
    new PromotionsClient({
      discoveryApi: {
        getBaseUrl: async () => `${backends.own.url}/api/promotions`,
      },
      token: tokens.get(user),
    });

  async function callMain(user: User, route: string, body?: object) {
    const response = await fetch(`${backends.main.url}/api/${route}`, {
      headers: {
        authorization: `Bearer ${tokens.get(user)}`,
        'content-type': 'application/json',
      },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    });
    return response.json();
  }

  const createVersion = (version: string) =>
    as('rita').createFreight(id, {
      artifacts: [{ kind: 'generic', name: 'podinfo', version }],
    });

  async function signIn(user: User) {
    const response = await fetch(`${backends.main.url}/api/auth/demo/refresh`, {
      headers: { 'x-demo-user': `user:default/${user}` },
    });
    const { token, identity } = (await response.json()).backstageIdentity;
    tokens.set(user, token);
    // The catalog adds the user's groups a moment after the user.
    return identity.ownershipEntityRefs.length > 1;
  }

  /** Subscribes like a browser, and waits for the signal of a new version. */
  async function receiveSignal(version: string) {
    const url = `${backends.main.url.replace('http', 'ws')}/api/signals`;
    // The signals plugin never responds to its first connection.
    const socket = await until('a WebSocket', async () => {
      const attempt = new WebSocket(url, tokens.get('ada'));
      await once(attempt, 'open', { signal: AbortSignal.timeout(2_000) });
      return attempt;
    });
    const channel = signalsChannel(id);
    const received = once(socket, 'message', {
      signal: AbortSignal.timeout(CATCH_UP_MS),
    });
    socket.send(JSON.stringify({ action: 'subscribe', channel }));
    await createVersion(version);
    const [{ data }] = await received.finally(() => socket.close());
    return JSON.parse(data);
  }

  beforeAll(async () => {
    documents = await TestServer.start(() => ({ body: DOCUMENT }));
    backends = await createBackends(first, documents.host);
    await backends[first].start();
    await backends[second].start();
    for (const user of USERS) {
      await until(`${user} to sign in`, () => signIn(user));
    }
    id = await until(
      'the pipeline',
      async () => (await as('ada').listPipelines({})).items[0]?.id,
    );
    await waitForSubscriptions(first);
  });

  afterAll(async () => {
    for (const name of [first, second]) {
      await backends[name].kill();
      const file = path.join(backends.folder, `${name}.log`);
      fs.writeFileSync(file, backends[name].log);
    }
    await documents.stop();
  });

  it('sends live updates through the main backend', async () => {
    expect(await receiveSignal('0.1.0')).toEqual({
      channel: signalsChannel(id),
      message: { pipelineId: id },
    });
  });

  it("evaluates the policy's conditions for the main backend", async () => {
    const decide = async (user: User) => {
      const { items } = await callMain(user, 'permission/authorize', {
        items: [
          {
            id: '1',
            permission: promotionCreatePermission,
            resourceRef: `${id}/dev`,
          },
        ],
      });
      return items[0].result;
    };

    expect(await decide('ada')).toBe('ALLOW');
    expect(await decide('guest')).toBe('DENY');
  });

  it('lets only an owner promote, notifies, and passes events both ways', async () => {
    const { main } = backends;
    const request = {
      stage: 'dev',
      freight: (await createVersion('1.0.0')).id,
    };
    await expect(
      as('guest').createPromotion(id, request),
    ).rejects.toMatchObject({ statusCode: 403 });
    const { promotion } = await as('ada').createPromotion(id, request);

    await until('the notification', async () =>
      JSON.stringify(await callMain('ada', 'notifications')).includes(
        'On its way',
      ),
    );
    const { items } = await as('ada').listTimeline(id, {});
    const entry = items.find(({ kind }) => kind === 'step.published')!;
    await until('the events', () =>
      JSON.stringify(main.messages).includes('eventId'),
    );
    expect(main.messages).toContainEqual({
      topic: 'releases',
      eventPayload: { stage: 'dev', eventId: entry.id },
    });
    expect(main.messages).toContainEqual({
      topic: 'promotions',
      eventPayload: expect.objectContaining({ id: entry.id, pipelineId: id }),
    });

    main.send({
      topic: 'deployments',
      eventPayload: {
        id: 'deploy-1',
        at: new Date().toISOString(),
        entityRef: ENTITY,
        stage: 'dev',
        target: 'eu',
        revision: '1.0.0',
        phase: 'Succeeded',
      },
    });
    await until('the deployment', async () => {
      const { run } = await as('ada').getPromotion(promotion!.id);
      return run?.state === 'Succeeded';
    });
  });

  it('names the catalog while the main backend is down, and recovers', async () => {
    const { main, own } = backends;
    const waitForCatalog = (status: string) =>
      until(`the catalog to be ${status}`, async () => {
        const health = await as('ada').getHealth();
        return health.catalog?.status === status && health;
      });
    await waitForCatalog('ok');
    const logStart = own.log.length;
    await main.kill();

    expect(await waitForCatalog('unavailable')).toMatchObject({ status: 'ok' });
    for (const user of USERS) {
      await expect(as(user).getBoard(id)).rejects.toMatchObject({
        statusCode: 503,
        cause: { message: 'The catalog is unavailable. Try again shortly.' },
      });
    }

    await respondLikeStartingBackend(main.url);
    await main.start();
    await waitForCatalog('ok');
    expect(await receiveSignal('2.0.0')).toMatchObject({
      message: { pipelineId: id },
    });
    const log = own.log.slice(logStart);
    expect(log.match(/The catalog is [^"]*/g)).toEqual([
      expect.stringContaining(`unavailable at ${main.url}/api/catalog: `),
      expect.stringContaining('available again'),
    ]);
  });
});
