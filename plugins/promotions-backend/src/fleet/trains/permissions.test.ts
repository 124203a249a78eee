import { Permission } from '@backstage/plugin-permission-common';
import {
  RESOURCE_TYPE_PROMOTIONS_STAGE,
  Train,
} from '@promotions/backstage-plugin-promotions-common';
import { ALLOW, BEN, DENY } from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';
import { approvalGate } from '@promotions/testkit/engine';
import { where } from '../../service/router/__testUtils__/hiddenWorld';
import { contents } from '../../service/router/__testUtils__/validRequests';
import { ShopOptions, shopWorld, summarize } from './__testUtils__/shopWorld';

describeSqlite('permissions in a train', databases => {
  async function setUp(options?: ShopOptions) {
    const shop = await shopWorld(await databases.create(), options);
    /** Gives Ben a permission only in the components of these teams. */
    const limit = (name: string, ...teams: string[]) => {
      shop.api.state.policy = (permission: Permission, user) => {
        if (user !== BEN || permission.name !== name) {
          return ALLOW;
        }
        const claims = teams.map(it => `group:default/team-${it}`);
        return teams.length > 0
          ? where(RESOURCE_TYPE_PROMOTIONS_STAGE, 'IS_ENTITY_OWNER', { claims })
          : DENY;
      };
    };
    return { ...shop, limit };
  }

  it.each([
    ['', 'promotions.promotion.create'],
    ['continue', 'promotions.promotion.create'],
    ['approve', 'promotions.gate.approve'],
    ['withdraw', 'promotions.promotion.abort'],
    ['rollback', 'promotions.promotion.create'],
    ['rollback', 'promotions.promotion.abort'],
  ])(
    'refuses POST /trains/%s without %s, and changes nothing',
    async (action, permission) => {
      const shop = await setUp({ gates: { db: [approvalGate('review')] } });
      const train = action ? await shop.create() : undefined;
      const { id, promotionId, plan } = train?.members[0] ?? {};
      const bodies: Record<string, object> = {
        '': shop.request,
        continue: { members: [{ id, action: 'leaveOut' }] },
        approve: { members: [{ id, promotionId, plan }] },
      };
      shop.limit(permission);
      await shop.api.settle();
      const before = await contents(shop.api);

      const { status, body } = await shop.post(
        train ? `/trains/${train.id}/${action}` : '/trains',
        bodies[action],
        BEN,
      );

      expect([status, body.error.message]).toEqual([
        403,
        expect.stringContaining(permission),
      ]);
      expect(await contents(shop.api)).toEqual(before);
    },
  );

  it('requests nothing if the user may not promote one member', async () => {
    const shop = await setUp();
    shop.limit('promotions.promotion.create', 'db', 'api');

    expect(summarize(await shop.preview({}, BEN))).toContain(
      'web 2.0.0 refused',
    );
    await expect(shop.create({}, BEN)).rejects.toThrow('403');
    expect(await shop.running()).toEqual([]);
  });

  it("does not let one team start the others' members by leaving out its own", async () => {
    const shop = await setUp();
    const { id } = await shop.create();
    await shop.api.finish(shop.ids.db, 'prod', 'Failed');
    shop.limit('promotions.promotion.create', 'db');

    await shop.proceed(id, 'db', 'leaveOut', {}, BEN).expect(403);
    await shop.proceed(id, 'db', 'retry', {}, BEN).expect(200);
    expect(await shop.running()).toEqual(['db']);
  });

  it('approves only the members that the user may approve, and only the plan that was shown', async () => {
    const review = [approvalGate('review')];
    const shop = await setUp({ gates: { db: review, web: review } });
    const { id } = await shop.create();
    shop.limit('promotions.gate.approve', 'db');
    const [db] = (await shop.read(id, BEN)).members;
    const stale = {
      id: db.id,
      promotionId: db.promotionId,
      plan: db.plan!.replace(/\w/g, '0'),
    };

    await shop
      .post(`/trains/${id}/approve`, { members: [stale] }, BEN)
      .expect(409);
    expect(summarize(await shop.approve(id, BEN))).toEqual([
      '1 db 2.0.0 ready',
      '2 api 2.0.0 ready',
      '3 web 2.0.0 needsApproval',
    ]);
  });

  it('rolls back only the members that the user may promote', async () => {
    const shop = await setUp();
    const { id } = await shop.create();
    await shop.deploy('db', '2.0.0');
    await shop.deploy('api', '2.0.0', 'Failed');
    shop.limit('promotions.promotion.create', 'db');

    const undo = await shop.rollBack(id, {}, BEN);

    expect(undo.members[0]).toMatchObject({
      state: 'failed',
      message: expect.stringContaining('may not promote'),
    });
    expect(await shop.running()).toEqual(['db']);
  });

  it('does not name a hidden stage that a member waits for', async () => {
    const health = {
      kind: 'condition',
      name: 'health',
      stage: 'staging',
      type: 'Healthy',
      equals: 'True',
      for: 3_600_000,
      sameFreight: false,
    } as const;
    const shop = await setUp({ gates: { db: [health] } });
    await shop.api
      .call(
        'put',
        `/pipelines/${shop.ids.db}/stages/staging/conditions/Healthy`,
      )
      .send({ status: 'True', ttl: '24h' })
      .expect(200);
    const { id, message } = await shop.create();
    shop.api.state.policy = ({ name }, user) =>
      user === BEN && name === 'promotions.stage.read'
        ? where(RESOURCE_TYPE_PROMOTIONS_STAGE, 'HAS_STAGE', {
            names: ['prod'],
          })
        : ALLOW;

    expect(message).toContain('staging');
    expect(JSON.stringify(await shop.read(id, BEN))).not.toContain('staging');
  });

  it('shows that a hidden member exists, and nothing else about it', async () => {
    const shop = await setUp();
    const { id } = await shop.create();
    await shop.deploy('db', '2.0.0', 'Failed');
    shop.api.state.hidden.set(BEN, 'component:default/db');
    const paths = [
      '/trains',
      `/trains/${id}`,
      `/trains/${id}/rollback`,
      `/pipelines/${shop.ids.api}/board`,
    ];

    const responses = await Promise.all([
      ...paths.map(path => shop.api.call('get', path, BEN).expect(200)),
      shop.post('/trains/preview', shop.request, BEN).expect(200),
    ]);

    expect(responses[1].body as Train).toMatchObject({
      hiddenMembers: 1,
      message: 'Stopped at a member that you cannot view.',
      actions: [],
    });
    expect(responses.map(it => it.text).join()).not.toMatch(
      new RegExp(`\\bdb\\b|${shop.ids.db}`),
    );
  });
});
