import { describeEachDatabase } from '@promotions/testkit/databases';
import { at, storeWithPipeline, when } from '@promotions/testkit/fixtures';
import { readHealth, failingSenders } from './health';

describeEachDatabase('readHealth', databases => {
  it('reports the length and lag of each queue', async () => {
    // The pipeline was just declared and has not been evaluated.
    const { store } = await storeWithPipeline(databases);

    const early = await readHealth(store, when(60));
    expect(early).toMatchObject({ status: 'ok', at: at(60) });
    expect(early.queues).toEqual([
      { name: 'passes', waiting: 1, lagMs: 60_000 },
      { name: 'work', waiting: 0, lagMs: 0 },
      { name: 'outbox', waiting: expect.any(Number), lagMs: 60_000 },
      { name: 'events', waiting: 0, lagMs: 0 },
    ]);
  });

  it('reports behind when the lag exceeds a minute', async () => {
    const { store } = await storeWithPipeline(databases);

    expect((await readHealth(store, when(61))).status).toBe('behind');
  });

  it('counts the configured senders that cannot be polled', async () => {
    const { store } = await storeWithPipeline(databases);
    await store.saveSenderPoll('eu', undefined, when(1));
    await store.saveSenderPoll('us', 'No answer.', when(1));
    await store.saveSenderPoll('removed', 'No answer.', when(1));

    const health = (names: string[]) => readHealth(store, when(2), 1, names);
    expect((await health(['eu', 'us', 'new'])).asked).toEqual({
      senders: 3,
      failing: 1,
    });
    expect(await health([])).not.toHaveProperty('asked');
    expect(await failingSenders(store, ['eu', 'us'], when(5))).toEqual(
      new Map([['us', 4_000]]),
    );
  });

  it('reports down when the database is unavailable', async () => {
    const { store, database } = await storeWithPipeline(databases);
    await database.knex.destroy();

    expect(await readHealth(store, when(1))).toEqual({
      status: 'down',
      at: at(1),
      queues: [],
    });
  });
});
