import { Dirent, readdirSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';

/** Synchronous calls are several times cheaper, but block the event loop. */
const ENTRIES_PER_TICK = 200;

/**
 * Calls `visit` for each entry below a directory. Does not follow symlinks.
 *
 * @param visit - gets the relative path, and returns false to skip a folder
 * @returns whether all visited folders could be read
 */
export async function walk(
  directory: string,
  visit: (path: string, entry: Dirent) => boolean,
): Promise<boolean> {
  const folders = [''];
  let count = 0;
  let isComplete = true;
  for (const folder of folders) {
    const entries = entriesOf(`${directory}/${folder}`);
    isComplete &&= entries !== undefined;
    for (const entry of entries ?? []) {
      const path = `${folder}${entry.name}`;
      if (visit(path, entry) && entry.isDirectory()) {
        folders.push(`${path}/`);
      }
      if (++count % ENTRIES_PER_TICK === 0) {
        await setImmediate();
      }
    }
  }
  return isComplete;
}

function entriesOf(folder: string): Dirent[] | undefined {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return undefined;
  }
}
