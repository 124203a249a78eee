import { setTimeout as sleep } from 'node:timers/promises';

/** Polls until the condition is true, and returns false if the time runs out. */
export async function within(
  seconds: number,
  condition: () => unknown,
  pauseMs = 250,
): Promise<boolean> {
  const deadline = Date.now() + seconds * 1000;
  while (!(await condition())) {
    if (Date.now() >= deadline) {
      return false;
    }
    await sleep(pauseMs);
  }
  return true;
}

/** Runs the work for each item, with a concurrency limit. */
export async function forEachLimited<T>(
  items: T[],
  limit: number,
  work: (item: T) => Promise<unknown>,
): Promise<void> {
  const remaining = items.values();
  const worker = async () => {
    for (const item of remaining) {
      await work(item);
    }
  };
  await Promise.all(Array.from({ length: limit }, worker));
}

/** Repeats a request once, because a busy server can close an idle connection as it is reused. */
export const fetchWithRetry: typeof fetch = (url, init) =>
  fetch(url, init).catch(() => fetch(url, init));
