/**
 * What follows from a text alone, made once for each of the texts that were
 * asked about lately.
 *
 * @param most - texts that are kept; the oldest is evicted first
 * @public
 */
export function keptByText<T extends {} | null>(
  most: number,
  make: (text: string) => T,
): (text: string) => T {
  // Not `lru-cache`: a hit costs several times as much, and decisions make many.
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
