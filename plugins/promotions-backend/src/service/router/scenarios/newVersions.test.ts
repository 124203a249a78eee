import {
  createBackendModule,
  DatabaseService,
} from '@backstage/backend-plugin-api';
import { freightVersion } from '@promotions/backstage-plugin-promotions-common';
import {
  PromotionsExtensionPoint,
  promotionsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import {
  discoveringDocument,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { describeSqlite } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { z } from 'zod';

const shop = discoveringDocument('shop', { subscriptions: [{ latest: {} }] });

let latest: string;
let polls: number;
const running = new Set<RunningBackend>();

beforeEach(() => {
  latest = '1.0.0';
  polls = 0;
});

async function stopAll() {
  await Promise.all([...running].map(it => it.stop()));
  running.clear();
}

/** Starts a replica that polls only once by itself. */
async function start(database: DatabaseService, options: object = {}) {
  let extension: PromotionsExtensionPoint;
  const module = createBackendModule({
    pluginId: 'promotions',
    moduleId: 'latest',
    register: env =>
      env.registerInit({
        deps: { promotions: promotionsExtensionPoint },
        async init({ promotions }) {
          extension = promotions;
          promotions.addFreightSource({
            uses: 'latest',
            description: 'Finds the version that the test has set',
            schema: z.object({}),
            async discover() {
              polls++;
              const version = latest;
              return { artifacts: [{ kind: 'generic', name: 'app', version }] };
            },
          });
        },
      }),
  });
  const backend = await startBackend({
    features: [module],
    database,
    documents: { shop },
    config: { promotions: { discovery: { interval: '1h' }, ...options } },
  });
  running.add(backend);
  const { client } = backend;
  const hasVersion = async (version: string) =>
    (await client.listFreight('shop')).items
      .map(freightVersion)
      .includes(version);
  return {
    client,
    hasVersion,
    sendWebhook: () => extension.discoverNow!(() => true),
  };
}

describeSqlite('a new version', databases => {
  afterEach(stopAll);

  async function startWithVersion() {
    const { database } = await databases.create();
    const replica = await start(database);
    await until(() => replica.hasVersion('1.0.0'));
    return { database, ...replica };
  }

  it('is found by a refresh, which spares a host that was just polled', async () => {
    const { client, hasVersion } = await startWithVersion();
    latest = '1.1.0';

    await until(async () => {
      await client.refreshPipeline('shop');
      return hasVersion('1.1.0');
    });
    const before = polls;
    await client.refreshPipeline('shop');

    expect(polls).toBe(before);
  });

  it('is found by a webhook that arrives right after a start', async () => {
    const { database } = await startWithVersion();
    await stopAll();
    const { sendWebhook, hasVersion } = await start(database);
    latest = '1.1.0';

    await sendWebhook();

    expect(await until(() => hasVersion('1.1.0'))).toBe(true);
  });

  it('is promoted after a start with a new policy', async () => {
    const { database } = await startWithVersion();
    await stopAll();

    const { client } = await start(database, {
      policies: [{ name: 'all', stages: ['dev'], autoPromotion: true }],
    });

    const promotion = await until(
      async () => (await client.listPromotions('shop')).items[0],
    );
    expect(promotion.stage).toBe('dev');
  });
});
