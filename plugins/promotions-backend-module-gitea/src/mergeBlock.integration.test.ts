import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import giteaModule from '.';
import { TestGitea } from './__testUtils__/TestGitea';
import { TestRepository } from './__testUtils__/TestRepository';

jest.setTimeout(240_000);

const pipeline = (url: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - name: prod
      promotion:
        strategy: pull-request
        repository: ${url}
        update: { path: values.yaml, set: { tag: '\${{ freight.version }}' } }
`;

const documents = { shop: '' };
let gitea: TestGitea;
let deploy: TestRepository;
let backend: RunningBackend;

beforeAll(async () => {
  gitea = await TestGitea.start();
  await gitea.addTeam('release', ['bot']);
  deploy = await TestRepository.create(gitea, 'deploy', {
    main: { 'values.yaml': 'tag: 1.0.0\n' },
  });
  const { host } = new URL(gitea.url);
  const password = await gitea.tokenOf('bot');
  const repositories = [
    {
      url: deploy.url,
      paths: ['**'],
      allowLoopback: true,
      credentials: { username: 'bot', password },
    },
  ];
  documents.shop = pipeline(deploy.url);
  backend = await startBackend({
    features: [gitModule, giteaModule],
    documents,
    config: {
      integrations: { gitea: [{ host, baseUrl: gitea.url, password }] },
      promotions: {
        grants: [{ name: 'acme', repositories }],
        git: { pullRequests: { interval: '1s' } },
        limits: { drain: '1s' },
      },
    },
  });
});

afterAll(async () => {
  await backend?.stop();
  await gitea?.stop();
});

const pull = () =>
  deploy.api<{ title: string; body: string; draft: boolean }>('GET /pulls/1');

async function untilFinding(kind: string) {
  const first = async () =>
    (await backend.client.getBoard('shop')).stages[0].findings![0];
  await until(async () => {
    const found = await first();
    return found.kind === kind || found.tone === 'danger';
  });
  const found = await first();
  expect(`${found.kind}: ${found.summary}`).toContain(`${kind}: `);
}

async function freeze() {
  const created = await backend.client.createFreeze({
    name: 'year-end',
    reason: 'Inventory',
    windows: [{ from: '2020-01-01T00:00:00Z' }],
  });
  await untilFinding('mergeBlocked');
  await until(async () => (await pull()).body.includes('Do not merge'));
  return created.id;
}

it('makes a pull request a draft during a freeze, and logs who merges it anyway', async () => {
  const { client } = backend;
  const { id: freight } = await client.createFreight('shop', {
    artifacts: [{ kind: 'generic', name: 'app', version: '2.0.0' }],
  });
  await client.createPromotion('shop', { stage: 'prod', freight });
  await untilFinding('waitingForMerge');
  const { title, body } = await pull();

  const first = await freeze();
  await until(async () => (await pull()).draft);
  expect((await pull()).body).toContain(
    '> **Do not merge.** Frozen until further notice (year-end): Inventory.',
  );
  await expect(
    deploy.api('POST /pulls/1/merge', { Do: 'merge' }),
  ).rejects.toThrow();
  await client.deleteFreeze(first);
  await untilFinding('waitingForMerge');
  await until(async () => (await pull()).body === body);
  expect(await pull()).toMatchObject({ title, draft: false });

  // A user's own draft stays one.
  await deploy.api('PATCH /pulls/1', { title: `WIP: ${title}` });
  await client.deleteFreeze(await freeze());
  await until(async () => (await pull()).body === body);
  expect(await pull()).toMatchObject({ draft: true });

  await freeze();
  await deploy.api('PATCH /pulls/1', { title });
  await deploy.merge(1);
  const entry = await until(async () => {
    const { items } = await client.listChangeLog({ category: 'writes' });
    return items.find(({ outcome }) => outcome === 'Succeeded');
  });
  expect(entry.blockedMerges).toEqual([
    {
      url: expect.stringMatching(/pulls\/1$/),
      by: 'admin',
      gates: ['freeze/year-end'],
    },
  ]);
});

it('closes the pull request of a stage that is removed', async () => {
  const { client } = backend;
  for (const { id } of (await client.listFreezes()).items) {
    await client.deleteFreeze(id);
  }
  const { id: freight } = await client.createFreight('shop', {
    artifacts: [{ kind: 'generic', name: 'app', version: '3.0.0' }],
  });
  const { promotion } = await client.createPromotion('shop', {
    stage: 'prod',
    freight,
  });
  await untilFinding('waitingForMerge');
  documents.shop = documents.shop.replace(/name: prod.*/s, 'name: other');
  await client.refreshPipeline('shop');
  await until(
    async () => (await client.getPromotion(promotion!.id)).finishedAt,
  );
  expect(await deploy.api('GET /pulls/2')).toMatchObject({
    state: 'closed',
    merged: false,
  });
});
