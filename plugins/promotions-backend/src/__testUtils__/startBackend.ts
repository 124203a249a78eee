import {
  BackendFeature,
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  startTestBackend,
} from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { promotionsPlugin } from '../plugin';

export type RunningBackend = Awaited<ReturnType<typeof startBackend>>;

/** The whole backend, with one component in a simulated catalog. Its document is read. */
export async function startBackend(options: {
  component: { name: string; documentUrl: string; spec?: Entity['spec'] };
  people?: Entity[];
  features: BackendFeature[];
  config: object;
}) {
  const { name, documentUrl, spec } = options.component;
  const annotations = { 'promotions/pipeline-ref': `url:${documentUrl}` };
  const component = {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: { name, namespace: 'default', annotations },
    spec,
  };
  const data = {
    app: { baseUrl: 'http://localhost:3000' },
    backend: {
      baseUrl: 'http://localhost:7007',
      reading: { allow: [{ host: new URL(documentUrl).host }] },
    },
    ...options.config,
  };
  const scheduler = mockServices.scheduler();
  const backend = await startTestBackend({
    features: [
      promotionsPlugin,
      ...options.features,
      createServiceFactory({
        service: coreServices.scheduler,
        deps: {},
        factory: () => scheduler,
      }),
      catalogServiceMock.factory({
        entities: [component, ...(options.people ?? [])],
      }),
      mockServices.rootConfig.factory({ data }),
    ],
  });
  await scheduler.triggerTask('read-documents');
  const url = `http://localhost:${backend.server.port()}/api/promotions`;
  const as = (user: string) =>
    new PromotionsClient({
      discoveryApi: { getBaseUrl: async () => url },
      token: async () => mockCredentials.user.token(`user:default/${user}`),
    });
  return { url, as, scheduler, stop: () => backend.stop() };
}
