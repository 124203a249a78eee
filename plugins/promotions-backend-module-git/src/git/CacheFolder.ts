import { createHash, randomUUID } from 'node:crypto';
import { readdir, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { GitLimits } from './limits';
import { sizeOf } from './size';

/** Minimum interval between eviction runs. */
const TIDY_MS = 10 * 60 * 1000;

/**
 * Each cache entry has one of these files. Its modification time is the time of
 * last use.
 */
export const USED_FILES = { repository: 'config', copy: 'copy.json' };

/**
 * The repository cache directory and its eviction policy. Any entry can be
 * deleted at any time.
 *
 * @internal
 */
export class CacheFolder {
  private readonly queues = new Map<string, Promise<unknown>>();
  /** Time of the last eviction run, in milliseconds of the monotonic clock. */
  private tidied = -Infinity;

  constructor(private readonly root: string, readonly limits: GitLimits) {}

  /** Returns the directory for a cache key. */
  directory(what: string): string {
    const name = createHash('sha256').update(what).digest('hex');
    return join(this.root, name.slice(0, 32));
  }

  /**
   * Runs an action under an in-process lock on the directory.
   *
   * @param signal - aborts waiting for the lock, but not a running action
   */
  async alone<T>(
    directory: string,
    action: () => Promise<T>,
    signal?: AbortSignal,
  ): Promise<T> {
    const before = this.queues.get(directory) ?? Promise.resolve();
    let stopWaiting = () => {};
    const aborted = new Promise<never>((_, reject) => {
      stopWaiting = () => reject(signal?.reason);
      signal?.addEventListener('abort', stopWaiting, { once: true });
    });
    const mine = before.then(() => {
      signal?.throwIfAborted();
      signal?.removeEventListener('abort', stopWaiting);
      return action();
    });
    const settled: Promise<void> = mine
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
      return await Promise.race([mine, aborted]);
    } finally {
      signal?.removeEventListener('abort', stopWaiting);
    }
  }

  async tidyNowAndThen(): Promise<void> {
    const now = performance.now();
    if (now - this.tidied > TIDY_MS) {
      this.tidied = now;
      await this.tidy();
    }
  }

  /**
   * Evicts expired entries, then the least recently used ones until the cache
   * fits its size limit. Skips entries in use.
   */
  async tidy(): Promise<void> {
    const { maxAgeMs, maxBytes } = this.limits;
    const kept = await readKept(this.root);
    let size = kept.reduce((sum, { bytes }) => sum + bytes, 0);
    for (const { directory, bytes, usedMs } of kept) {
      const isOld = Date.now() - usedMs > maxAgeMs;
      if ((isOld || size > maxBytes) && !this.queues.has(directory)) {
        await this.alone(directory, () => discard(directory));
        size -= bytes;
      }
    }
  }
}

/**
 * Removes a directory. Renames it first, so that no other process sees it
 * partly deleted.
 *
 * @internal
 */
export async function discard(directory: string): Promise<void> {
  const aside = `${directory}.${randomUUID()}`;
  const rest = await rename(directory, aside).then(
    () => aside,
    () => directory,
  );
  await rm(rest, { recursive: true, force: true });
}

interface Kept {
  directory: string;
  bytes: number;
  usedMs: number;
}

/** Lists the cache entries, least recently used first. */
async function readKept(root: string): Promise<Kept[]> {
  const entries = await readdir(root, { withFileTypes: true }).catch(() => []);
  const kept: Kept[] = [];
  for (const entry of entries.filter(each => each.isDirectory())) {
    const directory = join(root, entry.name);
    const times = Object.values(USED_FILES).map(file =>
      stat(join(directory, file)).then(
        ({ mtimeMs }) => mtimeMs,
        () => 0,
      ),
    );
    const usedMs = Math.max(...(await Promise.all(times)));
    kept.push({ directory, bytes: await sizeOf(directory), usedMs });
  }
  return kept.sort((a, b) => a.usedMs - b.usedMs);
}
