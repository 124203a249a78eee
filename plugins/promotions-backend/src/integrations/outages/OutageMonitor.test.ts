import { mockServices } from '@backstage/backend-test-utils';
import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import {
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import { createTestEngine, until } from '@promotions/testkit/engine';
import { goodDocument, pipeline, stage } from '@promotions/testkit/fixtures';
import { TestServer } from '@promotions/testkit/net';
import { ConfigReader } from '@backstage/config';
import { withConditions } from '../../planner/pass/state/conditions';
import { changePipeline } from '../../engine/changePipeline';
import { readConfig } from '../../service/config';
import { OutboxRecorder } from '../outbox/__testUtils__/OutboxRecorder';
import {
  createAudiences,
  createOutboxSender,
} from '../outbox/createOutboxSender';
import { OutageMonitor } from './OutageMonitor';

const ADMINS = 'group:default/admins';
const ACTION =
  'Check the connection and the credentials. Promotions keeps retrying.';
const origins = [
  {
    name: 'app',
    creation: 'Automatic' as const,
    subscriptions: [{ uses: 'image', config: {} }],
  },
];
const documentOf = (n: number, more = {}) =>
  goodDocument({
    entityRef: `component:default/app-${n}`,
    pipeline: pipeline({
      origins,
      stages: [stage('dev'), stage('prod')],
      ...more,
    }),
    entity: {
      kind: 'Component',
      metadata: { name: `app-${n}` },
      relations: [
        { type: 'ownedBy', targetRef: `group:default/team-${n % 2}` },
      ],
    },
  });

async function setUp(
  databases: TestDatabases,
  { pipelines = 1, override = [ADMINS], chat = [] as object[] } = {},
) {
  const database = await databases.create();
  const engine = await createTestEngine(database, { pipeline: null });
  const { store, access, knex } = engine;
  access.configured.contacts = { promote: [], override };
  const ids: string[] = [];
  for (let n = 0; n < pipelines; n++) {
    ids.push(
      (await store.savePipelineDocument(documentOf(n), access.now())).id,
    );
  }
  const send = jest.fn(async (_: NotificationSendOptions) => {});
  const delivery = {
    access,
    config: readConfig(new ConfigReader({ promotions: { chat } } as never)),
    appUrl: 'https://backstage.example.com',
    services: {
      discovery: mockServices.discovery.mock(),
      events: mockServices.events.mock(),
      logger: mockServices.logger.mock(),
      signals: { publish: async () => {} },
      notifications: { send },
    },
  };
  const other = await createTestEngine(
    databases.client === 'pg' ? await database.replica() : database,
    { pipeline: null },
  );
  const start = () =>
    [store, other.store].map(
      own =>
        new OutageMonitor({ ...access, store: own }, createAudiences(delivery)),
    );
  let monitors = start();
  const alerts = async (): Promise<NotificationSendOptions[]> =>
    (await knex('outbox').where({ kind: 'notification' }).orderBy('id'))
      .map(row => JSON.parse(row.entry))
      .filter(entry => entry.kind === 'system.unavailable')
      .map(entry => entry.data.notification);
  return {
    ...engine,
    ids,
    send,
    delivery,
    alerts,
    restart: () => {
      monitors = start();
    },
    /** Stores a probe of both stages of every pipeline. */
    probe: async (outage?: string) => {
      const at = access.now().toISOString();
      const found = ['dev', 'prod'].map(name => ({
        type: 'Healthy',
        stage: name,
        source: 'probe:argocd',
        observedAt: at,
        lastTransitionAt: at,
        status: outage ? 'Unknown' : 'True',
        ...(outage && { message: 'No response', diagnosis: { outage } }),
      }));
      for (const id of ids) {
        await changePipeline(access, id, snapshot => ({
          next: withConditions(snapshot, found),
          result: undefined,
        }));
      }
    },
    /** Stores a poll of the first pipeline's origin. */
    poll: async (outage?: string) => {
      const key = { pipelineId: ids[0], origin: 'app' };
      const [stored] = await store.readSubscriptions(ids[0]);
      const state = {
        ...stored,
        ...key,
        index: 0,
        artifacts: [],
        checkedAt: access.now().toISOString(),
        error: outage && 'HTTP 503.',
        outage,
      };
      await store.savePolls(key, [state], access.now());
    },
    /** Lets the time pass and polls. Then both replicas check at once. */
    async after(seconds: number, poll?: () => Promise<unknown>) {
      engine.advanceSeconds(seconds);
      await poll?.();
      await Promise.all(monitors.map(monitor => monitor.check()));
      return (await alerts()).length;
    },
  };
}

describeEachDatabase('OutageMonitor', databases => {
  it('notifies the end of an outage once, although two replicas see it', async () => {
    const world = await setUp(databases);
    const { after, probe } = world;
    await after(0, () => probe('Cluster main'));
    await after(300, () => probe('Cluster main'));
    await after(1, probe);
    const [alarm, ...rest] = await OutboxRecorder.drain(world);
    expect(rest).toMatchObject([
      {
        entityRef: [ADMINS],
        scope: alarm.scope,
        title: '[Resolved] Cluster main no longer affects any pipeline.',
      },
    ]);
  });

  it('notifies the administrators once per outage', async () => {
    const { after, probe, alerts, restart } = await setUp(databases, {
      pipelines: 12,
    });
    const down = () => probe('Cluster main');
    expect([await after(0, down), await after(299, down)]).toEqual([0, 0]);
    expect([await after(1, down), await after(600, down)]).toEqual([1, 1]);
    expect(await alerts()).toEqual([
      {
        recipients: { type: 'entity', entityRef: [ADMINS] },
        payload: {
          title: 'Cluster main cannot be read.',
          description: `No response. This affects 24 stages of 12 components. ${ACTION}`,
          link: '/promotions',
          severity: 'high',
          topic: 'stage-unhealthy',
          scope: 'stage-unhealthy:outage:Cluster main',
        },
      },
    ]);
    restart();
    expect([await after(600, down), await after(1, probe)]).toEqual([1, 1]);
    expect([await after(1, down), await after(300, down)]).toEqual([1, 2]);
  });

  it('notifies of a later outage although one origin has never recovered', async () => {
    const { poll, probe, after } = await setUp(databases);
    const host = 'Git host example.com';
    await after(0, () => poll(host));
    expect(await after(300, () => poll(host))).toBe(1);
    expect(await after(2 * 86_400, () => poll(host))).toBe(1);
    await after(0, () => probe(host));
    expect(await after(300, () => probe(host))).toBe(2);
    expect(await after(300, () => probe(host))).toBe(2);
  });

  it('notifies each owning group once if there are no contacts', async () => {
    const { after, probe, alerts } = await setUp(databases, {
      pipelines: 3,
      override: [],
    });
    await after(0, () => probe('Cluster main'));
    await after(300, () => probe('Cluster main'));
    expect(await alerts()).toMatchObject([
      {
        recipients: {
          entityRef: ['group:default/team-0', 'group:default/team-1'],
        },
      },
    ]);
  });

  it('notifies nobody if it ended in time, even if the next poll is late', async () => {
    const { after, poll } = await setUp(databases);
    await after(0, () => poll('Registry ghcr.io'));
    await after(240, () => poll('Registry ghcr.io'));
    expect([await after(90), await after(30, poll)]).toEqual([0, 0]);
  });

  it('does not count the time in which Backstage was down', async () => {
    const { after, poll, restart, advanceSeconds } = await setUp(databases);
    const down = () => poll('Registry ghcr.io');
    await after(0, down);
    advanceSeconds(3600);
    restart();
    expect([await after(299, down), await after(1, down)]).toEqual([0, 1]);
  });

  it('counts a desired state and an origin on one host as one outage', async () => {
    const { after, poll, alerts, access, ids } = await setUp(databases, {
      pipelines: 2,
    });
    const system = 'Git host git.example.com';
    const state = {
      stage: 'dev',
      repository: 'https://git.example.com/deploy',
      branch: 'main',
      fields: [],
      freight: [],
      error: 'HTTP 502.',
      outage: { system, since: access.now().toISOString() },
    };
    await changePipeline(access, ids[1], snapshot => ({
      next: { ...snapshot, desiredStates: [state] },
      result: undefined,
    }));
    await after(0, () => poll(system));
    await after(300);
    expect(await alerts()).toMatchObject([
      {
        payload: {
          description: `HTTP 502. This affects 2 components. ${ACTION}`,
        },
      },
    ]);
  });

  it('ignores archived pipelines, and removed stages and origins', async () => {
    const { store, access, probe, poll } = await setUp(databases, {
      pipelines: 2,
    });
    await probe('Cluster main');
    await poll('Registry ghcr.io');
    expect(await store.listOutageFacts()).toHaveLength(5);
    await store.archivePipelines('component:default/app-1', [], access.now());
    const edited = documentOf(0, {
      origins: [{ ...origins[0], subscriptions: [] }],
      stages: [stage('test')],
    });
    await store.savePipelineDocument(edited, access.now());
    expect(await store.listOutageFacts()).toEqual([]);
  });

  it('retries the delivery, and posts once to each chat that is affected', async () => {
    const server = await TestServer.start(() => ({}));
    const chat = ['app-1', 'other'].map(name => ({
      name,
      url: `${server.url}/${name}`,
      entities: { 'metadata.name': name },
      kinds: ['stage-unhealthy'],
    }));
    const world = await setUp(databases, { pipelines: 2, chat });
    const { after, probe, send, alerts } = world;
    await after(0, () => probe('Cluster main'));
    await after(300, () => probe('Cluster main'));
    const [expected] = await alerts();
    send.mockRejectedValueOnce(new Error('503'));
    const sender = createOutboxSender(world.delivery);
    sender.start();
    try {
      await until(async () => {
        world.advanceSeconds(0.1);
        sender.wake();
        return (await alerts()).length === 0;
      });
    } finally {
      await sender.stop();
      await server.stop();
    }
    expect(send.mock.calls).toEqual([[expected], [expected]]);
    expect(server.recorded).toMatchObject([
      { path: '/app-1', body: expect.stringContaining('Cluster main cannot') },
    ]);
  });
});
