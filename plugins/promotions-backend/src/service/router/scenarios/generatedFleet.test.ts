import {
  DeliveryMetrics,
  MatrixPage,
} from '@promotions/backstage-plugin-promotions-common';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { ADA } from '@promotions/testkit/engine';
import {
  external,
  GeneratedWorld,
  generatedWorld,
  promoted,
} from '../__testUtils__/generatedWorld';

describeEachDatabase('generated pipelines in the fleet', databases => {
  let world: GeneratedWorld;
  beforeEach(async () => {
    world = await generatedWorld(databases);
  });

  const readMetrics = (query = ''): Promise<DeliveryMetrics> =>
    world.get(`/fleet/metrics?${query}`);
  const count = async (query?: string) =>
    (await readMetrics(query)).total.deployments;
  /** Generates a pipeline that observes two releases and a rollback. */
  async function observe(name: string, image: string, application?: string) {
    const id = await world.generate(name, [external('prod')]);
    for (const tag of ['1.0.0', '1.1.0', '1.0.0', '1.1.0']) {
      await world.deploy(id, 'prod', `${image}:${tag}`, application);
    }
    return id;
  }

  it('counts the releases of a shared Application once, and for each component', async () => {
    await observe('shop', 'acme/shop');
    const blog = await observe('blog', 'acme/shop');

    const { total, groups, periods } = await readMetrics();
    expect([
      total,
      ...groups,
      ...periods.filter(it => it.deployments),
    ]).toMatchObject(Array(3).fill({ deployments: 2, rollbacks: 1 }));
    expect((await readMetrics('groupBy=owner')).groups).toMatchObject(
      Array(2).fill({ deployments: 2 }),
    );
    expect(await count(`pipelineId=${blog}`)).toBe(2);
    world.state.hidden.set(ADA.ref, 'component:default/shop');
    expect(await count()).toBe(2);
  });

  it('counts other images and other Applications separately', async () => {
    await observe('shop', 'acme/shop');
    await observe('blog', 'acme/blog');
    await observe('web', 'acme/shop', 'other');

    expect(await count()).toBe(6);
  });

  it('counts a promotion instead of its observation', async () => {
    const blog = await world.generate('blog', [external('live')]);
    await world.deploy(blog, 'live', 'mirror/shop:1.0.0', 'prod');
    const shop = await world.declare('shop', [promoted('prod')]);
    const { freight } = await world.engine.createFreight(
      shop,
      { artifacts: [{ kind: 'image', repository: 'acme/shop', tag: '1.1.0' }] },
      ADA,
    );
    await world.engine.createPromotion(
      shop,
      { stage: 'prod', freight: freight.id },
      ADA,
    );
    await world.finish(shop, 'prod');

    await world.deploy(blog, 'live', 'mirror/shop:1.1.0', 'prod');
    await world.deploy(shop, 'prod', 'acme/shop:1.1.0');

    expect(await count()).toBe(1);
    expect(await count(`pipelineId=${blog}`)).toBe(1);
  });

  it.each(['prod', 'production'])(
    'orders the columns up to %s, whichever stages a component lacks',
    async last => {
      if (last === 'production') {
        const owns = { clusters: [{ cluster: 'main', names: ['*-prod'] }] };
        await world
          .call('post', '/environments')
          .send({ name: last, owns })
          .expect(201);
      }
      const generate = (name: string, ...stages: string[]) =>
        world.generate(
          name,
          stages.map(stage => {
            const application = {
              cluster: 'main',
              namespace: 'argocd',
              name: `${name}-${stage}`,
            };
            return {
              name: stage,
              promotion: { strategy: 'external', argocd: application },
            };
          }),
        );
      await generate('shop', 'dev', 'test', 'qa', 'staging', 'prod');
      await generate('blog', 'dev', 'prod');
      await generate('web', 'dev');

      const { columns }: MatrixPage = await world.get('/fleet/matrix');

      expect(columns.map(it => it.name)).toEqual([
        'dev',
        'test',
        'qa',
        'staging',
        last,
      ]);
    },
  );
});
