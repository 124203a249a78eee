import { LRUCache } from 'lru-cache';

/**
 * What follows from a text alone, made once for each of the texts that were
 * asked about lately.
 *
 * @param most - texts that are kept; the least recently used is evicted first
 * @public
 */
export function keptByText<T extends {} | null>(
  most: number,
  make: (text: string) => T,
): (text: string) => T {
  const cache = new LRUCache<string, { value: T }>({ max: most });
  return text => {
    let found = cache.get(text);
    if (!found) {
      found = { value: make(text) };
      cache.set(text, found);
    }
    return found.value;
  };
}
