import { Board } from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { createTestApi } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { expectResponse } from '../__testUtils__/expectResponse';

describeAnyDatabase('a policy with maxAutoChange', databases => {
  it('promotes patches, and leaves larger changes to a person', async () => {
    const { call, id, freight, settle, finish } = await createTestApi(
      await databases.create(),
    );
    const dev = async () => {
      await settle();
      const { body } = await call('get', `/pipelines/${id}/board`);
      return (body as Board).stages[0];
    };
    const promote = async (version: { id: string }) => {
      await call('post', `/pipelines/${id}/promotions`)
        .send({ stage: 'dev', freight: version.id })
        .expect(201);
      await finish(id, 'dev');
    };

    const policy = { name: 'patches', stages: ['dev'], maxAutoChange: 'patch' };
    const invalid = await call('post', '/policies').send({
      ...policy,
      autoRollback: true,
    });
    expect(invalid.text).toContain('has no effect without autoPromotion');
    const created = await call('post', '/policies').send({
      ...policy,
      autoPromotion: true,
    });
    expectResponse(created, operations.createPolicy, 201);

    const first = await freight('1.9.0');
    expect((await dev()).autoPromotion.manualReason).toContain(
      'dev has no version to compare it with',
    );
    await promote(first);

    const major = await freight('2.0.0');
    const message =
      '2.0.0 needs a manual promotion: it is a major change from 1.9.0. Policy patches limits automatic promotion to patch changes.';
    expect(await dev()).toMatchObject({
      queue: [],
      suggestion: { freight: major.id, verdict: 'Eligible' },
      autoPromotion: { maxAutoChange: 'patch', manualReason: message, message },
    });

    const hotfix = await freight('1.9.1');
    expect((await dev()).promotion?.freight).toEqual([hotfix.id]);
    await finish(id, 'dev');

    await promote(major);
    const next = await freight('2.0.1');
    expect(await dev()).toMatchObject({
      holds: [],
      promotion: { freight: [next.id] },
    });
  });
});
