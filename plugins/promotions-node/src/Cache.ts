import { LRUCache } from 'lru-cache';

/** The estimated memory that all caches of a process may use together. Only tests and the soak change it. */
export const cacheBudget = { bytes: 64 * 1024 * 1024 };

/** Memory of an entry without its key and value. */
const ENTRY_BYTES = 150;
/** Share of the budget that can be added between two evictions. */
const HEADROOM = 0.05;

type CacheRef = WeakRef<
  Pick<LRUCache<string, {}>, 'ttl' | 'purgeStale' | 'calculatedSize' | 'pop'>
>;

/** Weak, because a cache lives only as long as its owner. */
const caches = new Set<CacheRef>();
const collected = new FinalizationRegistry<CacheRef>(ref => caches.delete(ref));
let addedBytes = 0;

/** Estimates the memory of plain data, which is about twice its JSON. */
export function estimateBytes(value: unknown): number {
  return typeof value === 'string'
    ? value.length
    : 2 * (JSON.stringify(value)?.length ?? 0);
}

/**
 * An LRU cache within the shared budget. Entries are evicted from the largest
 * cache, so that a busy one cannot displace the small ones.
 */
export class Cache<Value extends {}> {
  readonly #entries: LRUCache<string, Value>;

  constructor({ ttlMs }: { ttlMs?: number } = {}) {
    this.#entries = new LRUCache({
      maxSize: Number.MAX_SAFE_INTEGER,
      ttl: ttlMs,
    });
    const ref = new WeakRef(this.#entries);
    caches.add(ref);
    collected.register(this.#entries, ref);
  }

  get(key: string): Value | undefined {
    return this.#entries.get(key);
  }

  has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  /** Most recently used first. */
  values(): Iterable<Value> {
    return this.#entries.values();
  }

  delete(key: string): void {
    this.#entries.delete(key);
  }

  /** @param bytes - the memory of the value. Required unless it is plain data. */
  set(key: string, value: Value, bytes = estimateBytes(value)): void {
    const size = ENTRY_BYTES + key.length + bytes;
    // Setting the same value again would keep its old size.
    this.#entries.delete(key);
    if (size <= cacheBudget.bytes / 2) {
      this.#entries.set(key, value, { size });
      addedBytes += size;
    }
    if (addedBytes > cacheBudget.bytes * HEADROOM) {
      evict();
    }
  }
}

/** A cache of results that includes pending ones, but not failures. */
export class ResultCache<Result> {
  readonly #results: Cache<Promise<Result>>;

  constructor(options?: { ttlMs?: number }) {
    this.#results = new Cache(options);
  }

  async get(key: string, load: () => Promise<Result>): Promise<Result> {
    const cached = this.#results.get(key);
    if (cached) {
      return cached;
    }
    const pending = load();
    this.#results.set(key, pending);
    try {
      this.#results.set(key, pending, estimateBytes(await pending));
    } catch {
      this.#results.delete(key);
    }
    return pending;
  }
}

/** Removes expired entries, and then others until the headroom is free. */
function evict(): void {
  const all = [...caches].flatMap(ref => ref.deref() ?? []);
  all.forEach(cache => cache.ttl && cache.purgeStale());
  addedBytes = 0;
  let usedBytes = all.reduce((sum, cache) => sum + cache.calculatedSize, 0);
  while (usedBytes > cacheBudget.bytes * (1 - HEADROOM)) {
    const largest = all.reduce((a, b) =>
      b.calculatedSize > a.calculatedSize ? b : a,
    );
    const before = largest.calculatedSize;
    largest.pop();
    usedBytes -= before - largest.calculatedSize;
  }
}
