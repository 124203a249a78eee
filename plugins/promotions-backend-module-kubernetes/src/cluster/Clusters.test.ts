import { mockServices } from '@backstage/backend-test-utils';
import { createMockOutbound } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { TestServer } from '@promotions/testkit/net';
import { Clusters, PODS } from '.';

it('allows reads but no changes for a read-only task', async () => {
  const plugin = await TestServer.start(() => ({
    body: '{"items":[],"kind":"Pod","apiVersion":"v1","metadata":{"name":"a"}}',
  }));
  try {
    const clusters = new Clusters({
      auth: mockServices.auth(),
      discovery: mockServices.discovery.mock({
        getBaseUrl: async () => plugin.url,
      }),
    });
    const cluster = await clusters.connect(
      {
        signal: new AbortController().signal,
        outbound: {
          ...createMockOutbound(),
          cluster: async (_place, { write = false } = {}) => {
            if (write) {
              throw new Error('This task is read-only.');
            }
          },
        },
      },
      { cluster: 'eu', namespace: 'shop' },
    );

    await cluster.get(PODS, 'a');
    for (const change of [
      () => cluster.create(PODS, { metadata: { name: 'a' } }),
      () => cluster.patch(PODS, 'a', {}),
      () => cluster.delete(PODS, 'a'),
    ]) {
      await expect(change()).rejects.toThrow('This task is read-only.');
    }
    expect(new Set(plugin.recorded.map(({ method }) => method))).toEqual(
      new Set(['GET']),
    );
  } finally {
    await plugin.stop();
  }
});
