import { UrlReaders } from '@backstage/backend-defaults/urlReader';
import { mockServices } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { createHash } from 'node:crypto';
import http from 'node:http';
import { AddressInfo } from 'node:net';
import { TestDatabases } from '@promotions/testkit/databases';
import { Store } from '../../database/Store';
import { createTemplates } from '../templates/createTemplates';
import { noEnvironments } from '../../outbound/environments/Environments';
import { PipelineCatalog, PipelineCatalogOptions } from '../PipelineCatalog';

/** Returns a valid pipeline document. */
export const validDocument = (name: string, stages = ['dev', 'prod']) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: ${name} }
spec:
  stages:
${stages
  .map(stage => `    - { name: ${stage}, targets: [{ name: ${stage} }] }`)
  .join('\n')}
`;

/** Serves files over HTTP with ETags, and records the responses. */
async function serve() {
  const files = new Map<string, string | Buffer>();
  const responses: Array<{ path: string; status: number }> = [];
  let hang = false;
  const server = http.createServer((req, res) => {
    const path = req.url ?? '';
    const text = files.get(path);
    if (hang) {
      return;
    }
    const etag = `"${createHash('sha1')
      .update(text ?? '')
      .digest('hex')}"`;
    const foundStatus = req.headers['if-none-match'] === etag ? 304 : 200;
    const status = text === undefined ? 404 : foundStatus;
    responses.push({ path, status });
    res.writeHead(status, { etag });
    res.end(status === 200 ? text : undefined);
  });
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  return {
    files,
    answers: responses,
    url: (path: string) => `http://localhost:${port}${path}`,
    host: `localhost:${port}`,
    hang: () => {
      hang = true;
    },
    close: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}

export function component(
  name: string,
  annotations: Record<string, string>,
  spec: Record<string, string> = {},
): Entity {
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: { name, namespace: 'default', annotations },
    spec: { type: 'service', owner: 'group:default/team', ...spec },
  };
}

const closing: Array<() => void> = [];

/** Stops all servers. */
export function closeAll() {
  closing.splice(0).forEach(close => close());
}

/** Sets up a mock catalog, a real HTTP file server and a real store. */
export async function setUp(databases: TestDatabases) {
  const web = await serve();
  closing.push(web.close);
  const { database, knex } = await databases.create();
  const store = await Store.create({ database });
  const config = new ConfigReader({
    backend: { reading: { allow: [{ host: web.host }] } },
  });
  const logger = mockServices.logger.mock();
  const entities: Entity[] = [];
  let failing = false;
  const catalog = new Proxy({} as CatalogService, {
    get: (_target, method: keyof CatalogService) => {
      if (failing) {
        return async () => {
          throw new Error('the catalog is down');
        };
      }
      const real = catalogServiceMock({ entities });
      return (real[method] as Function).bind(real);
    },
  });
  const saved: string[] = [];
  const common: Omit<PipelineCatalogOptions, 'identities'> = {
    catalog,
    auth: mockServices.auth(),
    reader: UrlReaders.default({ config, logger }),
    store,
    registry: {
      steps: new Map(),
      conditionSources: new Map(),
      freightSources: new Map(),
    },
    reachFor: () => ({
      repository: () => undefined,
      url: () => undefined,
      secret: () => undefined,
    }),
    resolveUrl: options =>
      ScmIntegrations.fromConfig(config).resolveUrl(options),
    logger,
    now: () => new Date(),
    maxBytes: 100_000,
    timeoutMs: 2_000,
    concurrency: 4,
    saved: async summary => {
      saved.push(summary.id);
    },
  };
  /** Creates the template services with empty caches, as after a restart. */
  const startTemplates = (
    more: Partial<Parameters<typeof createTemplates>[0]> = {},
  ) =>
    createTemplates({
      ...common,
      config,
      database: store.database,
      environments: noEnvironments,
      ...more,
    });
  const templates = startTemplates();
  /** Creates a catalog sync with empty caches, like another replica. */
  const startReplica = (more: Partial<PipelineCatalogOptions> = {}) =>
    new PipelineCatalog({
      ...common,
      templated: templates.pipelines,
      identities: templates.identities,
      ...more,
    });
  const pipelines = startReplica();
  const list = async () =>
    (await store.listPipelines({ limit: 100 })).items.filter(
      p => p.state !== 'Archived',
    );
  return {
    web,
    knex,
    store,
    entities,
    pipelines,
    templates,
    startTemplates,
    startReplica,
    saved,
    list,
    fail: (now: boolean) => {
      failing = now;
    },
  };
}
