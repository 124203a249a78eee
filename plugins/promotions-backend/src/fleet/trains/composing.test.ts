import { Stage } from '@promotions/backstage-plugin-promotions-common';
import { declared } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { brokenDocument } from '@promotions/testkit/fixtures';
import {
  COMPONENTS,
  ShopOptions,
  shopWorld,
  summarize,
} from './__testUtils__/shopWorld';

describeAnyDatabase('composing a train', databases => {
  const setUp = async (options?: ShopOptions) =>
    shopWorld(await databases.create(), options);

  it('takes what staging runs, and not the newest build, in the order of the catalog', async () => {
    const shop = await setUp();
    await shop.build('api', '3.0.0');

    const plan = await shop.preview();

    expect(summarize(plan)).toEqual([
      '1 db 2.0.0 member',
      '2 api 2.0.0 member',
      '3 web 2.0.0 member',
    ]);
    expect(plan.rows[0].replaces).toMatchObject([{ version: '1.0.0' }]);
    expect(await shop.running()).toEqual([]);
  });

  it('skips a member that has its version, and keeps the order through it', async () => {
    const shop = await setUp();
    await shop.ship('api', '2.0.0', 'prod');

    expect(summarize(await shop.preview())).toEqual([
      '1 db 2.0.0 member',
      '2 web 2.0.0 member',
      'api 2.0.0 skipped',
    ]);
  });

  it('names a component whose document is invalid', async () => {
    const shop = await setUp();
    const { id } = await shop.api.store.savePipelineDocument(
      brokenDocument({
        entityRef: 'component:default/db',
        ref: 'url:https://git.example.com/jobs.yaml',
      }),
      shop.api.state.now,
    );

    const { rows } = await shop.preview({
      system: undefined,
      pipelines: ['web', id],
    });

    expect(rows[1]).toMatchObject({
      status: 'skipped',
      message: 'Its pipeline document is invalid.',
    });
  });

  it('needs a choice while staging is deploying, and creates nothing', async () => {
    const shop = await setUp();
    await shop.build('api', '3.0.0');
    await shop.promote('api', 'staging', '3.0.0').expect(201);

    await expect(shop.create()).rejects.toThrow(
      /409.*api: A release to staging is still in progress/,
    );
    expect((await shop.api.call('get', '/trains')).body.items).toEqual([]);

    const train = await shop.create({
      members: [{ pipeline: 'api', freight: ['2.0.0'] }],
    });
    expect(summarize(train)).toContain('2 api 2.0.0 ready');
  });

  it('refuses a member with an open promotion, unless it is left out', async () => {
    const shop = await setUp();
    await shop.promote('web', 'prod', '2.0.0').expect(201);

    expect(summarize(await shop.preview())).toContain('web 2.0.0 refused');
    const train = await shop.create({
      members: [{ pipeline: 'web', leaveOut: true }],
    });
    expect(train.members.map(it => it.pipeline.name)).toEqual(['db', 'api']);
  });

  it('leaves a later stage of the destination for the next train', async () => {
    const inProduction = (stage: Stage) => ({
      ...stage,
      environment: 'production',
    });
    const shop = await setUp({
      stages: {
        web: ([staging, prod]) => [
          staging,
          ...[prod, declared('prod-us', ['prod'])].map(inProduction),
        ],
      },
    });
    await shop
      .post('/environments', {
        name: 'production',
        owns: { targets: ['prod*'] },
      })
      .expect(201);

    const { rows } = await shop.preview({
      system: undefined,
      pipelines: ['web'],
      environment: 'production',
    });

    expect(rows.map(it => [it.stage, it.status])).toEqual([
      ['prod', 'member'],
      ['prod-us', 'later'],
    ]);
  });

  it('returns the same train for a repeated request', async () => {
    const shop = await setUp();
    const first = await shop.create();
    await shop.deploy('db', '2.0.0');

    expect((await shop.create()).id).toBe(first.id);
  });

  it('fails if the versions have changed since the preview', async () => {
    const shop = await setUp();
    const { digest } = await shop.preview();
    await shop.ship('web', '2.1.0');

    await expect(shop.create({ digest })).rejects.toThrow(
      'have changed since the preview',
    );
  });

  it('waits for a dependency requirement that an earlier member satisfies, and keeps that order', async () => {
    const shop = await setUp({
      gates: {
        web: [
          {
            kind: 'dependency',
            name: 'needs',
            relation: 'dependsOn',
            stage: 'prod',
            constraint: '>=2.0.0',
          },
        ],
      },
    });
    const reordered = await shop.preview({
      members: [{ pipeline: 'web', wave: 1 }],
    });
    expect(summarize(reordered)).toContain('1 web 2.0.0 refused');

    const { id } = await shop.create();
    for (const name of COMPONENTS) {
      expect(await shop.running()).toEqual([name]);
      await shop.deploy(name, '2.0.0');
    }
    expect((await shop.read(id)).state).toBe('released');
  });

  it('knows the later requirements of a member that waits for a dependency', async () => {
    const needs = {
      kind: 'dependency',
      name: 'needs',
      relation: 'dependsOn',
      stage: 'prod',
      constraint: '>=2.0.0',
    } as const;
    const shop = await setUp({
      gates: { web: [needs, { kind: 'lock', name: 'alone', lock: 'db' }] },
    });
    await shop.create();

    const [{ decision }] = (await shop.prod('web')).queue;

    expect(decision.requirements.map(it => it.status)).not.toContain(
      'NotEvaluated',
    );
  });

  it('continues a released train with its versions, also with those that it skipped', async () => {
    const withRegion = (stages: Stage[]) => [
      ...stages,
      declared('asia', ['prod']),
    ];
    const shop = await setUp({
      stages: { db: withRegion, api: withRegion, web: withRegion },
    });
    await shop.ship('api', '2.0.0', 'prod');
    const { id } = await shop.create();
    await shop.deploy('db', '2.0.0');
    await shop.deploy('web', '2.0.0');
    await shop.ship('web', '3.0.0');
    await shop.ship('web', '3.0.0', 'prod');

    expect((await shop.read(id)).onward).toEqual(['asia']);
    expect(
      summarize(
        await shop.preview({
          system: undefined,
          continues: id,
          environment: 'asia',
        }),
      ),
    ).toEqual([
      '1 db 2.0.0 member',
      '2 api 2.0.0 member',
      '3 web 2.0.0 member',
    ]);
  });

  it.each([
    [{ system: 'shpo' }, 'no component of shpo has a pipeline'],
    [
      { environment: 'prd' },
      'no selected pipeline has a stage in prd. Use staging or prod.',
    ],
    [{ pipelines: ['db'] }, 'Give exactly one of'],
  ])('names the cause for %j', async (request, message) => {
    await expect((await setUp()).preview(request)).rejects.toThrow(message);
  });
});
