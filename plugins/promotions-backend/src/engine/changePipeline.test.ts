import { describeSqlite } from '@promotions/testkit/databases';
import { aPolicy, createTestEngine } from '@promotions/testkit/engine';
import { pendingEvent } from '@promotions/testkit/fixtures';
import { changePipeline } from './changePipeline';

describeSqlite('a change that defers events', databases => {
  it('starts nothing while an event is pending, and makes the pipeline due', async () => {
    const { id, access, store, createFreight } = await createTestEngine(
      databases,
    );
    await createFreight('1.0.0');
    const policy = aPolicy('all', { autoPromotion: true });
    Object.assign(access.configured, { policies: [policy] });
    await store.insertEvents([pendingEvent(id, 1)], access.now());
    const change = (deferEvents: boolean) =>
      changePipeline(access, id, () => ({ result: 0 }), { deferEvents });

    await change(true);
    expect(await store.readSnapshot(id)).toMatchObject({
      promotions: [],
      events: [{}],
      wakeAt: access.now().toISOString(),
    });

    await change(false);
    expect(await store.readSnapshot(id)).toMatchObject({
      promotions: [{ stage: 'dev' }],
      events: [],
    });
  });
});
