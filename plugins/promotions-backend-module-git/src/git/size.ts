import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { lstat, readdir } from 'node:fs/promises';
import { join } from 'node:path';

/** Interval between size checks. */
const CHECK_INTERVAL_MS = 500;

/**
 * Returns the total size of a directory in bytes. Skips files deleted meanwhile
 * and does not follow symlinks.
 */
export async function sizeOf(directory: string): Promise<number> {
  const entries = await readdir(directory, { withFileTypes: true }).catch(
    () => [],
  );
  const sizes = entries.map(entry => {
    const path = join(directory, entry.name);
    return entry.isDirectory()
      ? sizeOf(path)
      : lstat(path).then(
          ({ size }) => size,
          () => 0,
        );
  });
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
}

/**
 * Runs an operation and aborts it when the directory exceeds the size limit.
 *
 * @param work - must stop when its signal is aborted
 * @throws TerminalError if the limit is exceeded
 */
export async function withSizeLimit<T>(
  options: {
    directory: string;
    maxBytes: number;
    /** Subject of the error message, such as the repository name. */
    label: string;
    signal: AbortSignal;
  },
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const { directory, maxBytes, label, signal } = options;
  const tooLarge = new AbortController();
  const check = async () => {
    if ((await sizeOf(directory)) > maxBytes) {
      tooLarge.abort(
        new TerminalError(
          `${label} exceeds the size limit of ${formatBytes(
            maxBytes,
          )}. Fetch less history, or ask an administrator to raise promotions.git.cache.maxRepositoryBytes.`,
        ),
      );
    }
  };
  let measuring: Promise<void> | undefined;
  const timer = setInterval(() => {
    measuring ??= check().finally(() => {
      measuring = undefined;
    });
  }, CHECK_INTERVAL_MS);
  try {
    const result = await work(AbortSignal.any([signal, tooLarge.signal]));
    await check();
    tooLarge.signal.throwIfAborted();
    return result;
  } finally {
    clearInterval(timer);
    await measuring;
  }
}

const UNITS = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB'];

function formatBytes(bytes: number): string {
  const power = Math.min(
    Math.floor(Math.log2(Math.max(bytes, 1)) / 10),
    UNITS.length - 1,
  );
  const value = bytes / 1024 ** power;
  return `${Number(value.toFixed(1))} ${UNITS[power]}`;
}
