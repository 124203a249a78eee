import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';

jest.setTimeout(120_000);

const buildDocument = (repository: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - name: dev
      promotion:
        strategy: commit
        repository: ${repository}
        update: { path: dev.yaml, set: { tag: '\${{ freight.version }}' } }
`;

it('does not go back to a parent commit that was built last', async () => {
  const remote = await BareRemote.start({}, { 'dev.yaml': 'tag: none\n' });
  const commits: string[] = [];
  for (const name of ['first', 'second']) {
    commits.push(await remote.commit(name, { 'code.txt': name }));
  }
  const [first, second] = commits;
  const repositories = [
    { url: remote.url, paths: ['**'], allowLoopback: true },
  ];
  const backend = await startBackend({
    features: [gitModule],
    documents: { shop: buildDocument(remote.url) },
    config: {
      promotions: {
        grants: [{ name: 'git', repositories }],
        policies: [{ name: 'automatic', autoPromotion: true }],
      },
    },
  });
  const { client } = backend;
  const nameOf = (commit: string) => `sha-${commit.slice(0, 12)}`;
  const build = (commit: string) =>
    client.createFreight('shop', {
      artifacts: [
        { kind: 'generic', name: 'shop', version: nameOf(commit) },
        { kind: 'commit', name: 'source', repository: remote.url, commit },
      ],
    });
  const waitInGit = (commit: string) =>
    until(async () => (await remote.file('dev.yaml')).includes(nameOf(commit)));
  try {
    const newer = await build(second);
    await waitInGit(second);
    const older = await build(first);
    const third = await remote.commit('third', { 'code.txt': 'third' });
    remote.server.fault = () => 'unavailable';
    await expect(build(third)).rejects.toMatchObject({
      statusCode: 503,
      cause: { message: expect.stringContaining('order of versions') },
    });
    remote.server.fault = () => undefined;
    const newest = await build(third);
    await waitInGit(third);

    const ids = [newest, newer, older].map(it => it.id);
    const { items } = await client.listFreight('shop');
    expect(items.map(it => it.id).filter(id => ids.includes(id))).toEqual(ids);
    expect(
      await remote.served('log', '-p', 'main', '--', 'dev.yaml'),
    ).not.toContain(nameOf(first));
  } finally {
    await backend.stop();
    await remote.stop();
  }
});
