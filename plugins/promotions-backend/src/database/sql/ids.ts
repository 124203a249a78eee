import { monotonicFactory } from 'ulid';

const next = monotonicFactory();

/**
 * Returns a ULID that is monotonic within this process, even in the same
 * millisecond or if the clock goes back.
 */
export function newId(now: Date): string {
  return next(now.getTime());
}
