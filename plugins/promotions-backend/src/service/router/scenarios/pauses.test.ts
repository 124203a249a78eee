import { isPermission } from '@backstage/plugin-permission-common';
import {
  holdManagePermission,
  promotionCreatePermission,
} from '@promotions/backstage-plugin-promotions-common';
import { permissionToLift } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ADA,
  ALLOW,
  autoPromotionPolicy,
  BEN,
  createTestApi,
  DENY,
} from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';

const MANAGER = 'user:default/rita';

describeSqlite('resuming automation', databases => {
  /** Ada may promote, the manager may also manage holds, and Ben neither. */
  async function setUp() {
    const database = await databases.create();
    const api = await createTestApi(database);
    api.state.configured.policies = [
      autoPromotionPolicy('dev', { stages: ['dev'] }),
    ];
    api.state.policy = (permission, user) =>
      (isPermission(permission, holdManagePermission) && user !== MANAGER) ||
      (isPermission(permission, promotionCreatePermission) && user === BEN)
        ? DENY
        : ALLOW;
    for (const version of ['1.0.0', '1.1.0']) {
      await api.freight(version);
      await api.settle();
      await api.finish(api.id, 'dev');
      api.pass(1000);
    }
    const hold = `/pipelines/${api.id}/stages/dev/holds/app`;
    return {
      api,
      knex: database.knex,
      pause: () => api.call('put', hold, MANAGER).send({}).expect(200),
      resume: async (user: string) =>
        (await api.call('delete', hold, user)).status,
      rollBack: () =>
        api
          .call('post', `/pipelines/${api.id}/promotions`)
          .send({ stage: 'dev', freight: '1.0.0', rollback: true })
          .expect(201),
    };
  }

  it('needs only the permission to promote after a rollback', async () => {
    const { knex, rollBack, resume } = await setUp();
    await rollBack();

    // Replicas and clients of 1.0.0 know only the cause `outsideChange`.
    expect(await knex('holds').pluck('cause')).toEqual([null]);
    expect(await resume(BEN)).toBe(403);
    expect(await resume(ADA)).toBe(204);
  });

  it('needs only the permission to promote after restoring an outside change', async () => {
    const { api, knex, pause, resume } = await setUp();
    await pause();
    await knex('holds').update({
      held_by: 'promotions',
      cause: 'outsideChange',
      explicit: null,
    });
    await api.freight('1.2.0');

    await api
      .call('post', `/pipelines/${api.id}/promotions`)
      .send({ stage: 'dev', freight: '1.1.0' })
      .expect(201);

    const { body } = await api.call('get', `/pipelines/${api.id}/board`);
    expect(body.stages[0].holds).toMatchObject([
      { by: ADA, after: 'outsideChange' },
    ]);
    expect(await resume(ADA)).toBe(204);
  });

  it('needs the hold permission after a deliberate pause, even after a rollback', async () => {
    const { pause, rollBack, resume } = await setUp();
    await pause();
    expect(await resume(ADA)).toBe(403);

    await rollBack();
    expect(await resume(ADA)).toBe(403);
    expect(await resume(MANAGER)).toBe(204);
  });

  it.each([
    { by: 'promotions', cause: 'outsideChange' as const },
    { by: 'policy:careful' },
  ])('needs only the permission to promote after a pause by $by', hold => {
    expect(
      permissionToLift({ stage: 'dev', origin: 'app', at: '', ...hold }),
    ).toBe('promote');
  });
});
