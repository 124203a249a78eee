export class TimeoutError extends Error {
  override name = 'TimeoutError';
}

const MIN_POLL_MS = 60;
/** Long waits back off, because each poll may cost a replica CPU time. */
const MAX_POLL_MS = 300;

/** Polls until the result is truthy, and returns it. */
export async function until<T>(
  description: string,
  poll: () => T | Promise<T | undefined | null | false>,
  timeoutMs = 30_000,
): Promise<T> {
  const start = performance.now();
  for (;;) {
    let failure: unknown;
    try {
      const result = await poll();
      if (result) {
        return result as T;
      }
    } catch (error) {
      failure = error;
    }
    const elapsed = performance.now() - start;
    if (elapsed > timeoutMs) {
      throw new TimeoutError(
        `Timed out after ${timeoutMs / 1000} s waiting for ${description}`,
        failure ? { cause: failure } : undefined,
      );
    }
    await sleep(Math.min(MIN_POLL_MS + elapsed / 8, MAX_POLL_MS));
  }
}

export function sleep(ms: number): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, ms));
}
