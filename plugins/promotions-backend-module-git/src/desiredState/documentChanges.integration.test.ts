import { startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import gitModule from '..';
import { pushingStage } from '../__testUtils__/SharedBranch';

const cleanUps: Array<() => Promise<void>> = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) {
    await cleanUp();
  }
});

/** Each origin sets the key of its own name in one file. */
function documentFor(url: string, origins: string[], path: string) {
  const steps = origins.map(origin => ({
    uses: 'yaml-update',
    if: `freight.origin == '${origin}'`,
    with: { path, set: { [origin]: '${{ freight.version }}' } },
  }));
  const freight = origins.map(origin => ({
    origin,
    sources: { direct: true },
  }));
  return JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'shop' },
    spec: {
      origins: origins.map(name => ({ name })),
      stages: [{ ...pushingStage(url, 'prod', steps), freight }],
    },
  });
}

async function setUp(origins: string[]) {
  const remote = await BareRemote.start(
    {},
    { 'a.yaml': 'web: none\napi: 9.0.0\n' },
  );
  cleanUps.push(() => remote.stop());
  const documents = { shop: documentFor(remote.url, origins, 'a.yaml') };
  const repositories = [
    { url: remote.url, paths: ['**'], allowLoopback: true },
  ];
  const backend = await startBackend({
    features: [gitModule],
    documents,
    config: {
      promotions: {
        grants: [{ name: 'git', repositories }],
        policies: [{ name: 'auto', autoPromotion: true }],
      },
    },
  });
  cleanUps.push(() => backend.stop());
  const { client } = backend;
  const { id } = await backend.pipeline();
  const prod = async () => (await client.getBoard(id)).stages[0];
  const release = async (origin: string, version: string) => {
    const artifacts = [{ kind: 'generic' as const, name: origin, version }];
    return (await client.createFreight(id, { origin, artifacts })).id;
  };
  return {
    remote,
    documents,
    prod,
    release,
    refresh: () => client.refreshPipeline(id),
    promoted: (freight: string) =>
      until(async () =>
        (await prod()).current.some(it => it.freight === freight),
      ),
  };
}

describe('the version fields of a stage', () => {
  it('follow a file that moves with the document', async () => {
    const { remote, documents, prod, release, refresh, promoted } = await setUp(
      ['web'],
    );
    const version = await release('web', '2.0.0');
    await promoted(version);
    await remote.commit('Copy', { 'b.yaml': await remote.file('a.yaml') });
    documents.shop = documentFor(remote.url, ['web'], 'b.yaml');
    await refresh();
    await remote.commit('Empty the old file', { 'a.yaml': 'web: none\n' });
    await refresh();
    expect(await prod()).toMatchObject({
      desired: [{ freight: [version] }],
      holds: [],
    });
    await remote.commit('Hotfix', { 'b.yaml': 'web: 1.0.1\n' });
    await refresh();
    expect(await prod()).toMatchObject({
      desired: [{ value: '1.0.1', change: { replaced: [version] } }],
      holds: [{ cause: 'outsideChange' }],
    });
  });

  it('blame only the origin that was changed', async () => {
    const { remote, prod, release, refresh, promoted } = await setUp([
      'web',
      'api',
    ]);
    const web = await release('web', '2.0.0');
    await promoted(web);
    const api = await release('api', '9.0.0');
    await promoted(api);
    await refresh();
    expect((await prod()).desired).toMatchObject([{ freight: [web, api] }]);
    await remote.commit('Set back', { 'a.yaml': 'web: 2.0.0\napi: 8.0.0\n' });
    await refresh();
    expect((await prod()).desired).toMatchObject([
      { freight: [web], value: '8.0.0', change: { replaced: [api] } },
    ]);
  });
});
