import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { chmod, mkdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { CacheFolder, USED_FILES } from './CacheFolder';
import { walk } from './walk';
import { WorkRepository } from './WorkRepository';

/** Per repository. Matches the default number of concurrent promotions. */
const MAX_SPARES = 4;

/**
 * The index size of about 100 files. For a smaller clone, a new checkout is faster than
 * verifying a spare.
 */
const MIN_INDEX_BYTES = 8 * 1024;

/**
 * Caches the files and the index of finished clones, so that the next checkout
 * writes only the files that differ. A spare has only tracked files of a
 * published commit, and no git objects.
 */
export class SpareCheckouts {
  constructor(private readonly folder: CacheFolder) {}

  has(repository: WorkRepository): boolean {
    return this.#slots(repository).some(slot => existsSync(slot));
  }

  /**
   * Moves a spare into a clone that has no files yet, if there is one. A forced
   * checkout must follow, and the clone must have fetched successfully, which
   * proves that it may read the repository.
   */
  async take(repository: WorkRepository): Promise<void> {
    const { directory, gitDirectory } = repository;
    for (const slot of this.#slots(repository)) {
      const taken = `${slot}.${randomUUID()}`;
      if (await tryRename(slot, taken)) {
        const files = join(taken, 'files');
        try {
          if (
            await tryRename(join(taken, 'index'), join(gitDirectory, 'index'))
          ) {
            // Moving single files would change their ctime, and git would then
            // write them again.
            await chmod(files, (await stat(directory)).mode);
            await rename(gitDirectory, join(files, '.git'));
            await rename(files, directory);
          }
        } finally {
          await rm(taken, { recursive: true, force: true });
        }
        return;
      }
    }
  }

  /** Caches the files of a clone that is no longer needed, if possible. */
  async save(repository: WorkRepository): Promise<void> {
    const { directory, gitDirectory, base } = repository;
    const slots = this.#slots(repository).filter(slot => !existsSync(slot));
    const { size } = await stat(join(gitDirectory, 'index'));
    if (slots.length === 0 || size < MIN_INDEX_BYTES) {
      return;
    }
    // Remove the promotion's changes, which may be unpublished or secret.
    await repository.git(['read-tree', '--reset', '-u', base]);
    if (!(await hasOnlyTrackedFiles(repository))) {
      return;
    }
    const draft = `${slots[0]}.${randomUUID()}`;
    try {
      await mkdir(draft, { recursive: true, mode: 0o700 });
      await writeFile(join(draft, USED_FILES.spare), '');
      await rename(join(gitDirectory, 'index'), join(draft, 'index'));
      await rm(gitDirectory, { recursive: true });
      await rename(directory, join(draft, 'files'));
      for (const slot of slots) {
        if (await tryRename(draft, slot)) {
          return;
        }
      }
    } finally {
      await rm(draft, { recursive: true, force: true });
    }
  }

  #slots({ url, format }: WorkRepository): string[] {
    return Array.from({ length: MAX_SPARES }, (_, slot) =>
      this.folder.directory(`spare ${slot} ${format} ${url}`),
    );
  }
}

/**
 * Compares directly, because `git status` does not report empty directories,
 * nested `.git` directories or files in submodules.
 */
async function hasOnlyTrackedFiles(
  repository: WorkRepository,
): Promise<boolean> {
  const { directory } = repository;
  const { stdout } = await repository.git(['ls-files', '-z']);
  const tracked = new Set(['.']);
  for (const file of stdout.split('\0').filter(Boolean)) {
    for (let path = file; !tracked.has(path); path = posix.dirname(path)) {
      tracked.add(path);
    }
  }
  let hasOthers = false;
  const isComplete = await walk(directory, path => {
    hasOthers ||= path !== '.git' && !tracked.has(path);
    return path !== '.git' && !hasOthers;
  });
  return isComplete && !hasOthers;
}

function tryRename(from: string, to: string): Promise<boolean> {
  return rename(from, to).then(
    () => true,
    () => false,
  );
}
