import { createHash, randomUUID } from 'node:crypto';
import { readdir, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { GitLimits } from './limits';
import { sizeOf } from './size';

/** Minimum interval between eviction runs. */
const EVICTION_INTERVAL_MS = 10 * 60 * 1000;

/**
 * Each cache entry has one of these files. Its modification time is the time of
 * last use.
 */
export const USED_FILES = {
  repository: 'config',
  copy: 'copy.json',
  spare: 'spare',
};

/**
 * The repository cache directory and its eviction policy. Any entry can be
 * deleted at any time.
 */
export class CacheFolder {
  private readonly queues = new Map<string, Promise<unknown>>();
  /** Time of the last eviction run, in milliseconds of the monotonic clock. */
  private lastEvictionMs = -Infinity;

  constructor(
    private readonly root: string,
    readonly limits: GitLimits,
  ) {}

  directory(key: string): string {
    const name = createHash('sha256').update(key).digest('hex');
    return join(this.root, name.slice(0, 32));
  }

  /**
   * Runs an action under an in-process lock on the directory.
   *
   * @param signal - aborts waiting for the lock, but not a running action
   */
  async withLock<T>(
    directory: string,
    action: () => Promise<T>,
    signal?: AbortSignal,
  ): Promise<T> {
    const previous = this.queues.get(directory) ?? Promise.resolve();
    let stopWaiting = () => {};
    const aborted = new Promise<never>((_, reject) => {
      stopWaiting = () => reject(signal?.reason);
      signal?.addEventListener('abort', stopWaiting, { once: true });
    });
    const result = previous.then(() => {
      signal?.throwIfAborted();
      signal?.removeEventListener('abort', stopWaiting);
      return action();
    });
    const settled: Promise<void> = result
      .then(
        () => {},
        () => {},
      )
      .then(() => {
        if (this.queues.get(directory) === settled) {
          this.queues.delete(directory);
        }
      });
    this.queues.set(directory, settled);
    try {
      return await Promise.race([result, aborted]);
    } finally {
      signal?.removeEventListener('abort', stopWaiting);
    }
  }

  async evictIfDue(): Promise<void> {
    const now = performance.now();
    if (now - this.lastEvictionMs > EVICTION_INTERVAL_MS) {
      this.lastEvictionMs = now;
      await this.evict();
    }
  }

  /**
   * Evicts expired entries, then the least recently used ones until the cache
   * fits its size limit. Skips entries in use.
   */
  async evict(): Promise<void> {
    const { maxAgeMs, maxBytes } = this.limits;
    const cached = await listEntries(this.root);
    let size = cached.reduce((sum, { bytes }) => sum + bytes, 0);
    for (const { directory, bytes, usedMs } of cached) {
      const isOld = Date.now() - usedMs > maxAgeMs;
      if ((isOld || size > maxBytes) && !this.queues.has(directory)) {
        await this.withLock(directory, () => discard(directory));
        size -= bytes;
      }
    }
  }
}

/**
 * Removes a directory. Renames it first, so that no other process sees it
 * partly deleted.
 */
export async function discard(directory: string): Promise<void> {
  const aside = `${directory}.${randomUUID()}`;
  const rest = await rename(directory, aside).then(
    () => aside,
    () => directory,
  );
  await rm(rest, { recursive: true, force: true });
}

interface CacheEntry {
  directory: string;
  bytes: number;
  usedMs: number;
}

/** Lists the cache entries, least recently used first. */
async function listEntries(root: string): Promise<CacheEntry[]> {
  const entries = await readdir(root, { withFileTypes: true }).catch(() => []);
  const cached: CacheEntry[] = [];
  for (const entry of entries.filter(each => each.isDirectory())) {
    const directory = join(root, entry.name);
    const times = Object.values(USED_FILES).map(file =>
      stat(join(directory, file)).then(
        ({ mtimeMs }) => mtimeMs,
        () => 0,
      ),
    );
    const usedMs = Math.max(...(await Promise.all(times)));
    cached.push({ directory, bytes: await sizeOf(directory), usedMs });
  }
  return cached.sort((a, b) => a.usedMs - b.usedMs);
}
