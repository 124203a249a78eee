import { setImmediate } from 'node:timers/promises';
import { KeyedBatcher } from './KeyedBatcher';

/** A batch starts in the turn of the event loop after the one that requests it. */
const flush = () => setImmediate().then(() => setImmediate());

function setUp() {
  const runs: Array<{ key: string; end(): void; fail(error: Error): void }> =
    [];
  const batcher = new KeyedBatcher(
    key => new Promise<void>((end, fail) => runs.push({ key, end, fail })),
  );
  return { batcher, runs };
}

describe('KeyedBatcher', () => {
  it('runs once more for all calls during a run, even if that run fails', async () => {
    const { batcher, runs } = setUp();
    const first = batcher.add('');
    await flush();
    const later = [batcher.add(''), batcher.add('')];
    await flush();
    expect(runs).toHaveLength(1);

    runs[0].fail(new Error('Failed.'));
    await expect(first).rejects.toThrow('Failed.');
    await flush();
    expect(batcher.isBusy('')).toBe(true);
    runs[1].end();
    await Promise.all([...later, batcher.idle('')]);

    expect(runs).toHaveLength(2);
    expect(batcher.isBusy('')).toBe(false);
  });

  it('runs different keys concurrently', async () => {
    const { batcher, runs } = setUp();
    ['a', 'b', 'a'].forEach(key => batcher.add(key));
    await flush();
    expect(runs.map(({ key }) => key)).toEqual(['a', 'b']);
  });
});
