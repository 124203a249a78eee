import { mockServices } from '@backstage/backend-test-utils';
import { TestServer } from '@promotions/testkit/net';
import { ApiPortal } from '../__testUtils__/ApiPortal';
import { overKubernetes } from '../__testUtils__/overKubernetes';
import { Clusters } from '../cluster';
import { routeTransports } from './routing';

const lists = (name: string) => ({
  body: JSON.stringify({ items: [{ name }] }),
});

afterEach(() => ApiPortal.stopAll());

it.each([
  ['lists the cluster', lists('main'), 'kubernetes', 'kubernetes'],
  ['lists another cluster', lists('other'), 'api', 'api'],
  ['is not installed', { status: 404 }, 'api', 'api'],
  ['is down', { status: 503 }, 'api', 'kubernetes'],
])(
  'chooses with one request if the Kubernetes plugin %s',
  async (_, response, read, sync) => {
    const plugin = await TestServer.start(() => response);
    const { instance, logger } = new ApiPortal({
      url: plugin.url,
      token: 'portal',
    });
    const discovery = mockServices.discovery.mock({
      getBaseUrl: async () => plugin.url,
    });
    const clusters = new Clusters({
      auth: mockServices.auth(),
      discovery,
      logger,
    });
    const kubernetes = await overKubernetes(clusters)('main');
    const { preferred, api } = routeTransports(kubernetes, clusters, [
      instance,
    ]);

    const chosen = await Promise.all([
      preferred('main'),
      preferred('main', 'sync'),
      preferred('other'),
      api('main'),
    ]).finally(() => plugin.stop());

    expect(
      chosen.map(it => (it === kubernetes ? 'kubernetes' : 'api')),
    ).toEqual([read, sync, 'kubernetes', 'api']);
    expect(plugin.recorded).toHaveLength(1);
    expect(logger.warn).not.toHaveBeenCalled();
  },
);
