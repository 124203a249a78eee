import { ChangedFile } from '@promotions/backstage-plugin-promotions-node';
import { WorkRepository } from './WorkRepository';

/**
 * Matches the header of each file in a diff. Content lines are prefixed, so
 * they cannot match.
 */
const FILE = /^(?=diff --git )/m;

/** Matches one entry of `--raw -z`: the status and the path. */
const ENTRY = /:[^\0]* (\w+)\0([^\0]*)\0/gy;

/**
 * Lists the changes since the base commit, committed or not. Excludes ignored
 * files, as a commit does.
 */
export async function changedFiles(
  repository: WorkRepository,
): Promise<ChangedFile[]> {
  await repository.git(['add', '--all']);
  return diffFiles(repository, ['--cached', repository.base]);
}

/** Lists the changes of one commit. */
export function committedFiles(
  repository: WorkRepository,
  commit: string,
): Promise<ChangedFile[]> {
  return diffFiles(repository, [`${commit}^`, commit]);
}

async function diffFiles(
  repository: WorkRepository,
  range: string[],
): Promise<ChangedFile[]> {
  const { stdout } = await repository.git([
    'diff',
    '--raw',
    '-z',
    '--patch',
    '--no-color',
    '--no-renames',
    // Nested clones report their own changes.
    '--no-ext-diff',
    '--no-textconv',
    '--ignore-submodules=all',
    ...range,
    '--',
  ]);
  const entries = [...stdout.matchAll(ENTRY)];
  // A NUL separates the entries from the patch.
  const start = entries.reduce((sum, [entry]) => sum + entry.length, 1);
  const parts = stdout.slice(start).split(FILE);
  return entries.map(([, status, path]) => ({
    repository: repository.url,
    path,
    // A type change (file to symlink) appears as a deletion and an addition.
    diff: parts.splice(0, status === 'T' ? 2 : 1).join(''),
  }));
}
