import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  at,
  storeWithPipeline,
  when,
  writeChanges,
} from '@promotions/testkit/fixtures';

describeEachDatabase('sender polls', databases => {
  it('report each change of result exactly once', async () => {
    const { store } = await storeWithPipeline(databases);
    const both = await Promise.all([
      store.saveSenderPoll('eu', 'No answer.', when(1)),
      store.saveSenderPoll('eu', 'No answer.', when(1)),
    ]);
    expect(both.sort()).toEqual([false, true]);
    expect(await store.saveSenderPoll('eu', 'No answer.', when(2))).toBe(false);
    expect(await store.saveSenderPoll('eu', 'Forbidden.', when(3))).toBe(true);
    expect(await store.readSenderPolls()).toEqual([
      { sender: 'eu', error: 'Forbidden.', since: at(1) },
    ]);
    expect(await store.saveSenderPoll('eu', undefined, when(4))).toBe(true);
    expect(await store.saveSenderPoll('eu', undefined, when(5))).toBe(false);
    expect(await store.readSenderPolls()).toEqual([
      { sender: 'eu', since: at(4) },
    ]);
  });

  it('read the latest report of each target', async () => {
    const { store, id } = await storeWithPipeline(databases);
    const target = {
      stage: 'dev',
      target: 'eu',
      revision: '1.0.0',
      phase: 'Succeeded' as const,
      drift: false,
      at: at(1),
      receivedAt: at(2),
    };
    await writeChanges(store, id, 1, { targets: [target] }, when(2));
    const place = { pipelineId: id, stage: 'dev', target: 'eu' };
    expect(
      await store.readTargetReports([
        { ...place, target: 'us' },
        place,
        { ...place, pipelineId: 'other' },
      ]),
    ).toEqual([
      undefined,
      {
        revision: '1.0.0',
        phase: 'Succeeded',
        at: at(1),
        receivedAt: at(2),
        reports: undefined,
      },
      undefined,
    ]);
    expect(await store.readTargetReports([])).toEqual([]);
  });
});
