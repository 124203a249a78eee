export class InVainError extends Error {
  override name = 'TimeoutError';
}

const MIN_POLL_MS = 60;
/** Long waits back off, because each poll may cost a replica CPU time. */
const MAX_POLL_MS = 300;

/** Polls until the result is truthy, and returns it. */
export async function until<T>(
  what: string,
  ask: () => T | Promise<T | undefined | null | false>,
  timeoutMs = 30_000,
): Promise<T> {
  const start = performance.now();
  for (;;) {
    let failure: unknown;
    try {
      const answer = await ask();
      if (answer) {
        return answer as T;
      }
    } catch (error) {
      failure = error;
    }
    const elapsed = performance.now() - start;
    if (elapsed > timeoutMs) {
      throw new InVainError(
        `Timed out after ${timeoutMs / 1000} s waiting for ${what}`,
        failure ? { cause: failure } : undefined,
      );
    }
    await sleep(Math.min(MIN_POLL_MS + elapsed / 8, MAX_POLL_MS));
  }
}

export function sleep(ms: number): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, ms));
}
