import {
  resultWithin,
  WatchHandle,
} from '@promotions/backstage-plugin-promotions-node/internal';
import pLimit from 'p-limit';
import { IDLE_TIMEOUT_MS } from './ObjectWatch';

const MAX_CONCURRENT_READS = 4;

/** No watch reports a change of the result, so it is read again, less and less often. */
const REREAD = { minMs: 2_000, maxMs: 60_000 };

/** A missing right must not cause a stream of refused requests. */
const MAX_RETRY_MS = 5 * 60_000;

const MAX_STALE_MS = 2 * REREAD.maxMs;

/** After this time, a probe reports without the result. */
const MAX_WAIT_MS = 2_000;

/**
 * The longest delay for which a timer is set. A read that is due later waits
 * for the condition's regular probe.
 */
const MAX_TIMER_MS = 30_000;

export interface Reading<T> {
  /** Identifies the watched object. */
  id: string;
  /** Changes with the object's state, which outdates the result. */
  key: string;
  read(): Promise<T>;
  /** Whether the result can change while the object does not. */
  isUnfinished(result: T): boolean;
  onError(error: unknown): void;
}

interface Entry<T> {
  key: string;
  /** When the object last changed, on the `performance.now()` clock. */
  since: number;
  result: Promise<T | undefined>;
  /** Absent while the result is pending, or valid until the object changes. */
  expiresAt?: number;
  /** The last result for the same state of the object. */
  last?: { result: T; at: number };
}

/** Caches the details of watched objects that need a request, such as their pods. */
export class RereadCache<T> {
  readonly #entries = new Map<string, Entry<T>>();
  /** By condition and object. */
  readonly #timers = new Map<string, NodeJS.Timeout>();
  readonly #limit = pLimit(MAX_CONCURRENT_READS);

  has(id: string): boolean {
    return this.#entries.has(id);
  }

  /** @returns undefined if the read fails, or the object has changed in the meantime */
  get(reading: Reading<T>): Promise<T | undefined> {
    const { id, key } = reading;
    const cached = this.#entries.get(id);
    const now = performance.now();
    const isSame = cached?.key === key;
    if (isSame && now < (cached.expiresAt ?? Infinity)) {
      return cached.result;
    }
    if (!cached) {
      this.#removeAbandoned(now);
    }
    const entry: Entry<T> = {
      key,
      since: isSame ? cached.since : now,
      last: isSame ? cached.last : undefined,
      result: this.#limit(() => this.#read(reading, entry)),
    };
    this.#entries.set(id, entry);
    return entry.result;
  }

  /** Like `get`, but waits only briefly, and probes the condition again when the result expires. */
  async getForProbe(
    reading: Reading<T>,
    watch: WatchHandle | undefined,
  ): Promise<T | undefined> {
    const pending = this.get(reading);
    const fresh = await resultWithin(MAX_WAIT_MS, pending);
    const { last, expiresAt } = this.#entries.get(reading.id) ?? {};
    if (watch && !(fresh && expiresAt === undefined)) {
      watch.onRead?.(false);
      if (expiresAt === undefined) {
        void pending.then(late => late && watch.changed());
      } else {
        this.#probeAt(expiresAt, reading.id, watch);
      }
    }
    // The last result bridges a slow or failed read, which would make the headline flicker.
    const isRecent = last && performance.now() - last.at < MAX_STALE_MS;
    return fresh ?? (isRecent ? last.result : undefined);
  }

  delete(id: string): void {
    this.#entries.delete(id);
  }

  /** Expires failed reads and unfinished results, so that the next request reads them again. */
  expire(): void {
    this.#entries.forEach(it => (it.expiresAt &&= performance.now()));
  }

  stop(): void {
    this.#timers.forEach(clearTimeout);
  }

  /** Nothing reads a deleted object again, so its entry stays expired. */
  #removeAbandoned(now: number) {
    for (const [id, { expiresAt = now }] of this.#entries) {
      if (now - expiresAt > IDLE_TIMEOUT_MS) {
        this.#entries.delete(id);
      }
    }
  }

  #probeAt(time: number, id: string, watch: WatchHandle) {
    const delay = Math.max(0, time - performance.now());
    if (delay < MAX_TIMER_MS) {
      const key = [watch.key, id].join('/');
      clearTimeout(this.#timers.get(key));
      const probe = () => this.#timers.delete(key) && watch.changed();
      this.#timers.set(key, setTimeout(probe, delay + 1).unref());
    }
  }

  async #read(reading: Reading<T>, entry: Entry<T>) {
    if (this.#entries.get(reading.id) !== entry) {
      return undefined;
    }
    const expireWithin = (maxMs: number) => {
      const now = performance.now();
      const delay = Math.max(REREAD.minMs, (now - entry.since) / 2);
      entry.expiresAt = now + Math.min(delay, maxMs);
    };
    try {
      const result = await reading.read();
      entry.last = { result, at: performance.now() };
      if (reading.isUnfinished(result)) {
        expireWithin(REREAD.maxMs);
      }
      return result;
    } catch (error) {
      expireWithin(MAX_RETRY_MS);
      reading.onError(error);
      return undefined;
    }
  }
}
