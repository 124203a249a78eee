import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  startTestBackend,
} from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import { signalsServiceRef } from '@backstage/plugin-signals-node';
import promotionsPlugin from '@promotions/backstage-plugin-promotions-backend';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import gitlabModule from '..';
import { FakeGitlab, TOKEN } from './FakeGitlab';

/** The whole backend, with one component whose document is `promotions.yaml` of the project. */
export async function startBackend(
  gitlab: FakeGitlab,
  {
    workingDirectory,
    interval,
    grant,
  }: { workingDirectory: string; interval: string; grant?: object },
) {
  const scheduler = mockServices.scheduler();
  const events = mockServices.events();
  const document = new URL(gitlab.rawUrl('promotions.yaml'));
  const annotations = { 'promotions/pipeline-ref': `url:${document}` };
  const entity = {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: { name: 'orders', namespace: 'default', annotations },
    spec: { owner: 'group:default/team' },
  };
  const credentials = { username: 'oauth2', password: TOKEN };
  const repositories = [
    { url: gitlab.url, allowLoopback: true, credentials, ...grant },
  ];
  const data = {
    app: { baseUrl: 'http://localhost:3000' },
    backend: {
      baseUrl: 'http://localhost:7007',
      reading: { allow: [{ host: document.host }] },
    },
    integrations: { gitlab: [gitlab.integration] },
    promotions: {
      workingDirectory,
      grants: [{ name: 'deployments', repositories }],
      git: { pullRequests: { interval } },
      limits: { drain: '1s' },
    },
  };
  const backend = await startTestBackend({
    features: [
      promotionsPlugin,
      gitModule,
      gitlabModule,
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
      createServiceFactory({
        service: eventsServiceRef,
        deps: {},
        factory: () => events,
      }),
      catalogServiceMock.factory({ entities: [entity] }),
      mockServices.rootConfig.factory({ data }),
    ],
  });
  await scheduler.triggerTask('read-documents');
  const baseUrl = `http://localhost:${backend.server.port()}/api/promotions`;
  const client = new PromotionsClient({
    discoveryApi: { getBaseUrl: async () => baseUrl },
    token: async () => mockCredentials.user.token(),
  });
  const [pipeline] = (await client.listPipelines({})).items;
  return { client, events, pipeline, stop: () => backend.stop() };
}
