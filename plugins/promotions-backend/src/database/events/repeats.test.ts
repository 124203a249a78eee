import { TargetState } from '@promotions/backstage-plugin-promotions-common';
import {
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import {
  insertEvents,
  pendingEvent,
  storeWithPipeline,
  when,
  writeChanges,
} from '@promotions/testkit/fixtures';

const stateAt = (number: number): TargetState => ({
  stage: 'dev',
  target: 'eu',
  revision: `commit-${number}`,
  phase: 'Succeeded',
  drift: false,
  at: when(number).toISOString(),
  receivedAt: when(number).toISOString(),
  message: `Report ${number}`,
  sender: `sender-${number}`,
});

async function setUp(databases: TestDatabases) {
  const { store, id, revision } = await storeWithPipeline(databases);
  await writeChanges(
    store,
    id,
    1,
    { targets: [stateAt(1)], wakeAt: null },
    when(1),
  );
  const repeat = async (number: number, at = 2) => {
    const report = { pipelineId: id, event: pendingEvent(id, number) };
    await store.insertReports([report], when(number));
    return { report, revision: at, state: stateAt(number) };
  };
  const shown = async () =>
    (await store.readSnapshot(id, { forDisplay: true }))?.targets;
  return { store, id, revision, repeat, shown };
}

describeEachDatabase('repeated reports', databases => {
  it('update the target, also in cached snapshots, without a pass', async () => {
    const { store, id, revision, repeat, shown } = await setUp(databases);
    expect(await shown()).toEqual([stateAt(1)]);

    expect(await store.saveRepeats([await repeat(2)], when(1))).toEqual([true]);

    expect(await shown()).toEqual([stateAt(2)]);
    expect(await store.readReports([id])).toEqual([[]]);
    expect(await revision()).toBe(2);
    expect(await store.duePipelines(when(9), 10)).toEqual([]);
  });

  it('never move a target back', async () => {
    const { store, repeat, shown } = await setUp(databases);
    await store.saveRepeats([await repeat(5), await repeat(3)], when(5));
    await store.saveRepeats([await repeat(4)], when(5));
    expect(await shown()).toEqual([stateAt(5)]);
  });

  it('stay unresolved if the pipeline has changed or has pending events', async () => {
    const { store, id, repeat, shown } = await setUp(databases);
    expect(await store.saveRepeats([await repeat(2, 1)], when(2))).toEqual([
      false,
    ]);
    await insertEvents(store, [pendingEvent(id, 3)], when(3));
    expect(await store.saveRepeats([await repeat(4)], when(4))).toEqual([
      false,
    ]);

    expect(await shown()).toEqual([stateAt(1)]);
    expect((await store.readReports([id]))[0]).toHaveLength(2);
  });
});
