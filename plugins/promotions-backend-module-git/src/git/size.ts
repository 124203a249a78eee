import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { lstatSync } from 'node:fs';
import { walk } from './walk';

const CHECK_INTERVAL_MS = 500;

/**
 * Returns the total size of a directory in bytes. Skips files deleted meanwhile
 * and does not follow symlinks.
 */
export async function sizeOf(directory: string): Promise<number> {
  let size = 0;
  await walk(directory, (path, entry) => {
    size += entry.isDirectory() ? 0 : fileSize(`${directory}/${path}`);
    return true;
  });
  return size;
}

function fileSize(path: string): number {
  try {
    return lstatSync(path).size;
  } catch {
    return 0;
  }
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
