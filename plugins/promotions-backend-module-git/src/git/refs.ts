import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';

/** Ref of the commit that a promotion starts from. */
export const CLONED = 'refs/promotions/cloned';

/**
 * Reads a loose ref without starting git. Clones always use the `files` ref
 * format.
 *
 * @returns undefined if git is needed to resolve it
 */
export async function readRef(
  gitDirectory: string,
  ref: string,
): Promise<string | undefined> {
  const text = await readFile(join(gitDirectory, ref), 'utf8').catch(() => '');
  const target = /^ref: (refs\/heads\/.+)\n$/.exec(text)?.[1];
  return target
    ? readRef(gitDirectory, target)
    : /^([0-9a-f]{40}|[0-9a-f]{64})\n$/.exec(text)?.[1];
}

/**
 * Writes a ref without locking. The caller must have exclusive use of the
 * clone.
 */
export async function writeRef(
  gitDirectory: string,
  ref: string,
  hash: string,
): Promise<void> {
  const file = join(gitDirectory, ref);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, `${hash}\n`);
}

/** Names the only branch of a new clone and points HEAD at it. */
export async function nameBranch(
  gitDirectory: string,
  branch: string,
  commit: string,
): Promise<void> {
  const ref = `refs/heads/${branch}`;
  await rm(join(gitDirectory, 'refs/heads'), { recursive: true, force: true });
  await writeRef(gitDirectory, ref, commit);
  await writeFile(join(gitDirectory, 'HEAD'), `ref: ${ref}\n`);
}
