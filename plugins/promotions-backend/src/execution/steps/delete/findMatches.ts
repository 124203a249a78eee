import { Minimatch } from 'minimatch';
import { readdir } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { checkWildcards } from '../files/wildcards';

/**
 * Lists the relative paths that match a pattern. Does not enter `.git`, symbolic
 * links or matching directories.
 */
export async function findMatches(
  root: string,
  pattern: string,
): Promise<string[]> {
  const glob = new Minimatch(posix.normalize(pattern), {
    dot: true,
    nocomment: true,
    nonegate: true,
    noext: true,
    braceExpandMax: 100,
  });
  // Check the expanded patterns too: expanding braces can put more wildcards into one name.
  glob.globSet.forEach(checkWildcards);
  const matches: string[] = [];
  const visit = async (folder: string) => {
    const entries = await readdir(join(root, folder), { withFileTypes: true });
    for (const entry of entries) {
      const path = posix.join(folder, entry.name);
      if (entry.name.toLowerCase() === '.git') {
        continue;
      }
      // `out/**` matches the contents of `out`, and `out/*/` only directories.
      const suffix = entry.isDirectory() && pattern.endsWith('/') ? '/' : '';
      if (glob.match(path + suffix)) {
        matches.push(path);
      } else if (entry.isDirectory() && glob.match(path, true)) {
        await visit(path);
      }
    }
  };
  await visit('');
  return matches;
}
