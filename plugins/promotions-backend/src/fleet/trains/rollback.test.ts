import { describeAnyDatabase } from '@promotions/testkit/databases';
import { Decision } from '@promotions/backstage-plugin-promotions-common';
import {
  COMPONENTS,
  ShopOptions,
  shopWorld,
  summarize,
} from './__testUtils__/shopWorld';

describeAnyDatabase('rolling a train back', databases => {
  const setUp = async (options?: ShopOptions) => {
    const shop = await shopWorld(await databases.create(), options);
    const { id } = await shop.create();
    const release = async () => {
      for (const name of COMPONENTS) {
        await shop.deploy(name, '2.0.0');
      }
    };
    return { shop, id, release };
  };

  it('goes in reverse, whatever the health, and leaves a stage that only moves forward', async () => {
    const { shop, id, release } = await setUp({
      stages: {
        db: ([staging, prod]) => [
          staging,
          { ...prod, promotion: { ...prod.promotion, forwardOnly: true } },
        ],
      },
    });
    await release();

    const undo = await shop.rollBack(id);

    expect(await shop.running()).toEqual(['web']);
    await shop.deploy('web', '1.0.0', 'Failed');
    expect(await shop.running()).toEqual(['api']);
    await shop.deploy('api', '1.0.0');
    expect(await shop.running()).toEqual([]);
    expect(summarize(await shop.read(undo.id))).toEqual([
      '1 web 1.0.0 failed',
      '2 api 1.0.0 released',
      '3 db leftOut',
    ]);
    expect(await shop.read(id)).toMatchObject({
      state: 'rolledBack',
      undoneBy: undo.id,
    });
  });

  it('waits for each deployment, ends after the last, and shows a failed one on both trains', async () => {
    const { shop, id, release } = await setUp();
    await release();
    const undo = await shop.rollBack(id, { leaveOut: [shop.memberId('db')] });

    await shop.api.finish(shop.ids.web, 'prod');
    expect(await shop.running()).toEqual([]);
    await shop.report('web', 'prod', '1.0.0');
    expect(await shop.running()).toEqual(['api']);
    await shop.api.finish(shop.ids.api, 'prod');
    await shop.api.settle();
    expect((await shop.read(undo.id)).state).toBe('running');
    await shop.report('api', 'prod', '1.0.0', 'Failed');
    await shop.api.settle();

    expect((await shop.read(undo.id)).message).toBe(
      'Ended without rolling back api and db.',
    );
    expect(summarize(await shop.read(id))).toEqual([
      '1 db 2.0.0 released',
      '2 api 2.0.0 failed',
      '3 web 2.0.0 rolledBack',
    ]);
  });

  it('takes back only what has landed, and marks only what has failed', async () => {
    const { shop, id } = await setUp();
    await shop.deploy('db', '2.0.0');
    await shop.deploy('api', '2.0.0', 'Failed');

    const undo = await shop.rollBack(id);
    await shop.deploy('api', '1.0.0');
    await shop.deploy('db', '1.0.0');

    expect(summarize(await shop.read(undo.id))).toEqual([
      '1 api 1.0.0 released',
      '2 db 1.0.0 released',
    ]);
    expect(summarize(await shop.read(id))).toEqual([
      '1 db 2.0.0 rolledBack',
      '2 api 2.0.0 rolledBack',
      '3 web 2.0.0 withdrawn',
    ]);
    expect((await shop.preview()).rows.map(it => it.message)).toEqual([
      undefined,
      ...Array(2).fill(
        '2.0.0: Rolled back in prod by ada. Choose the version to release it anyway.',
      ),
    ]);
  });

  it('takes back a version whose promotion is still running, without marking it', async () => {
    const { shop, id } = await setUp();
    await shop.deploy('db', '2.0.0');
    await shop.deploy('api', '2.0.0');
    const { promotionId } = (await shop.read(id)).members[2];
    await shop.api
      .knex('promotions')
      .where({ id: promotionId })
      .update({
        landing: JSON.stringify({
          state: 'landed',
          at: shop.api.state.now,
          failing: [],
        }),
      });

    const undo = await shop.rollBack(id, { mark: [] });
    await shop.api.finish(shop.ids.web, 'prod');
    for (const name of COMPONENTS.toReversed()) {
      expect(await shop.running()).toEqual([name]);
      await shop.deploy(name, '1.0.0');
    }

    expect((await shop.read(undo.id)).message).toBe('Rolled back in prod.');
    await expect(shop.create()).rejects.toThrow(
      /web: 2.0.0: Rolled back in prod/,
    );
  });

  it('warns of an unmarked version in its own stage only, and does not suggest it', async () => {
    const { shop, id, release } = await setUp();
    await release();
    await shop.rollBack(id);
    await shop.deploy('web', '1.0.0');

    const { body } = await shop.api.call(
      'get',
      `/pipelines/${shop.ids.web}/decisions?freight=2.0.0`,
    );

    expect(
      body.items.map((it: Decision) => [it.stage, it.warnings?.length]),
    ).toEqual([
      ['staging', undefined],
      ['prod', 1],
    ]);
    expect((await shop.prod('web')).suggestion?.freight).not.toBe(
      body.items[1].freight,
    );
  });

  it('says that a member of a released train was rolled back on its card', async () => {
    const { shop, id, release } = await setUp();
    await release();
    await shop.promote('api', 'prod', '1.0.0', { rollback: true }).expect(201);
    await shop.deploy('api', '1.0.0');

    expect(await shop.read(id)).toMatchObject({
      isPartlyReleased: false,
      message: 'Released to prod. Rolled back since: api.',
    });
  });

  it('says that later waves may need their own approval', async () => {
    const { shop, id, release } = await setUp();
    await release();
    await shop
      .post('/policies', {
        name: 'review',
        stages: ['prod'],
        gates: [{ name: 'review', approval: {} }],
      })
      .expect(201);

    expect((await shop.rollBack(id)).message).toBe(
      'Waiting for the approval of web. Each later wave may need its own approval.',
    );
  });

  it('does not wait for a later train in the same stages', async () => {
    const { shop, id, release } = await setUp();
    await release();
    await shop.ship('api', '3.0.0');
    await shop.ship('web', '3.0.0');
    await shop.create();

    await shop.rollBack(id, { mark: [] });

    expect(await shop.running()).toContain('web');
  });

  it('completes a partial rollback with a second one', async () => {
    const { shop, id, release } = await setUp();
    await release();
    const first = await shop.rollBack(id, { leaveOut: [shop.memberId('db')] });
    await shop.deploy('web', '1.0.0');
    await shop.deploy('api', '1.0.0');
    expect((await shop.read(id)).actions).toEqual(['rollBack']);

    const second = await shop.rollBack(id);
    await shop.deploy('db', '1.0.0');

    expect([second.id === first.id, ...summarize(second)]).toEqual([
      false,
      '1 db 1.0.0 running',
    ]);
    expect(await shop.read(id)).toMatchObject({
      actions: [],
      members: COMPONENTS.map(() => ({ state: 'rolledBack' })),
    });
  });

  it("keeps a user's own rollback when the undo that follows it is withdrawn", async () => {
    const { shop, id, release } = await setUp();
    await release();
    const windows = [{ from: shop.api.state.now.toISOString() }];
    await shop
      .post('/freezes', {
        name: 'now',
        reason: 'Busy.',
        stages: ['prod'],
        windows,
      })
      .expect(201);
    await shop
      .promote('web', 'prod', '1.0.0', {
        rollback: true,
        request: true,
        requestOverride: true,
      })
      .expect(201);

    const undo = await shop.rollBack(id);
    await shop.post(`/trains/${undo.id}/withdraw`).expect(200);

    expect((await shop.prod('web')).queue).toHaveLength(1);
  });

  it('names and leaves a member that has had a hotfix since', async () => {
    const { shop, id, release } = await setUp();
    await release();
    await shop.ship('web', '2.0.1');
    await shop.ship('web', '2.0.1', 'prod');

    const undo = await shop.rollBack(id);

    expect(undo.members[0]).toMatchObject({
      state: 'leftOut',
      message: expect.stringContaining('prod got 2.0.1 after the train'),
    });
    expect(await shop.running()).toEqual(['api']);
  });

  it('pauses automation in each stage that goes back', async () => {
    const { shop, id, release } = await setUp();
    await release();
    await shop
      .post('/policies', {
        name: 'auto',
        stages: ['prod'],
        autoPromotion: true,
      })
      .expect(201);

    await shop.rollBack(id, { mark: [] });
    for (const name of COMPONENTS.toReversed()) {
      await shop.deploy(name, '1.0.0');
    }
    await shop.ship('web', '2.1.0');

    expect(await shop.running()).toEqual([]);
  });

  it('leaves out a member on request, and answers a repeated request with the same undo', async () => {
    const { shop, id, release } = await setUp();
    await release();

    const undo = await shop.rollBack(id, { leaveOut: [shop.memberId('web')] });

    expect(await shop.running()).toEqual(['api']);
    expect((await shop.rollBack(id)).id).toBe(undo.id);
  });

  it("does not delay a card's rollback, which stops the train", async () => {
    const { shop, id } = await setUp();
    await shop.deploy('db', '2.0.0');

    await shop.promote('db', 'prod', '1.0.0', { rollback: true }).expect(201);
    expect(await shop.running()).toEqual(['db', 'api']);
    await shop.deploy('db', '1.0.0');
    await shop.deploy('api', '2.0.0');

    expect(await shop.running()).toEqual([]);
    expect((await shop.read(id)).state).toBe('stopped');
  });

  it("does not delay a card's rollback in a later wave of the undo", async () => {
    const { shop, id, release } = await setUp();
    await release();
    const undo = await shop.rollBack(id);

    await shop.promote('db', 'prod', '1.0.0', { rollback: true }).expect(201);
    for (const name of ['db', 'web', 'api'] as const) {
      await shop.deploy(name, '1.0.0');
    }

    expect(await shop.running()).toEqual([]);
    expect((await shop.read(undo.id)).state).toBe('released');
  });
});
