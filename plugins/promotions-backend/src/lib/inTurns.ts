import { setImmediate } from 'node:timers/promises';

/** How long work may block the event loop before it yields. */
const TURN = 10;

/** Maps items and yields after each, for use with {@link runInSlices}. */
export function* eachInTurn<T, U>(
  items: Iterable<T>,
  make: (item: T) => U,
): Generator<void, U[]> {
  const made: U[] = [];
  for (const item of items) {
    made.push(make(item));
    yield;
  }
  return made;
}

/** Like {@link mapInSlices}, for items whose work is itself interruptible. */
export function* eachInSlices<T, U>(
  items: Iterable<T>,
  make: (item: T) => Generator<void, U>,
): Generator<void, U[]> {
  const results: U[] = [];
  for (const item of items) {
    results.push(yield* make(item));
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
export async function inTurns<T>(work: Generator<void, T>): Promise<T> {
  let end = performance.now() + TURN;
  for (;;) {
    const { done, value } = work.next();
    if (done) {
      return value;
    }
    if (performance.now() > end) {
      await setImmediate();
      end = performance.now() + TURN;
    }
  }
}
