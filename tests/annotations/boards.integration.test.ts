/* eslint jest/expect-expect: ['warn', { assertFunctionNames: ['expect', 'portal.expectCards'] }] */
import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { until } from '@promotions/testkit/engine';
import { SimulatedArgoCdApi } from '@promotions/testkit/kubernetes';
import { Portal, startPortal } from './Portal';

const labels = { app: 'shop' };
const SHOP = { 'argocd/app-selector': 'app in (shop)' };
const AT_REST = ['dev 1.1.0 verified', 'prod 1.0.0 verified'];
let argoCd: SimulatedArgoCdApi;
let portal: Portal;

async function start(options?: Partial<Parameters<typeof startPortal>[0]>) {
  portal = await startPortal({
    argoCd,
    components: { shop: SHOP },
    ...options,
  });
}
const readBoard = async (name = 'shop') =>
  JSON.stringify(await portal.board(name));
const readDocument = () => portal.client.getGeneratedDocument('shop');

beforeEach(async () => {
  argoCd = await SimulatedArgoCdApi.start();
  argoCd.put({ name: 'shop-dev', labels, images: ['acme/shop:1.1.0'] });
  argoCd.put({ name: 'shop-prod', labels, images: ['mirror/shop:1.0.0'] });
});
afterEach(async () => {
  await portal.stop();
  await argoCd.stop();
});

it('shows what runs where, and follows releases', async () => {
  argoCd.put({
    name: 'shop-prod-us',
    labels,
    images: ['acme/shop:1.0.0', 'envoy:3'],
  });
  argoCd.put({ name: 'redis-dev', labels, images: ['redis:7'] });
  argoCd.put({ name: 'shop-ci', labels, images: ['runner:1'] });
  await start();
  await portal.expectCards('shop', ...AT_REST);
  const { stages } = await portal.board('shop');
  expect(stages.map(it => it.targets.map(({ name }) => name))).toEqual([
    ['shop-dev'],
    ['shop-prod', 'shop-prod-us'],
  ]);
  const before = await readDocument();
  expect(before.unmatched).toMatchObject([{ name: 'shop-ci' }]);

  argoCd.release('shop-prod', ['mirror/shop:1.1.0']);
  argoCd.release('shop-prod-us', ['acme/shop:1.1.0', 'envoy:3']);
  await portal.expectCards('shop', 'dev 1.1.0 verified', 'prod 1.1.0 verified');
  await portal.sync();

  expect((await portal.board('shop')).freight).toHaveLength(2);
  expect(await readDocument()).toEqual(before);
  expect(await portal.client.listTemplateAssignments()).toMatchObject({
    generatedFor: ['component:default/shop'],
  });
  expect(portal.log).toEqual([]);
});

it("names a failure's resource without its message, whatever the grants", async () => {
  argoCd.put({ name: 'redis-prod', labels, images: ['redis:7'] });
  const clusters = [{ cluster: 'main', namespaces: ['argocd'] }];
  await start({ promotions: { grants: [{ name: 'all', clusters }] } });
  await portal.expectCards('shop', ...AT_REST);

  argoCd.update('redis-prod', {
    health: 'Degraded',
    message: 'password=hunter2',
  });
  await until(async () => (await readBoard()).includes('(Deployment redis)'));

  expect(await readBoard()).not.toContain('hunter2');
  expect(await readBoard()).toContain(
    `${argoCd.url}/applications/argocd/redis-prod`,
  );
});

it('orders tags without an order by their stages', async () => {
  argoCd.release('shop-dev', ['acme/shop:sha-aaaaaab']);
  argoCd.delete('shop-prod');
  await start();
  await portal.expectCards('shop', 'dev sha-aaaaaab verified');

  argoCd.put({ name: 'shop-prod', labels, images: ['acme/shop:sha-fffffff'] });
  await portal.expectCards(
    'shop',
    'dev sha-aaaaaab verified',
    'prod sha-fffffff verified',
  );

  const { freight } = await portal.board('shop');
  expect(freight.map(it => displayVersion(it))).toEqual([
    'sha-aaaaaab',
    'sha-fffffff',
  ]);
});

it('keeps a board beside many previews', async () => {
  for (let n = 0; n < 110; n++) {
    argoCd.put({ name: `shop-pr-${n}`, labels, images: [`acme/shop:pr-${n}`] });
  }
  await start();

  await portal.expectCards('shop', ...AT_REST);
});

it('records no rollback when the target with the newest version is deleted', async () => {
  await start();
  await portal.expectCards('shop', ...AT_REST);
  argoCd.put({ name: 'shop-prod-us', labels, images: ['acme/shop:1.1.0'] });
  await portal.expectCards('shop', 'dev 1.1.0 verified', 'prod 1.1.0 running');

  argoCd.delete('shop-prod-us');

  await portal.expectCards('shop', ...AT_REST);
  const { freight } = await portal.board('shop');
  expect(
    freight.flatMap(it => Object.keys(it.status.rolledBackFrom ?? {})),
  ).toEqual([]);
});

it('keeps a failure after only the failed target was reverted', async () => {
  argoCd.put({ name: 'shop-prod-us', labels, images: ['mirror/shop:1.0.0'] });
  await start();
  await portal.expectCards('shop', ...AT_REST);
  const FAILED = ['dev 1.1.0 verified', 'prod 1.1.0 deployFailed'];
  argoCd.release('shop-prod-us', ['mirror/shop:1.1.0']);
  await portal.expectCards(
    'shop',
    'dev 1.1.0 verified',
    'prod 1.1.0 deploying',
  );
  argoCd.release('shop-prod', ['mirror/shop:1.1.0'], 'Degraded');
  // Degraded counts only once Argo CD has assessed it again, well after the sync.
  const degraded = structuredClone(
    argoCd.snapshot().find(it => it.options.name === 'shop-prod')!,
  );
  degraded.application.status.reconciledAt = new Date(
    Date.now() + 60_000,
  ).toISOString();
  argoCd.restore(degraded);
  await portal.expectCards('shop', ...FAILED);

  argoCd.release('shop-prod', ['mirror/shop:1.0.0']);
  await until(async () => {
    const { targets } = (await portal.board('shop')).stages[1];
    return targets.every(({ state }) => state?.phase === 'Succeeded');
  });

  await portal.expectCards('shop', ...FAILED);
});

it('tells builds of latest apart once they have digests', async () => {
  argoCd.put({ name: 'blog', images: ['acme/blog'] });
  await start({ components: { blog: { 'argocd/app-name': 'blog' } } });
  await portal.expectCards('blog', 'live latest verified');

  const countVersions = async () => (await portal.board('blog')).freight.length;
  for (const count of [2, 3]) {
    argoCd.release('blog', [
      `acme/blog:latest@sha256:${`${count}`.repeat(64)}`,
    ]);
    await until(async () => (await countVersions()) === count);
  }
});

it('says that no pod confirms the version of a stage that is scaled to zero', async () => {
  await start();
  await portal.expectCards('shop', ...AT_REST);
  const isIdle = async () =>
    (await portal.board('shop')).stages[0].serving?.agreement === 'idle';
  const { name } = argoCd.snapshot()[0].options;

  argoCd.update(name, { isScaledToZero: true });
  await until(isIdle);
  argoCd.update(name, { isScaledToZero: false });
  await until(async () => !(await isIdle()));
});

it('asks which of several images is the version', async () => {
  argoCd.put({ name: 'blog', images: ['acme/web:2.0.0', 'redis:7'] });
  await start({ components: { blog: { 'argocd/app-name': 'blog' } } });
  await portal.expectCards('blog', 'live - unknownVersion');
  expect(await readBoard('blog')).toMatch(
    /It runs redis:7, web:2.0.0.*promotions\/image/,
  );

  await portal.annotate('blog', 'promotions/image', 'acme/web');

  await portal.expectCards('blog', 'live 2.0.0 verified');
});

it('removes a stage only when Argo CD reports its deletion', async () => {
  await start();
  await portal.expectCards('shop', ...AT_REST);
  const before = await readDocument();
  const expectKept = async (problem: RegExp) => {
    await until(async () => {
      const { instances } = await portal.client.getGenerationReport();
      return problem.test(instances[0].problem ?? '');
    });
    await portal.sync();
    expect(await readDocument()).toEqual(before);
  };

  argoCd.setOutage(true);
  await expectKept(/503/);
  argoCd.setReadableProjects([]);
  argoCd.setOutage(false);
  await expectKept(/right/);
  argoCd.setReadableProjects(['*']);
  argoCd.dropStreams();
  await portal.expectCards('shop', ...AT_REST);

  argoCd.delete('shop-dev');
  await portal.expectCards('shop', 'prod 1.0.0 verified');
  argoCd.delete('shop-prod');
  await until(async () => !(await portal.findId('shop')));
});

it('tells administrators what was not matched, and why', async () => {
  const images = ['acme/x:1'];
  argoCd.put({ name: 'vault', project: 'security', images });
  argoCd.put({ name: 'orphan', images });
  argoCd.put({
    name: 'owned',
    images,
    annotations: { 'promotions.entityRef': 'component:default/other' },
  });
  const cases: Record<string, [Record<string, string>, string]> = {
    a: [{ 'argocd/project-name': 'default' }, 'A project alone selects no'],
    b: [{ 'argocd/app-selector': 'app: shop' }, 'not a valid label selector'],
    c: [{ 'argocd/app-name': 'typo' }, 'lists no Application named typo'],
    d: [{ 'argocd/app-name': 'vault' }, 'project security is not in'],
    e: [
      { 'argocd/app-name': 'owned' },
      'annotated for component:default/other',
    ],
    f: [{ ...SHOP, 'argocd/instance-name': 'eu, us' }, 'names eu and us'],
    g: [{ ...SHOP, 'argocd/app-namespace': 'apps' }, 'Its namespace is argocd'],
    h: [{ ...SHOP, 'argocd/project-name': 'apps' }, 'Its project is default'],
    i: [
      { ...SHOP, 'argocd/proxy-url': '/argocd/us' },
      'Unknown argocd/proxy-url',
    ],
    j: [SHOP, 'entities excludes it'],
  };
  await start({
    components: {
      ...Object.fromEntries(
        Object.entries(cases).map(([name, [it]]) => [name, it]),
      ),
      shop: { ...SHOP, 'argocd/proxy-url': '/argocd/eu' },
    },
    instance: { proxyUrl: '/argocd/eu' },
    settings: {
      projects: ['def*'],
      entities: { $not: { 'metadata.name': 'j' } },
    },
  });

  const report = await portal.client.getGenerationReport();

  expect(report.entities.map(it => it.problems[0])).toEqual(
    Object.values(cases).map(([, text]) => expect.stringContaining(text)),
  );
  expect(report).toMatchObject({
    pipelines: 1,
    unselected: [{ name: 'orphan' }],
  });
});

describe("a team's own document", () => {
  it('continues the pipeline, also after a mistake and after a removal', async () => {
    await start();
    await portal.expectCards('shop', ...AT_REST);
    const id = await portal.findId('shop');
    const { document } = await readDocument();

    await portal.declare('shop', 'kind: Pipelin');
    await portal.annotate('shop', 'promotions/pipeline-ref');
    expect(await portal.findId('shop')).toBe(id);

    await portal.declare('shop', document);
    expect(await portal.findId('shop')).toBe(id);
    await expect(readDocument()).rejects.toMatchObject({ statusCode: 404 });
    argoCd.release('shop-dev', ['acme/shop:1.2.0']);
    await portal.expectCards(
      'shop',
      'dev 1.2.0 verified',
      'prod 1.0.0 verified',
    );

    await portal.annotate('shop', 'promotions/pipeline-ref');
    await portal.declare('shop', document);
    expect(await portal.findId('shop')).toBe(id);
  });

  it('reports the deletion of an Application only if the annotations selected it', async () => {
    argoCd.put({ name: 'vault', images: ['acme/shop:1.1.0'] });
    await start();
    const { document } = await readDocument();
    await portal.declare('shop', document);
    await portal.expectCards('shop', ...AT_REST);
    const awaitMessage = (text: string) =>
      until(async () => (await readBoard()).includes(text));

    argoCd.delete('vault');
    argoCd.delete('shop-prod');
    await awaitMessage('Application argocd/shop-prod not found');
    await portal.declare('shop', document.replaceAll('shop-dev', 'vault'));

    await awaitMessage('Cannot read Application vault. Check that it exists');
    await portal.expectCards(
      'shop',
      'dev 1.1.0 healthUnknown',
      'prod 1.0.0 unhealthy',
    );
  });

  it('gains nothing from handwritten conditions', async () => {
    argoCd.put({
      name: 'vault',
      labels: { tier: 'secret' },
      images: ['vault:1'],
    });
    await start();
    const { document } = await readDocument();
    const condition = (type: string, keys: object) => ({
      type,
      uses: 'argocd',
      with: { cluster: 'main', namespace: 'argocd', external: true, ...keys },
    });
    const promoted = { sources: [{ parameters: { password: '1.0.0' } }] };
    const stages = [
      {
        name: 'own',
        targets: [{ name: 'eu' }],
        conditions: [condition('Own', { name: 'shop-prod' })],
      },
      {
        name: 'watched',
        promotion: { strategy: 'external' },
        conditions: [
          condition('Labels', { selector: 'tier=secret' }),
          condition('Values', { name: 'shop-prod', promoted }),
        ],
      },
    ];
    await portal.declare(
      'shop',
      document + stages.map(it => `    - ${JSON.stringify(it)}\n`).join(''),
    );

    const readMessage = (type: string) =>
      until(
        async () =>
          (await portal.board('shop')).stages
            .flatMap(it => it.conditions)
            .find(
              it =>
                it.type === type &&
                it.source === 'probe:argocd' &&
                /pplication|object/.test(it.message ?? ''),
            )?.message,
      );
    expect(await readMessage('Own')).toContain('reach the object shop-prod');
    expect(await readMessage('Labels')).toContain('No Application in');
    expect(await readMessage('Values')).toBe(
      'Application shop-prod is Healthy.',
    );
  });

  it('reads only what the annotations select, and writes nothing', async () => {
    argoCd.put({ name: 'vault', images: ['mirror/shop:9.9.9'] });
    await start();
    const { document } = await readDocument();

    await portal.declare(
      'shop',
      document.replace('name: shop-prod', 'name: vault'),
    );
    await until(async () =>
      (await readBoard()).includes('Cannot read Application vault'),
    );
    expect(await readBoard()).not.toContain('9.9.9');

    const sync =
      'steps: [{ uses: argocd-sync, with: { cluster: main, namespace: argocd, name: shop-prod } }]';
    await portal.declare(
      'shop',
      `${document}    - { name: more, promotion: { ${sync} } }`,
    );
    await expect(portal.pipeline()).rejects.toThrow(
      /reach the object shop-prod/,
    );
  });
});
