import { Board } from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { createTestApi } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { expectResponse } from '../__testUtils__/expectResponse';

const policy = { name: 'careful', stages: ['dev'], autoRollback: true };

describeAnyDatabase('a policy with rollbackOn', databases => {
  it('applies until a replacement omits the key', async () => {
    const { call, id } = await createTestApi(await databases.create());
    const rollbackOfDev = async () => {
      const { body } = await call('get', `/pipelines/${id}/board`);
      return (body as Board).stages[0].autoRollback;
    };

    const rollbackOn = ['deployment', 'health'];
    const created = await call('post', '/policies').send({
      ...policy,
      rollbackOn,
    });
    expectResponse(created, operations.createPolicy, 201);
    expect(created.body.rollbackOn).toEqual(rollbackOn);
    expect(await rollbackOfDev()).toMatchObject({
      triggers: rollbackOn,
      message:
        'If a deployment or a health check fails and the failure lasts 1m, the policy careful rolls dev back once, to the last good version.',
    });

    const replaced = await call('put', `/policies/${created.body.id}`)
      .send(policy)
      .expect(200);
    expect(replaced.body).not.toHaveProperty('rollbackOn');
    expect((await rollbackOfDev()).triggers).toEqual([
      'deployment',
      'verification',
      'health',
      'steps',
    ]);

    const log = await call('get', operations.listChangeLog.path).expect(200);
    expect(log.body.items).toContainEqual(
      expect.objectContaining({
        outcome: 'Changed',
        changes: expect.arrayContaining([
          expect.objectContaining({
            path: expect.stringContaining('rollbackOn'),
          }),
        ]),
      }),
    );
  });

  it.each([
    [{ rollbackOn: ['helth'] }, /rollbackOn.*deployment.*verification/],
    [{ rollbackOn: [] }, /rollbackOn.*at least one kind of failure/],
    [
      { rollbackOn: ['health'], autoRollback: undefined, autoPromotion: true },
      /rollbackOn.*has no effect without autoRollback/,
    ],
  ])('is rejected with %j', async (fields, message) => {
    const { call } = await createTestApi(await databases.create());
    const { body } = await call('post', '/policies')
      .send({ ...policy, ...fields })
      .expect(400);
    expect(body.error.message).toMatch(message);
  });
});
