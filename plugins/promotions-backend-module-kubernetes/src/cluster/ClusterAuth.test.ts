import { ClusterAuth } from './ClusterAuth';

it('withholds a token if several clusters have its name', async () => {
  const clusterAuth = new ClusterAuth({
    credentials: [{ cluster: 'eu', token: 'hunter22' }],
    customAuth: [],
  });
  await expect(
    clusterAuth.tokenFor({
      cluster: 'eu',
      isWrite: false,
      listClusters: async () => [
        { name: 'eu', authProvider: 'google' },
        { name: 'eu', authProvider: 'aws' },
      ],
    }),
  ).rejects.toMatchObject({
    terminal: true,
    message: expect.stringContaining('several clusters named eu'),
  });
});
