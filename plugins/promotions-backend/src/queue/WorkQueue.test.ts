import { describeEachDatabase } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { setTimeout as sleep } from 'node:timers/promises';
import { SETTLE_MS, QueueBench } from './__testUtils__/queueBench';

const pipeline = (id: string) => ({ kind: 'pipeline' as const, id });
const promotion = (id: string) => ({ kind: 'promotion' as const, id });
const task = (id: string) => ({ kind: 'task' as const, id });

describeEachDatabase('the work queue', databases => {
  let bench: QueueBench;
  beforeEach(async () => {
    bench = await QueueBench.create(await databases.create());
  });
  afterEach(() => bench.stop());

  it('runs all due work on start', async () => {
    await bench.due(pipeline('a'), 0);
    await bench.due(promotion('b'), 0);
    await bench.due(task('c'), 0);
    await bench.due(pipeline('later'), Date.now() + 60_000);
    await bench.started();
    await until(() => bench.runs.length >= 3);
    await sleep(SETTLE_MS);
    expect(new Set(bench.runs.map(({ kind, id }) => `${kind} ${id}`))).toEqual(
      new Set(['pipeline a', 'promotion b', 'task c']),
    );
  });

  it('runs enqueued work right after the commit', async () => {
    const queue = await bench.started();
    let seen: unknown;
    bench.onRun = async ref => {
      seen = await bench.database
        .knex('due_things')
        .where({ id: ref.id })
        .first('id');
    };
    await bench.database.knex.transaction(async tx => {
      await bench.due(pipeline('a'), Date.now(), tx);
      await queue.enqueue(tx, [pipeline('a')]);
      if (databases.client === 'pg') {
        await sleep(SETTLE_MS);
      }
      expect(bench.runs).toEqual([]);
    });
    await until(() => bench.runs.length >= 1);
    await until(() => seen !== undefined);
    expect(seen).toEqual({ id: 'a' });
  });

  it('does not run work from a rolled-back transaction', async () => {
    const queue = await bench.started();
    const rolledBack = bench.database.knex.transaction(async tx => {
      await bench.due(pipeline('a'), Date.now(), tx);
      await queue.enqueue(tx, [pipeline('a'), promotion('b')]);
      throw new Error('no');
    });
    await expect(rolledBack).rejects.toThrow('no');
    await bench.enqueue(queue, pipeline('c'));
    await until(() => bench.runs.length >= 1);
    await sleep(SETTLE_MS);
    expect(bench.ids()).toEqual(['c']);
  });

  it('runs work at its stored due time', async () => {
    const at = Date.now() + 1_000;
    await bench.due(pipeline('a'), at);
    await bench.started();
    await until(() => bench.runs.length >= 1);
    expect(bench.runs[0].at).toBeGreaterThanOrEqual(at);
    expect(bench.runs[0].at).toBeLessThan(at + 30_000);
  });

  it('reschedules for an earlier due time', async () => {
    await bench.due(pipeline('later'), Date.now() + 50_000);
    const queue = await bench.started();
    const at = Date.now() + 300;
    await bench.due(pipeline('a'), at);
    queue.schedule(new Date(at).toISOString());
    await until(() => bench.runs.length >= 1);
    expect(bench.ids()).toEqual(['a']);
    expect(bench.runs[0].at).toBeGreaterThanOrEqual(at);
  });

  it('never runs the same work concurrently, and loses no wake', async () => {
    const queue = await bench.started({ concurrency: 4 });
    const gate = bench.gate();
    queue.wake(pipeline('a'));
    await until(() => bench.runs.length >= 1);
    for (let n = 0; n < 5; n++) {
      queue.wake(pipeline('a'));
      await bench.enqueue(queue, pipeline('a'));
    }
    await sleep(SETTLE_MS);
    gate.open();
    await until(() => bench.runs.length >= 2);
    await sleep(SETTLE_MS);
    expect(bench.overlaps).toBe(0);
    expect(bench.ids()).toEqual(['a', 'a']);
  });

  it('notifies running work when it is woken', async () => {
    const queue = await bench.started();
    bench.onRun = async () => {
      await until(() => bench.woken.length > 0);
    };
    await bench.enqueue(queue, promotion('p'));
    await until(() => bench.runs.length >= 1);
    await bench.enqueue(queue, promotion('p'));
    await until(() => bench.runs.length >= 2);
    expect(new Set(bench.woken)).toEqual(new Set(['0 promotion p']));
  });

  it('limits concurrency separately for each kind', async () => {
    const queue = await bench.started({ concurrency: 2 });
    const gate = bench.gate('promotion');
    await bench.enqueue(queue, ...['p', 'q', 'r', 's'].map(promotion));
    await until(() => bench.runs.length >= 2);
    await bench.enqueue(queue, pipeline('a'), task('t'));
    await until(() => bench.ids().includes('a') && bench.ids().includes('t'));
    expect(bench.runs.filter(({ kind }) => kind === 'promotion')).toHaveLength(
      2,
    );
    gate.open();
    await until(() => new Set(bench.ids()).size === 6);
  });

  it('runs again at the time that the handler returns', async () => {
    const queue = await bench.started();
    const at = Date.now() + 400;
    bench.onRun = async ref => {
      if (bench.runs.length === 1) {
        await bench.due(ref, at);
        return new Date(at).toISOString();
      }
      return undefined;
    };
    await bench.enqueue(queue, promotion('p'));
    await until(() => bench.runs.length >= 2);
    expect(bench.runs[1].at).toBeGreaterThanOrEqual(at);
  });

  it('continues after a failed run, and retries it', async () => {
    const queue = await bench.started({ scanIntervalMs: 500 });
    bench.onRun = async ({ id }) => {
      if (id === 'bad' && bench.ids().filter(i => i === 'bad').length === 1) {
        throw new Error('no');
      }
    };
    await bench.enqueue(queue, pipeline('bad'));
    await bench.enqueue(queue, pipeline('good'));
    await until(() => bench.ids().filter(id => id === 'bad').length > 1);
    await until(() => bench.ids().includes('good'));
    expect(bench.logger.error).toHaveBeenCalledWith(
      'Failed to process pipeline bad; retrying',
      expect.any(Error),
    );
  });

  it('finds due work on an explicit scan', async () => {
    const queue = await bench.started();
    await bench.due(pipeline('a'), 0);
    queue.scanNow();
    await until(() => bench.runs.length >= 1);
    expect(bench.ids()).toEqual(['a']);
  });

  it('processes more than one batch', async () => {
    await bench.database.knex.batchInsert(
      'due_things',
      Array.from({ length: 2_500 }, (_, n) => ({
        kind: 'pipeline',
        id: String(n).padStart(5, '0'),
        at: n,
      })),
      100,
    );
    await bench.started({ concurrency: 20 });
    await until(() => new Set(bench.ids()).size === 2_500);
    expect(bench.overlaps).toBe(0);
  });

  it('waits for running work on stop, and takes no new work', async () => {
    const queue = await bench.started({ concurrency: 1 });
    let ended = false;
    bench.onRun = async () => {
      await sleep(200);
      ended = true;
    };
    await bench.enqueue(queue, pipeline('a'), pipeline('b'));
    await until(() => bench.runs.length >= 1);
    await queue.stop();
    expect(ended).toBe(true);
    await bench.enqueue(queue, pipeline('c'));
    queue.wake(pipeline('d'));
    queue.scanNow();
    await sleep(SETTLE_MS);
    expect(bench.runs).toHaveLength(1);
  });
});
