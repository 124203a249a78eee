import { LRUCache } from 'lru-cache';

/** Maximum number of cached results. Many callers query the same commits. */
const MAX_ENTRIES = 20;

/**
 * Caches the most recent results, including pending ones. Failures are not
 * cached.
 */
export function createResultCache<T>() {
  const results = new LRUCache<string, Promise<T>>({ max: MAX_ENTRIES });
  return async (key: string, load: () => Promise<T>): Promise<T> => {
    const result = results.get(key) ?? load();
    results.set(key, result);
    try {
      return await result;
    } catch (error) {
      results.delete(key);
      throw error;
    }
  };
}
