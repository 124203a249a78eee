import { describeEachDatabase } from '@promotions/testkit/databases';
import { createTestEngine } from '@promotions/testkit/engine';
import { writeChanges } from '@promotions/testkit/fixtures';
import {
  changeFreightByStep,
  recordStepMessage,
} from '../commands/stepEffects';

describeEachDatabase("a step's message", databases => {
  it('is stored once, regardless of later timeline entries', async () => {
    const { access, clock, id, advanceSeconds, store } =
      await createTestEngine(databases);
    const step = {
      pipelineId: id,
      stage: 'dev',
      freight: 'f1',
      key: 'P1/tell',
      startedAt: clock.now.toISOString(),
    };
    const publish = () =>
      recordStepMessage(access, step, {
        kind: 'step.published',
        message: 'Told.',
        data: { topic: 'deployed', payload: '{}' },
      });
    const recorded = async () => {
      const { items } = await store.listTimeline(id, { limit: 1_000 });
      return items.filter(({ kind }) => kind === 'step.published').length;
    };
    await publish();
    advanceSeconds(60);
    const snapshot = await store.readSnapshot(id);
    await writeChanges(
      store,
      id,
      snapshot!.revision,
      {
        timeline: Array.from({ length: 350 }, (_, n) => ({
          at: clock.now.toISOString(),
          kind: 'condition.reported',
          actor: 'promotions',
          stage: 'dev',
          message: `Something else ${n}.`,
        })),
      },
      clock.now,
    );
    await publish();
    expect(await recorded()).toBe(1);
    await recordStepMessage(
      access,
      { ...step, key: 'P2/tell' },
      {
        kind: 'step.published',
        message: 'Told.',
        data: { topic: 'deployed', payload: '{}' },
      },
    );
    expect(await recorded()).toBe(2);
  });

  it('is not stored after the step is aborted', async () => {
    const { access, clock, id, freight, store } =
      await createTestEngine(databases);
    const freightId = await freight('1.0.0');
    const stopped = new AbortController();
    stopped.abort(new Error('The step timed out.'));
    const step = {
      pipelineId: id,
      stage: 'dev',
      freight: freightId,
      key: 'P1/tell',
      startedAt: clock.now.toISOString(),
      signal: stopped.signal,
    };
    const recorded = {
      kind: 'step.notified' as const,
      message: 'Late.',
      data: { to: 'user:default/ada', severity: 'low' as const },
    };

    await expect(recordStepMessage(access, step, recorded)).rejects.toThrow(
      'timed out',
    );
    await expect(
      changeFreightByStep(access, step, () => ({ metadata: { late: true } })),
    ).rejects.toThrow('timed out');

    expect((await store.getFreight(id, freightId))?.metadata).toEqual({});
    const { items } = await store.listTimeline(id, { limit: 100 });
    expect(items.map(({ kind }) => kind)).not.toContain('step.notified');
  });
});
