import { ChangedFile } from '@promotions/backstage-plugin-promotions-node';
import { WorkRepository } from './WorkRepository';

/**
 * Matches the header of each file in a diff. Content lines are prefixed, so
 * they cannot match.
 */
const FILE = /^(?=diff --git )/m;

/**
 * Lists the changes since the base commit, committed or not. Excludes ignored
 * files, as a commit does.
 */
export async function changedFiles(
  repository: WorkRepository,
): Promise<ChangedFile[]> {
  const { base, url } = repository;
  await repository.git(['add', '--all']);
  const diff = (...options: string[]) =>
    repository.git([
      ...['diff', '--cached', '--no-renames', '--no-ext-diff', '--no-textconv'],
      // Nested clones report their own changes.
      ...['--ignore-submodules=all', ...options, base, '--'],
    ]);
  const { stdout: names } = await diff('--name-status', '-z');
  const { stdout: text } = await diff('--patch', '--no-color');
  const parts = text.split(FILE);
  const fields = names.split('\0').slice(0, -1);
  const files: ChangedFile[] = [];
  for (let index = 0; index < fields.length; index += 2) {
    const [status, path] = fields.slice(index, index + 2);
    // A type change (file to symlink) appears as a deletion and an addition.
    const own = parts.splice(0, status === 'T' ? 2 : 1);
    files.push({ repository: url, path, diff: own.join('') });
  }
  return files;
}
