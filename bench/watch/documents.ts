import { AuthService } from '@backstage/backend-plugin-api';
import { UrlReaders } from '@backstage/backend-defaults/urlReader';
import { CatalogClient } from '@backstage/catalog-client';
import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { Knex } from 'knex';
import {
  builtInConditionSources,
  builtInSteps,
  createRegistry,
  PipelineCatalog,
  PipelineIdentities,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { openStore } from '@promotions/testkit/fixtures';
import { bareLoop, Cost, costOf, minPerOperation } from './cpu';
import { ETAG, nameOf, MockServices } from './pipelines';
import { quietLogger } from './quietLogger';

const ROUNDS = 4;

/** Measures rereading an unchanged document, against the request alone. */
export async function costOfDocuments(
  knex: Knex,
  mocks: MockServices,
  count: number,
): Promise<Cost> {
  const { host } = new URL(mocks.url);
  const config = new ConfigReader({
    backend: { reading: { allow: [{ host }] } },
  });
  const integrations = ScmIntegrations.fromConfig(config);
  const client = new CatalogClient({
    discoveryApi: { getBaseUrl: async () => `${mocks.url}/catalog` },
  });
  const catalog = {
    queryEntities: (request: Parameters<typeof client.queryEntities>[0]) =>
      client.queryEntities(request),
    getEntityByRef: (ref: string) => client.getEntityByRef(ref),
  } as unknown as CatalogService;
  const reader = UrlReaders.default({ config, logger: quietLogger });
  const registry = createRegistry();
  registry.addStepRunner(...builtInSteps);
  registry.addConditionSource(...builtInConditionSources);
  const store = await openStore(knex);
  const services = {
    catalog,
    auth: { getOwnServiceCredentials: async () => ({}) } as AuthService,
    now: () => new Date(),
    saved: async () => {},
  };
  const pipelines = new PipelineCatalog({
    ...services,
    identities: new PipelineIdentities({
      ...services,
      database: store.database,
    }),
    reader,
    store,
    registry,
    reachFor: () => ({
      repository: () => undefined,
      url: () => undefined,
      secret: () => undefined,
    }),
    resolveUrl: options => integrations.resolveUrl(options),
    logger: quietLogger,
    maxBytes: 1_000_000,
    timeoutMs: 10_000,
    concurrency: 8,
  });
  const urls = Array.from(
    { length: count },
    (_, n) => `${mocks.url}/${nameOf(n)}/promotions.yaml`,
  );
  /** A conditional request through Backstage's URL reader. */
  const isUnchanged = async (url: string) => {
    const result = await reader
      .readUrl(url, { etag: ETAG })
      .catch(error => error);
    if (result.name !== 'NotModifiedError') {
      throw new Error(`${url} has changed.`, { cause: result });
    }
  };
  // The first sync reads every document in full.
  await pipelines.syncAll();
  const broken = await knex('pipelines').whereNot({ state: 'Active' }).first();
  if (broken) {
    throw new Error(`Invalid document: ${broken.document_errors}`);
  }
  const costs: Cost[] = [];
  for (let n = 0; n < ROUNDS; n++) {
    const ours = await costOf(() => pipelines.syncAll());
    const peer = await costOf(() => bareLoop(urls, isUnchanged));
    costs.push({ ours, peer });
  }
  return minPerOperation(costs, count);
}
