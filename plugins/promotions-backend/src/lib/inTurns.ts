import { setImmediate } from 'node:timers/promises';

/** Milliseconds for which nobody else is answered, at the most. */
const TURN = 10;

/** Of much, one after the other, for {@link inTurns}. */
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

/** Like {@link eachInTurn}, for items whose work is itself interruptible. */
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
 * Does long work in short turns, between which the process does other things.
 *
 * @param work - gives way wherever it may be interrupted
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
