import { LRUCache } from 'lru-cache';

/** Maximum number of cached results. Many callers query the same commits. */
const KEPT = 20;

/**
 * Caches the most recent results, including pending ones. Failures are not
 * cached.
 */
export function createMemory<T>() {
  const answers = new LRUCache<string, Promise<T>>({ max: KEPT });
  return async (key: string, ask: () => Promise<T>): Promise<T> => {
    const answer = answers.get(key) ?? ask();
    answers.set(key, answer);
    try {
      return await answer;
    } catch (error) {
      answers.delete(key);
      throw error;
    }
  };
}
