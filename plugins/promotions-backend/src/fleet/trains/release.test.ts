import { BEN } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { approvalGate } from '@promotions/testkit/engine';
import { Stage } from '@promotions/backstage-plugin-promotions-common';
import { ShopOptions, shopWorld, summarize } from './__testUtils__/shopWorld';
import { OutboxRecorder } from '../../integrations/outbox/__testUtils__/OutboxRecorder';

const HOUR = 3_600_000;

function withPush(stage: Stage): Stage {
  const steps = stage.promotion.steps.map(it => ({ ...it, uses: 'git-push' }));
  return { ...stage, promotion: { ...stage.promotion, steps } };
}

describeAnyDatabase('a train that goes out', databases => {
  const setUp = async (options?: ShopOptions) =>
    shopWorld(await databases.create(), options);
  const review = [approvalGate('review')];

  it('starts each wave when the one before it is verified', async () => {
    const shop = await setUp();
    const { id } = await shop.create();

    expect(await shop.running()).toEqual(['db']);
    await shop.api.finish(shop.ids.db, 'prod');
    expect(await shop.running()).toEqual([]);
    await shop.report('db', 'prod', '2.0.0');
    expect(await shop.running()).toEqual(['api']);
    expect(await shop.read(id)).toMatchObject({
      state: 'running',
      isPartlyReleased: true,
    });
    expect((await shop.prod('web')).train).toMatchObject({
      id,
      title: 'Week 2',
    });
    await shop.deploy('api', '2.0.0');
    await shop.deploy('web', '2.0.0');

    expect(await shop.read(id)).toMatchObject({
      state: 'released',
      isPartlyReleased: false,
      message: 'Released to prod.',
    });
    expect((await shop.prod('web')).train).toBeUndefined();
  });

  it('starts nothing until the last member is approved, by someone else', async () => {
    const shop = await setUp({ gates: { db: review, web: review } });
    const { id, members } = await shop.create();
    expect(members.flatMap(it => it.actions)).not.toContain('approve');

    await shop
      .post(
        `/pipelines/${shop.ids.db}/approvals`,
        {
          stage: 'prod',
          freight: '2.0.0',
          gate: 'review',
          decision: 'approve',
        },
        BEN,
      )
      .expect(200);
    expect(await shop.running()).toEqual([]);
    expect((await shop.read(id)).message).toBe(
      'Waiting for the approval of web.',
    );

    await shop.approve(id, BEN);
    expect(await shop.running()).toEqual(['db']);
  });

  it('sends approvers one notification, and the requester one for a stop', async () => {
    const shop = await setUp({
      gates: { db: review, api: review, web: review },
    });
    const drain = async () =>
      (await OutboxRecorder.drain(shop.api)).map(it => it.title);
    await drain();

    const { id } = await shop.create();
    await shop.api.settle();
    expect(await drain()).toEqual([
      'The train “Week 2” needs approval for prod.',
    ]);

    await shop.approve(id, BEN);
    await shop.deploy('db', '2.0.0', 'Failed');
    await shop.report('db', 'prod', '2.0.0', 'Failed');
    await shop.api.settle();
    expect((await drain()).filter(it => it.includes('Week 2'))).toEqual([
      'The train “Week 2” no longer waits for approval.',
      'The train “Week 2” has stopped.',
    ]);
  });

  it('notifies the requester again if a rerun of the tasks fails', async () => {
    const withTask = (stage: Stage): Stage => ({
      ...stage,
      promotionTasks: [
        {
          id: 'smoke',
          name: 'Smoke',
          steps: stage.promotion.steps,
          blocking: true,
        },
      ],
    });
    const shop = await setUp({
      stages: { db: ([staging, prod]) => [staging, withTask(prod)] },
    });
    const { api } = shop;
    const failTask = async () => {
      const { items } = await api.store.listRuns(shop.ids.db, {
        stage: 'prod',
        limit: 1,
      });
      const tasks = await api.store.listTasks(items[0].id);
      await api.finishTask(
        tasks.find(it => it.state !== 'Failed')!.id,
        'Failed',
      );
      await api.settle();
      return (await OutboxRecorder.drain(api)).filter(it =>
        it.title.includes('has stopped'),
      );
    };
    const { id } = await shop.create();
    await shop.deploy('db', '2.0.0');
    expect(await failTask()).toHaveLength(1);

    await shop.proceed(id, 'db', 'retry').expect(200);
    await api.settle();

    expect(await failTask()).toHaveLength(1);
  });

  it('stops at a failure, and goes on after a retry', async () => {
    const shop = await setUp();
    const { id } = await shop.create();
    await shop.deploy('db', '2.0.0');
    await shop.api.finish(shop.ids.api, 'prod', 'Failed');

    expect(await shop.running()).toEqual([]);
    expect(await shop.read(id)).toMatchObject({
      state: 'stopped',
      isPartlyReleased: true,
      waitsFor: [shop.memberId('api')],
    });

    await shop.proceed(id, 'api', 'retry').expect(200);
    await shop.deploy('api', '2.0.0');
    expect(await shop.running()).toEqual(['web']);
  });

  it('takes a fix, which needs its own approval', async () => {
    const shop = await setUp({ gates: { api: review } });
    const { id } = await shop.create();
    await shop.approve(id, BEN);
    await shop.deploy('db', '2.0.0');
    await shop.deploy('api', '2.0.0', 'Failed');
    await shop.ship('api', '2.0.1');

    const { body } = await shop
      .proceed(id, 'api', 'replace', { freight: ['2.0.1'] })
      .expect(200);
    expect(summarize(body)).toContain('2 api 2.0.1 needsApproval');
    await shop.approve(id, BEN);
    await shop.deploy('api', '2.0.1');
    expect(await shop.running()).toEqual(['web']);
  });

  it('starts no fix after an earlier member was rolled back', async () => {
    const shop = await setUp({ gates: { api: review } });
    const { id } = await shop.create();
    await shop.approve(id, BEN);
    await shop.deploy('db', '2.0.0');
    await shop.deploy('api', '2.0.0', 'Failed');
    await shop.ship('api', '2.0.1');
    await shop
      .proceed(id, 'api', 'replace', { freight: ['2.0.1'] })
      .expect(200);
    await shop.promote('db', 'prod', '1.0.0', { rollback: true }).expect(201);
    await shop.deploy('db', '1.0.0');

    await shop.approve(id, BEN);

    expect(await shop.running()).toEqual([]);
    expect((await shop.read(id)).waitsFor).toEqual([shop.memberId('db')]);
  });

  it('does not take the old version as a fix', async () => {
    const shop = await setUp();
    const { id } = await shop.create();

    const { body } = await shop
      .proceed(id, 'web', 'replace', { freight: ['1.0.0'] })
      .expect(409);

    expect(body.error.message).toContain('Leave the member out instead.');
  });

  it('goes on without a failed member that is left out', async () => {
    const shop = await setUp();
    const { id } = await shop.create();
    await shop.api.finish(shop.ids.db, 'prod', 'Failed');

    await shop.proceed(id, 'db', 'leaveOut').expect(200);

    expect(await shop.running()).toEqual(['api']);
  });

  it('offers no retry that would deploy nothing, and says what a member that is left out has left in git', async () => {
    const shop = await setUp({
      stages: { db: ([staging, prod]) => [staging, withPush(prod)] },
    });
    const { id } = await shop.create();
    await shop.deploy('db', '2.0.0', 'Failed');
    expect((await shop.read(id)).members[0]).toMatchObject({
      message: expect.stringContaining('retry in your deployment tool'),
      actions: ['replace', 'leaveOut'],
    });

    await shop.proceed(id, 'db', 'leaveOut').expect(200);
    await shop.deploy('api', '2.0.0');
    await shop.deploy('web', '2.0.0');

    const train = await shop.read(id);
    expect(train).toMatchObject({
      message: 'Released to prod, except db.',
      isPartlyReleased: true,
    });
    expect(train.members[0].message).toContain('stays, also in git');
  });

  it('waits for a user if nothing shows that a member runs', async () => {
    const shop = await setUp({
      stages: {
        db: ([staging, prod]) => [
          staging,
          { ...withPush(prod), targets: [], requiredTargets: 0 },
        ],
      },
    });
    const { id } = await shop.create();
    await shop.api.finish(shop.ids.db, 'prod');

    expect(await shop.running()).toEqual([]);
    expect((await shop.read(id)).message).toContain(
      'Nothing shows that the version runs',
    );
    await shop.proceed(id, 'db', 'goOn').expect(200);
    expect(await shop.running()).toEqual(['api']);
  });

  it('waits out a freeze between waves, and then needs the earlier members to be healthy', async () => {
    const shop = await setUp({
      stages: {
        db: ([staging, prod]) => [staging, { ...prod, healthy: ['Healthy'] }],
      },
    });
    const reportHealth = (status: string) =>
      shop.api
        .call('put', `/pipelines/${shop.ids.db}/stages/prod/conditions/Healthy`)
        .send({ status, ttl: '24h' })
        .expect(200);
    const { id } = await shop.create();
    const { now } = shop.api.state;
    const windows = [
      {
        from: now.toISOString(),
        to: new Date(now.getTime() + HOUR).toISOString(),
      },
    ];
    await shop
      .post('/freezes', {
        name: 'lunch',
        reason: 'Lunch.',
        stages: ['prod'],
        windows,
      })
      .expect(201);
    await shop.deploy('db', '2.0.0');
    await reportHealth('True');
    expect(await shop.running()).toEqual([]);
    expect(await shop.read(id)).toMatchObject({
      state: 'waiting',
      message: expect.stringContaining('Frozen until'),
    });

    await reportHealth('False');
    shop.api.pass(HOUR);
    expect(await shop.running()).toEqual([]);
    expect((await shop.read(id)).message).toContain('prod is unhealthy');

    await reportHealth('True');
    expect(await shop.running()).toEqual(['api']);
  });

  it("treats a request of a member's version as that member, and asks to confirm another", async () => {
    const shop = await setUp();
    await shop.create();
    await shop.ship('web', '2.1.0');

    await shop.promote('web', 'prod', '2.0.0', { request: true });
    expect(await shop.running()).toEqual(['db']);
    const refused = await shop.promote('web', 'prod', '2.1.0').expect(409);
    expect(refused.body.error.message).toContain('“Week 2”');
    await shop
      .promote('web', 'prod', '2.1.0', { outsideTrain: true })
      .expect(201);
    expect(await shop.running()).toEqual(['db', 'web']);
  });

  it('keeps a policy out of its stages, also after it is withdrawn', async () => {
    const shop = await setUp();
    const { id } = await shop.create();
    await shop
      .post('/policies', {
        name: 'auto',
        stages: ['prod'],
        autoPromotion: true,
      })
      .expect(201);
    await shop.ship('web', '2.1.0');
    expect(await shop.running()).toEqual(['db']);

    const { body } = await shop.post(`/trains/${id}/withdraw`).expect(200);
    await shop.deploy('db', '2.0.0');

    expect(summarize(body)).toEqual([
      '1 db 2.0.0 running',
      '2 api 2.0.0 withdrawn',
      '3 web 2.0.0 withdrawn',
    ]);
    expect(await shop.running()).toEqual([]);
    expect((await shop.prod('api')).holds).toHaveLength(1);
  });

  it('names the train in the change log', async () => {
    const shop = await setUp();
    const { id } = await shop.create();
    await shop.deploy('db', '2.0.0');

    const { body } = await shop.api.call('get', '/change-log').expect(200);

    expect(body.items).toContainEqual(
      expect.objectContaining({ train: { id, title: 'Week 2' } }),
    );
  });
});
