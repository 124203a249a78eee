/**
 * Memoizes a pure function of a string in a bounded cache.
 *
 * @param most - maximum number of entries; the oldest is evicted first
 *
 * @public
 */
export function keptByText<T extends {} | null>(
  most: number,
  make: (text: string) => T,
): (text: string) => T {
  // Not `lru-cache`: its hits are several times slower, and this is a hot path.
  const cache = new Map<string, T>();
  return text => {
    let found = cache.get(text);
    if (found === undefined) {
      found = make(text);
      if (cache.size >= most) {
        cache.delete(cache.keys().next().value ?? text);
      }
      cache.set(text, found);
    }
    return found;
  };
}
