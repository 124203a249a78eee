import {
  coreServices,
  createServiceFactory,
  DatabaseService,
} from '@backstage/backend-plugin-api';
import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { signalsServiceRef } from '@backstage/plugin-signals-node';
import { JsonObject } from '@backstage/types';
import promotionsPlugin from '@promotions/backstage-plugin-promotions-backend';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import kubernetesModule from '..';
import { ControlPlane } from './ControlPlane';
import { until } from './until';

export interface RunningBackend {
  client: PromotionsClient;
  pipelineId: string;
  stop(): Promise<void>;
}

const podinfo = {
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Component',
  metadata: {
    name: 'podinfo',
    namespace: 'default',
    annotations: {
      'promotions/pipeline-ref':
        'url:https://git.example.com/podinfo/pipeline.yaml',
    },
  },
  spec: { owner: 'group:default/team' },
};

/**
 * The whole backend, with the component `podinfo`. The catalog and the reading
 * of the document are simulated.
 *
 * @throws Error with the errors of the document
 */
export async function startBackend(options: {
  plane: Pick<ControlPlane, 'discovery'>;
  document: string;
  promotions?: JsonObject;
  /** Of a backend before this one. */
  database?: Awaited<ReturnType<DatabaseService['getClient']>>;
}): Promise<RunningBackend> {
  const { plane, database } = options;
  const bytes = Buffer.from(options.document);
  const workingDirectory = await mkdtemp(join(tmpdir(), 'promotions-'));
  const scheduler = mockServices.scheduler();
  const backend = await startTestBackend({
    features: [
      promotionsPlugin,
      plane.discovery.factory,
      kubernetesModule,
      createServiceFactory({
        service: signalsServiceRef,
        deps: {},
        factory: () => ({ publish: async () => {} }),
      }),
      createServiceFactory({
        service: coreServices.scheduler,
        deps: {},
        factory: () => scheduler,
      }),
      ...(database
        ? [
            mockServices.database.mock({ getClient: async () => database })
              .factory,
          ]
        : []),
      mockServices.urlReader.mock({
        readUrl: async () => ({
          buffer: async () => bytes,
          stream: () => Readable.from(bytes),
        }),
      }).factory,
      catalogServiceMock.factory({ entities: [podinfo] }),
      mockServices.rootConfig.factory({
        data: {
          app: { baseUrl: 'http://localhost:3000' },
          backend: { baseUrl: 'http://localhost:7007' },
          promotions: {
            workingDirectory,
            limits: { drain: '1s' },
            ...options.promotions,
          },
        },
      }),
    ],
  });
  const stop = async () => {
    await backend.stop();
    await rm(workingDirectory, { recursive: true, force: true });
  };
  const client = new PromotionsClient({
    discoveryApi: {
      getBaseUrl: async () =>
        `http://localhost:${backend.server.port()}/api/promotions`,
    },
    fetchApi: { fetch },
  });
  await scheduler.triggerTask('read-documents');
  const { id, document } = await until(
    async () => (await client.listPipelines({})).items[0],
  );
  if (document.errors.length > 0) {
    await stop();
    throw new Error(JSON.stringify(document.errors));
  }
  return { client, pipelineId: id, stop };
}
