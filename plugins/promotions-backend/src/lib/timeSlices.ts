import { setImmediate } from 'node:timers/promises';

/** How long work may block the event loop before it yields. */
const SLICE_MS = 10;

/** Maps items and yields after each, for use with {@link runInSlices}. */
export function* mapInSlices<T, U>(
  items: Iterable<T>,
  map: (item: T) => U,
): Generator<void, U[]> {
  const results: U[] = [];
  for (const item of items) {
    results.push(map(item));
    yield;
  }
  return results;
}

/** Like {@link mapInSlices}, for items whose work is itself interruptible. */
export function* eachInSlices<T, U>(
  items: Iterable<T>,
  map: (item: T) => Generator<void, U>,
): Generator<void, U[]> {
  const results: U[] = [];
  for (const item of items) {
    results.push(yield* map(item));
    yield;
  }
  return results;
}

/**
 * Runs CPU-heavy work in time slices, and yields to the event loop between
 * them.
 *
 * @param work - yields wherever it can be interrupted
 */
export async function runInSlices<T>(work: Generator<void, T>): Promise<T> {
  let end = performance.now() + SLICE_MS;
  for (;;) {
    const { done, value } = work.next();
    if (done) {
      return value;
    }
    if (performance.now() > end) {
      await setImmediate();
      end = performance.now() + SLICE_MS;
    }
  }
}
