import {
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import {
  ADA,
  CLUSTER,
  createTestEngine,
  createTestResolver,
  until,
} from '@promotions/testkit/engine';
import { pendingEvent } from '@promotions/testkit/fixtures';

async function setUp(databases: TestDatabases) {
  const test = await createTestEngine(databases);
  const { id, store, access } = test;
  const receivedAt = access.now().toISOString();
  const { pipelineId, ...event } = pendingEvent(id, 1, { receivedAt });
  await store.insertReports([{ pipelineId, event }], access.now());
  const events = async () => (await store.readSnapshot(id))!.events;
  return { ...test, events };
}

describeEachDatabase('a stored report', databases => {
  it('counts as backlog until it is taken over from a stopped replica', async () => {
    const { reports, store, access, events, advanceSeconds } =
      await setUp(databases);
    await reports.resolveDue();
    expect(await events()).toEqual([]);
    expect(await store.readLag(access.now())).toMatchObject({
      pendingEvents: 1,
    });

    advanceSeconds(10);
    await reports.resolveDue();

    expect(await events()).toMatchObject([{ id: 'e-1' }]);
    expect(await store.pipelinesWithDueReports(access.now())).toEqual([]);
  });

  it('is retried with a few other pipelines at a time', async () => {
    const { access } = await setUp(databases);
    const ids = Array.from({ length: 100 }, (_, n) => `p${n}`);
    jest.spyOn(access.store, 'pipelinesWithDueReports').mockResolvedValue(ids);
    const read = jest.spyOn(access.store, 'readReports');

    await createTestResolver(access).resolveDue();

    const batches = read.mock.calls.map(([batch]) => batch);
    expect(batches.flat()).toEqual(ids);
    expect(Math.max(...batches.map(it => it.length))).toBeLessThanOrEqual(10);
  });

  it('reaches the engine once if two replicas resolve it', async () => {
    const { id, engine, store, access, events, advanceSeconds } =
      await setUp(databases);
    const [[report]] = await store.readReports([id]);
    advanceSeconds(10);
    await createTestResolver(access).resolveDue();
    await engine.reconcile(id);

    await store.saveResolutions(
      [{ report, event: report.event }],
      access.now(),
    );

    expect(await events()).toEqual([]);
  });

  it('is deferred if its resolution throws, so that a failure blocks no promotion', async () => {
    const { id, store, access } = await createTestEngine(databases);
    const reports = createTestResolver({
      ...access,
      setup: {
        problemsOf: () => {
          throw new Error('Unexpected');
        },
        check: async () => {},
        refresh: () => {},
      },
    });
    await reports.accept(
      {
        id: 'failure',
        at: access.now().toISOString(),
        pipeline: id,
        stage: 'dev',
        target: 'dev',
        revision: 'b'.repeat(40),
        phase: 'Failed',
      },
      CLUSTER,
    );

    expect(await store.readSnapshot(id)).toMatchObject({
      events: [{ id: 'failure' }],
      unresolvedFailures: [{ isDeferred: true }],
    });
  });

  it('is deferred and retried while its commit cannot be read', async () => {
    const test = await createTestEngine(databases);
    const { id, engine, store, access, advanceSeconds } = test;
    const artifacts = [
      {
        kind: 'commit' as const,
        repository: 'https://git.example.com/shop',
        commit: 'a'.repeat(40),
      },
    ];
    const { freight } = await engine.createFreight(id, { artifacts }, ADA);
    await engine.createPromotion(
      id,
      { stage: 'dev', freight: freight.id },
      ADA,
    );
    const held = jest.fn().mockRejectedValue(new Error('502 Bad Gateway'));
    const reports = createTestResolver(access, { histories: () => [{ held }] });
    const at = access.now().toISOString();
    const event = {
      id: 'failure',
      at,
      pipeline: id,
      stage: 'dev',
      target: 'dev',
      revision: 'b'.repeat(40),
      phase: 'Failed' as const,
    };
    const target = async () => {
      await engine.reconcile(id);
      return (await test.snapshot()).targets[0];
    };

    expect(await reports.accept(event, CLUSTER)).toMatchObject({ status: 202 });
    expect(await target()).toMatchObject({ phase: 'Failed', drift: false });
    expect((await target()).freight).toBeUndefined();

    held.mockResolvedValue(['a'.repeat(40)]);
    advanceSeconds(5);
    await reports.resolveDue();

    await until(async () => (await target()).freight === freight.id);
    await reports.stop();
    expect(await store.readReports([id])).toEqual([[]]);
  });
});
