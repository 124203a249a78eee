import {
  BackendFeature,
  coreServices,
  createServiceFactory,
  DatabaseService,
  ServiceRef,
} from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  startTestBackend,
} from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { ConfigReader } from '@backstage/config';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { JsonObject } from '@backstage/types';
import promotionsPlugin from '@promotions/backstage-plugin-promotions-backend';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { setTemporaryDirectory } from '@promotions/backstage-plugin-promotions-node/internal';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { administratorHttpAuth } from './administratorToken';
import { documentReader, documentUrlOf } from './documentReader';
import { createMemoryDatabases } from './memoryDatabases';
import { RecordingLogger } from './RecordingLogger';

const PIPELINE_REF = 'promotions/pipeline-ref';

export interface BackendOptions {
  /** Modules, other plugins and services. A service replaces the default one. */
  features?: BackendFeature[];
  /** Root configuration. It is merged over the defaults. Without `permission`, a policy allows everything. */
  config?: object;
  /** Entities of the mock catalog. `false` if `features` has the real catalog. */
  entities?: Entity[] | false;
  /** Pipeline documents by component name. Each gets a component, and no other URL can be read. */
  documents?: Record<string, string>;
  /** Defaults to `backend.database` of `config`, or else a new SQLite database in memory. */
  database?: DatabaseService;
}

export type RunningBackend = Awaited<ReturnType<typeof startBackend>>;

/** A component, owned by `group:default/team`, whose pipeline document is at the URL. */
export function pipelineComponent(
  name: string,
  documentUrl: string,
  spec: Entity['spec'] = { owner: 'group:default/team' },
): Entity {
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      name,
      namespace: 'default',
      annotations: { [PIPELINE_REF]: `url:${documentUrl}` },
    },
    spec,
  };
}

/** A factory that gives every plugin the same instance of a service. */
export function provideService<T>(
  service: ServiceRef<T, 'plugin', 'singleton'>,
  instance: T,
) {
  return createServiceFactory({ service, deps: {}, factory: () => instance });
}

/**
 * Starts the real plugin and reads the pipeline documents of the entities.
 * Scheduled tasks run only when the test triggers them.
 */
export async function startBackend(options: BackendOptions = {}) {
  const { features = [], config = {}, documents, database } = options;
  const workingDirectory = await mkdtemp(join(tmpdir(), 'promotions-'));
  const inMemory = createMemoryDatabases();
  const cleanUp = async () => {
    // Later test files share the loaded modules.
    setTemporaryDirectory(undefined);
    await inMemory.close();
    // A cancelled git read can still be writing to its cache.
    await rm(workingDirectory, { recursive: true, force: true, maxRetries: 5 });
  };
  const entities = [
    ...Object.keys(documents ?? {}).map(name =>
      pipelineComponent(name, documentUrlOf(name)),
    ),
    ...(options.entities || []),
  ];
  const hosts = documentHosts(entities);
  const allowsAll = !('permission' in config);
  const defaults = {
    app: { baseUrl: 'http://localhost:3000' },
    backend: {
      baseUrl: 'http://localhost:7007',
      reading: { allow: hosts.map(host => ({ host })) },
    },
    ...(allowsAll && { permission: { enabled: true } }),
    promotions: { workingDirectory },
  };
  const merged = ConfigReader.fromConfigs([
    { context: 'defaults', data: defaults },
    { context: 'test', data: config as JsonObject },
  ]);
  const scheduler = mockServices.scheduler();
  const logger = new RecordingLogger();
  const services = [
    createServiceFactory({
      service: coreServices.rootLogger,
      deps: {},
      factory: () => logger,
    }),
    mockServices.rootConfig.factory({ data: merged.get<JsonObject>() }),
    provideService(coreServices.scheduler, scheduler),
    administratorHttpAuth,
    ...(allowsAll
      ? [mockServices.permissions.factory({ result: AuthorizeResult.ALLOW })]
      : []),
    ...(documents
      ? [provideService(coreServices.urlReader, documentReader(documents))]
      : []),
    ...(database ? [provideService(coreServices.database, database)] : []),
    ...(database || merged.has('backend.database') ? [] : [inMemory.factory]),
    ...(options.entities === false
      ? []
      : [catalogServiceMock.factory({ entities })]),
  ].filter(({ service }) => !features.some(item => provides(item, service.id)));

  const backend = await startTestBackend({
    features: [promotionsPlugin, ...services, ...features],
  }).catch(async error => {
    await cleanUp();
    throw error;
  });
  if (entities.length > 0) {
    await scheduler.triggerTask('read-documents');
  }

  const baseUrl = `http://localhost:${backend.server.port()}`;
  const url = `${baseUrl}/api/promotions`;
  const clientWith = (token: string) =>
    new PromotionsClient({
      discoveryApi: { getBaseUrl: async () => url },
      token,
    });
  const serviceClient = clientWith(mockCredentials.service.token());
  return {
    server: backend.server,
    /** The warnings and errors that have been logged. */
    log: logger.entries,
    /** Origin of the backend, for the APIs of other plugins. */
    baseUrl,
    /** Base URL of the plugin's API. */
    url,
    /** Client of Backstage's default mock user. */
    client: clientWith(mockCredentials.user.token()),
    /** Client of a service token that lists every permission. */
    serviceClient,
    /** Client of a service token without `accessRestrictions`. */
    asService: (subject: string) =>
      clientWith(
        mockCredentials.service.token({
          onBehalfOf: mockCredentials.service(subject),
          targetPluginId: 'promotions',
        }),
      ),
    /** Client of `user:default/<name>`. */
    as: (name: string) =>
      clientWith(mockCredentials.user.token(`user:default/${name}`)),
    /** Runs a scheduled task, such as `read-documents`, to its end. */
    runTask: (id: string) => scheduler.triggerTask(id),
    /** Returns the first pipeline. Throws if its document has errors. */
    async pipeline() {
      const [pipeline] = (await serviceClient.listPipelines({})).items;
      if (!pipeline) {
        throw new Error('The backend has no pipeline.');
      }
      if (pipeline.document.errors.length > 0) {
        throw new Error(JSON.stringify(pipeline.document.errors));
      }
      return pipeline;
    },
    async stop() {
      await backend.stop();
      await cleanUp();
    },
  };
}

function provides(feature: BackendFeature, serviceId: string): boolean {
  return (
    'service' in feature &&
    (feature.service as ServiceRef<unknown>).id === serviceId
  );
}

function documentHosts(entities: Entity[]): string[] {
  const hosts = entities
    .map(({ metadata }) => metadata.annotations?.[PIPELINE_REF] ?? '')
    .filter(ref => ref.startsWith('url:'))
    .map(ref => new URL(ref.slice('url:'.length)).host);
  return [...new Set(hosts)];
}
