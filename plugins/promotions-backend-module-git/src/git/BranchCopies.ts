import { randomUUID } from 'node:crypto';
import {
  mkdir,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  utimes,
  writeFile,
} from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { CacheFolder, discard, USED_FILES } from './CacheFolder';
import { CLONED, writeRef } from './refs';
import { linkAll } from './shareObjects';

const copySchema = z.object({
  /** Head commit. The copy contains its full history. */
  tip: z.string(),
  format: z.enum(['sha1', 'sha256']),
  /** Pack and index files. */
  files: z.array(z.string().regex(/^pack-[0-9a-f]+\.(pack|idx)$/)),
});

/** A cached snapshot of the history of one branch. */
export type BranchCopy = z.infer<typeof copySchema> & { directory: string };

/**
 * A copy is replaced only if the clone has fetched this fraction of the copy's size,
 * clamped to `min` and `max` bytes. Each replacement adds files, and reaching
 * `MAX_FILES` forces a full clone. That is cheap for a small copy, so its threshold is
 * lower.
 */
const MIN_NEW_BYTES = { fraction: 1 / 8, min: 8 * 1024, max: 256 * 1024 };

/**
 * A copy with more files is discarded, so that the next clone creates a single
 * pack.
 */
const MAX_FILES = 2 * 50;

/**
 * Caches the objects of cloned branches, so that later clones fetch only new
 * commits.
 *
 * A copy contains only the history of its branch, so any credentials that can
 * fetch the branch may read all of it. See `Cloner.ts` for that check.
 *
 * Copies are immutable and replaced atomically. Clones hard-link their files,
 * so processes need no locks and never see a partial copy.
 */
export class BranchCopies {
  constructor(private readonly folder: CacheFolder) {}

  /**
   * Runs `clone` with the copy of a branch. If there is none, the first caller
   * clones without it and the others wait for the copy it creates.
   */
  async use<T>(
    branch: { url: string; ref: string; signal: AbortSignal },
    clone: (directory: string, copy?: BranchCopy) => Promise<T>,
  ): Promise<T> {
    const directory = this.folder.directory(`${branch.ref} ${branch.url}`);
    const first =
      !(await readCopy(directory)) &&
      (await this.folder.withLock(
        directory,
        async () =>
          !(await readCopy(directory)) && { result: await clone(directory) },
        branch.signal,
      ));
    const result = first
      ? first.result
      : await clone(directory, await readCopy(directory));
    await this.folder.evictIfDue();
    return result;
  }

  /**
   * Saves the objects of a clone. Errors are ignored: the next clone fetches
   * them again.
   */
  async save(
    directory: string,
    gitDirectory: string,
    found: Pick<BranchCopy, 'tip' | 'format'>,
    previous?: BranchCopy,
  ): Promise<void> {
    const draft = `${directory}.${randomUUID()}`;
    try {
      const packs = join(gitDirectory, 'objects/pack');
      const files = (await readdir(packs)).filter(name =>
        /\.(pack|idx)$/.test(name),
      );
      if (previous && !(await isOutgrown(packs, files, previous))) {
        return;
      }
      if (files.length > MAX_FILES) {
        await discard(directory);
        return;
      }
      await mkdir(draft, { recursive: true, mode: 0o700 });
      await writeFile(
        join(draft, USED_FILES.copy),
        JSON.stringify({ ...found, files }),
      );
      await linkAll(files, packs, draft);
      await discard(directory);
      await rename(draft, directory);
    } catch {
      await rm(draft, { recursive: true, force: true });
    }
  }
}

/**
 * Links the objects of a copy into a new clone.
 *
 * @throws Error if the copy is missing or incomplete
 */
export async function seedClone(
  { directory, files, tip }: BranchCopy,
  gitDirectory: string,
): Promise<void> {
  const now = new Date();
  await utimes(join(directory, USED_FILES.copy), now, now);
  await linkAll(files, directory, join(gitDirectory, 'objects/pack'));
  await writeRef(gitDirectory, CLONED, tip);
}

async function readCopy(directory: string): Promise<BranchCopy | undefined> {
  try {
    const text = await readFile(join(directory, USED_FILES.copy), 'utf8');
    return { ...copySchema.parse(JSON.parse(text)), directory };
  } catch {
    return undefined;
  }
}

async function isOutgrown(
  directory: string,
  files: string[],
  previous: BranchCopy,
): Promise<boolean> {
  const bytes = { old: 0, new: 0 };
  await Promise.all(
    files.map(async name => {
      const { size } = await stat(join(directory, name));
      bytes[previous.files.includes(name) ? 'old' : 'new'] += size;
    }),
  );
  const { fraction, min, max } = MIN_NEW_BYTES;
  return bytes.new >= Math.min(Math.max(bytes.old * fraction, min), max);
}
