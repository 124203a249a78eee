import { shareAcrossCopies } from '@promotions/backstage-plugin-promotions-common/internal';
import { LRUCache } from 'lru-cache';

/** Memory of an entry without its key and value. */
const ENTRY_BYTES = 150;
/** Share of the budget that can be added between two evictions. */
const HEADROOM = 0.05;

type Entries = Pick<
  LRUCache<string, {}>,
  'ttl' | 'purgeStale' | 'calculatedSize' | 'pop'
>;
type CacheRef = WeakRef<Entries>;

/** The estimated memory that a set of caches may use together. */
export class CacheBudget {
  /** Weak, because a cache lives only as long as its owner. */
  readonly #caches = new Set<CacheRef>();
  readonly #collected = new FinalizationRegistry<CacheRef>(ref =>
    this.#caches.delete(ref),
  );
  #addedBytes = 0;

  constructor(public bytes: number) {}

  register(entries: Entries): void {
    const ref = new WeakRef(entries);
    this.#caches.add(ref);
    this.#collected.register(entries, ref);
  }

  charge(bytes: number): void {
    this.#addedBytes += bytes;
    if (this.#addedBytes > this.bytes * HEADROOM) {
      this.#addedBytes = 0;
      this.#evict();
    }
  }

  /** Removes expired entries, and then others until the headroom is free. */
  #evict(): void {
    const all = [...this.#caches].flatMap(ref => ref.deref() ?? []);
    all.forEach(cache => cache.ttl && cache.purgeStale());
    let usedBytes = all.reduce((sum, cache) => sum + cache.calculatedSize, 0);
    while (usedBytes > this.bytes * (1 - HEADROOM)) {
      const largest = all.reduce((a, b) =>
        b.calculatedSize > a.calculatedSize ? b : a,
      );
      const before = largest.calculatedSize;
      largest.pop();
      usedBytes -= before - largest.calculatedSize;
    }
  }
}

/** Shared by all caches of the process. Only the soak test changes its size. */
export const cacheBudget = shareAcrossCopies(
  'cacheBudget',
  () => new CacheBudget(64 * 1024 * 1024),
);

interface CacheOptions {
  ttlMs?: number;
  budget?: CacheBudget;
}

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
  readonly #budget: CacheBudget;

  constructor({ ttlMs, budget = cacheBudget }: CacheOptions = {}) {
    this.#entries = new LRUCache({
      maxSize: Number.MAX_SAFE_INTEGER,
      ttl: ttlMs,
    });
    this.#budget = budget;
    budget.register(this.#entries);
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
    if (size <= this.#budget.bytes / 2) {
      this.#entries.set(key, value, { size });
      this.#budget.charge(size);
    }
  }
}

/** A cache of results that includes pending ones, but not failures. */
export class ResultCache<Result> {
  readonly #results: Cache<Promise<Result>>;

  constructor(options?: CacheOptions) {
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
