import { SearchBackend } from './__testUtils__/SearchBackend';

const COMMIT = '4f2a9c81d07be3365a1f2f8f6f1f39f7a3b0c1d2';

describe('search', () => {
  let search: SearchBackend;
  const ids: Record<string, { pipeline: string; freight: string }> = {};

  beforeAll(async () => {
    search = await SearchBackend.start({
      shop: ['dev', 'prod'],
      vault: ['dev', 'prod'],
    });
    const { client } = search;
    const { items } = await client.listPipelines({});
    for (const { id, name } of items) {
      const freight = await client.createFreight(id, {
        alias: `calm-${name}`,
        artifacts: [
          { kind: 'image', repository: `ghcr.io/acme/${name}`, tag: '1.4.2' },
          {
            kind: 'commit',
            name: 'source',
            repository: `https://git.example.com/${name}.git`,
            commit: COMMIT,
            subject: 'Fix the login',
          },
        ],
      });
      const { promotion } = await client.createPromotion(id, {
        stage: 'dev',
        freight: freight.id,
      });
      // Wait for the promotion to end.
      await client.getPromotionLog(promotion!.id, { wait: 20 });
      ids[name] = { pipeline: id, freight: freight.id };
    }
    await search.index();
  });
  afterAll(() => search?.stop());

  it('finds pipelines, stages and versions, and links to them', async () => {
    const { pipeline, freight } = ids.shop;
    const tab = `/catalog/default/component/shop/promotions?pipeline=${pipeline}`;
    const found = await search.find('shop');

    expect(found).toHaveLength(4);
    expect(found).toEqual(
      expect.arrayContaining([
        expect.objectContaining({
          title: 'Promotions of shop',
          location: tab,
        }),
        expect.objectContaining({
          title: 'shop in dev',
          text: 'Runs 1.4.2.',
          location: `${tab}&stage=dev`,
        }),
        expect.objectContaining({
          title: 'shop in prod',
          text: 'Version unknown.',
          location: `${tab}&stage=prod`,
        }),
        expect.objectContaining({
          title: '1.4.2 of shop',
          location: `${tab}&freight=${freight}`,
        }),
      ]),
    );
  });

  it.each(['calm-vault', COMMIT, COMMIT.slice(0, 8), 'login', '1.4.2'])(
    'finds a version by %s',
    async term => {
      const found = await search.find(term);

      expect(found.map(({ title }) => title)).toContain('1.4.2 of vault');
    },
  );

  const shop = ['1.4.2 of shop', 'Promotions of shop'];
  const vault = ['1.4.2 of vault', 'Promotions of vault'];
  it.each([
    [
      'only some entities',
      'entities',
      [...shop, 'shop in dev', 'shop in prod'],
    ],
    [
      'only some pipelines',
      'pipelines',
      [...shop, 'shop in dev', 'shop in prod'],
    ],
    [
      'only some stages',
      'stages',
      [...shop, ...vault, 'shop in dev', 'vault in dev'],
    ],
    ['no stage', 'no-stage', [...shop, ...vault]],
    ['no pipeline', 'no-pipeline', []],
  ])(
    'filters the results for a user who may see %s',
    async (_, user, titles) => {
      const found = await search.find('', `user:default/${user}`);

      expect(found.map(({ title }) => title).sort()).toEqual(titles.sort());
    },
  );
});
