import {
  CommitReader,
  CommittedFile,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { randomUUID } from 'node:crypto';
import { git, GitCall } from './Git';

/** The header that `git cat-file --batch` prints for a file. */
export const BLOB = /^([0-9a-f]+) blob (\d+)\n/;

/** Reads the commits of a local repository, with one process per call. */
export function commitReader(call: GitCall): CommitReader {
  return {
    async read(commits, all) {
      const paths = all.filter(isReadablePath);
      const names = commits.flatMap(commit =>
        paths.map(path => `${commit}:${path}`),
      );
      const files = await readObjects(names, call);
      return commits.map(
        (_, position) =>
          new Map(
            paths.flatMap((path, index) => {
              const file = files[position * paths.length + index];
              return file ? [[path, file]] : [];
            }),
          ),
      );
    },
    async changedPaths(from, to) {
      if (from === to) {
        return [];
      }
      const { stdout } = await git(
        [
          'diff-tree',
          '-r',
          '-z',
          '--name-only',
          '--no-renames',
          '--diff-filter=AMT',
          from,
          to,
          '--',
        ],
        call,
      );
      return stdout.split('\0').filter(Boolean);
    },
  };
}

/** Excludes paths that git would misread in a list of object names. */
export function isReadablePath(path: string): boolean {
  return !/[\r\n]|(^|\/)\.\.?\//.test(path);
}

export async function readObjects(
  names: string[],
  call: GitCall,
): Promise<Array<CommittedFile | undefined>> {
  return (await catFile('--batch', names, call)).map(output => {
    const [header, hash] = BLOB.exec(output) ?? [];
    return header ? { hash, text: output.slice(header.length, -1) } : undefined;
  });
}

/** Returns git's output for each object, with at most one process. */
export async function catFile(
  mode: '--batch' | '--batch-check',
  names: string[],
  call: GitCall,
): Promise<string[]> {
  if (names.length === 0) {
    return [];
  }
  // The output cannot be split by its sizes, which count bytes instead of characters.
  // So request a nonexistent object after each name, and split at git's "missing"
  // lines.
  const separator = randomUUID();
  const args = ['cat-file', mode, '--follow-symlinks', '--buffer'];
  const { stdout } = await git(args, {
    ...call,
    input: names.map(name => `${name}\n${separator}\n`).join(''),
  });
  return stdout.split(`${separator} missing\n`).slice(0, -1);
}
