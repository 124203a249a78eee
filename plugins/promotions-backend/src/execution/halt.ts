import { LeaseLostError } from '../database/Store';

/**
 * The abort reason of the host's halt signal:
 * - `abort`: an abort of the promotion or task was requested;
 * - `stop`: the worker is shutting down, and another will continue;
 * - `lost`: another worker owns the lease, or may own it.
 */
export class Halt extends Error {
  override name = 'Halt';

  /** @param failure - the error of a query that made the worker give up the lease */
  constructor(
    readonly kind: 'abort' | 'stop' | 'lost',
    readonly failure?: Error,
  ) {
    super(
      {
        abort: 'It was aborted.',
        stop: 'The worker is shutting down.',
        lost: 'Another worker has taken over.',
      }[kind],
    );
  }
}

/** Returns why the session was halted, or undefined if it was not. */
export function haltOf(signal: AbortSignal): Halt | undefined {
  if (!signal.aborted) {
    return undefined;
  }
  return signal.reason instanceof Halt ? signal.reason : new Halt('stop');
}

/** @throws LeaseLostError if the lease was lost */
export function throwIfLost(signal: AbortSignal): void {
  const halt = haltOf(signal);
  if (halt?.kind === 'lost') {
    throw new LeaseLostError(halt.message);
  }
}

/** @throws LeaseLostError or Halt if the session was halted */
export function throwIfHalted(signal: AbortSignal): void {
  throwIfLost(signal);
  const halt = haltOf(signal);
  if (halt) {
    throw halt;
  }
}
