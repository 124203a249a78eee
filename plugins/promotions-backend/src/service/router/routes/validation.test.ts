import { ADA, ALLOW, createTestApi, DENY } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';

describeAnyDatabase('POST /validate', databases => {
  it('requires access to the entity, its documents and all its stages', async () => {
    const { call, state } = await createTestApi(await databases.create(), {
      pipeline: null,
    });
    const entityRef = 'component:default/podinfo';
    const statusWithout = async (denied?: string) => {
      state.policy = ({ name }) => (name === denied ? DENY : ALLOW);
      return (await call('post', '/validate').send({ entityRef, document: '' }))
        .status;
    };

    expect(await statusWithout()).toBe(200);
    expect(await statusWithout('promotions.pipeline.read')).toBe(404);
    expect(await statusWithout('promotions.pipeline.refresh')).toBe(403);
    expect(await statusWithout('promotions.stage.read')).toBe(403);
    state.hidden.set(ADA, entityRef);
    expect(await statusWithout()).toBe(404);
  });
});
