import { AuthService } from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  Comparer,
  createTemplates,
  DesiredStateObserver,
  DocumentValidator,
  Fleet,
  EnvironmentCache,
  Previewer,
  ReadinessChecker,
  readHealth,
  RestoreCatchUp,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { outboundTo, TestEngine } from '../engine';

/** The real services that the router needs beside the engine, without grants. */
export function createRouterServices(
  { store, access, registry }: TestEngine,
  options: {
    auth: AuthService;
    catalog: CatalogService;
    environments: EnvironmentCache;
  },
) {
  const { auth, catalog, environments } = options;
  const { now } = access;
  const config = new ConfigReader({});
  const logger = mockServices.logger.mock();
  const outboundFor = () => outboundTo();
  const reachFor = () => ({
    repository: () => undefined,
    url: () => undefined,
    secret: () => undefined,
  });
  const git = {
    outboundFor,
    histories: () => registry.commitHistories,
    timeoutMs: 10_000,
  };
  const previewer = new Previewer({
    outboundFor,
    logger,
    access,
    store,
    registry,
    secretsFor: async () => ({ values: new Map(), refusal: () => undefined }),
    now,
    workDirBase: join(tmpdir(), 'promotions-previews'),
    uiBaseUrl: 'http://localhost:3000',
  });
  return {
    catchUp: new RestoreCatchUp(
      access,
      new DesiredStateObserver({ ...git, access }),
    ),
    canaries: { access, outboundFor, async probeStage() {} },
    validator: new DocumentValidator({
      auth,
      catalog,
      store,
      registry,
      reachFor,
      environments: environments.current,
      maxBytes: 1024 * 1024,
    }),
    fleet: new Fleet(access, environments, logger),
    health: () => readHealth(store, now()),
    templates: createTemplates({
      auth,
      registry,
      environments: environments.current,
      now,
      catalog,
      config,
      database: store.database,
      logger,
      reachFor,
      saved: async () => {},
    }),
    changes: {
      access,
      comparer: new Comparer({ ...git, logger }),
      forgeOf: (repository: string) =>
        ScmIntegrations.fromConfig(config).byUrl(repository)?.type,
    },
    previewer,
    readiness: new ReadinessChecker({
      registry,
      outbounds: { outboundFor, reachFor },
      discovery: {
        ...git,
        access,
        logger,
        histories: [],
        source: uses => registry.freightSources.get(uses),
      },
      previewer,
      environments: environments.current,
      maxBytes: 1024 * 1024,
    }),
  };
}
