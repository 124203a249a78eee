import { describeAnyDatabase } from '@promotions/testkit/databases';
import { createTestEngine } from '@promotions/testkit/engine';
import { setImmediate } from 'node:timers/promises';
import { withConditions } from '../../planner/pass/state/conditions';
import { ProbeBatches } from './ProbeBatches';

describeAnyDatabase('concurrent probes of a pipeline', databases => {
  async function setUp() {
    const engine = await createTestEngine(databases);
    const batches = new ProbeBatches(engine.access);
    const at = engine.clock.now.toISOString();
    const condition = {
      stage: 'dev',
      status: 'True',
      source: 'probe:http',
      observedAt: at,
      lastTransitionAt: at,
    };
    const write = (type: string) =>
      batches.change(engine.id, {
        apply: snapshot => ({
          next: withConditions(snapshot, [{ ...condition, type }]),
          result: type,
        }),
      });
    return { ...engine, batches, write };
  }

  it('share one write, and get their own results', async () => {
    const { store, write, snapshot } = await setUp();
    const apply = jest.spyOn(store, 'applyChanges');
    const types = ['A', 'B', 'C'];

    expect(await Promise.all(types.map(write))).toEqual(types);

    expect(apply).toHaveBeenCalledTimes(1);
    const { conditions } = await snapshot();
    expect(conditions.map(it => it.type)).toEqual(
      expect.arrayContaining(types),
    );
  });

  it('share a read only until it starts, and outlast its failure', async () => {
    const { id, store, batches } = await setUp();
    let later: Promise<unknown> | undefined;
    jest.spyOn(store, 'readWatched').mockImplementationOnce(async () => {
      later = batches.readWatched(id);
      await setImmediate();
      throw new Error('Connection lost.');
    });

    const results = await Promise.allSettled(
      [id, id].map(it => batches.readWatched(it)),
    );

    expect(results.map(it => it.status)).toEqual(['rejected', 'rejected']);
    expect(await later).toMatchObject({ pipelineId: id });
  });
});
