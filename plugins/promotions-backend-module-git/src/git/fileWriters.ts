import { git, GitCall, gitOutput } from './Git';
import { parseWriter, Writer } from './trailers';

/** Number of commits per query, which limits the size of its output. */
const PAGE_SIZE = 1_000;

const LOG = ['log', '-z', '--no-merges', '--topo-order', '--no-renames'];

/** A commit, and a repository that has its whole history. */
export interface History {
  commit: string;
  call: GitCall;
}

/** The last commit in which a pipeline wrote a file. */
export interface LastWrite extends Writer {
  commit: string;
}

/**
 * Finds the pipeline that last wrote each file. A manual edit does not change
 * the result, but deleting the file and adding it again does.
 *
 * @param paths - files and directories that together contain `files`
 */
export async function findLastWrites(
  { commit: tip, call }: History,
  files: string[],
  paths: string[],
): Promise<Map<string, LastWrite>> {
  const writes = new Map<string, LastWrite>();
  const remaining = new Set(files);
  const pathspecs = paths.map(path => `:(literal)${path}\n`).join('');
  for (let skip = 0; remaining.size > 0; skip += PAGE_SIZE) {
    const { stdout } = await git(
      [
        ...LOG,
        '--name-status',
        '--format=%H %B',
        '--stdin',
        `--skip=${skip}`,
        `--max-count=${PAGE_SIZE}`,
      ],
      { ...call, input: `${tip}\n--\n${pathspecs}` },
    );
    const commits = parseLog(stdout);
    for (const { commit, message, changes } of commits) {
      const writer = parseWriter(message);
      for (const { status, path } of changes) {
        if ((writer || status === 'A') && remaining.delete(path) && writer) {
          writes.set(path, { ...writer, commit });
        }
      }
    }
    if (commits.length < PAGE_SIZE) {
      break;
    }
  }
  return writes;
}

function parseLog(output: string) {
  const commits = [];
  const fields = output.split('\0');
  for (let at = 0; at < fields.length - 1;) {
    const header = fields[at++];
    const [commit] = header.split(' ', 1);
    const changes = [];
    for (; /^\n?[A-Z]$/.test(fields[at]); at += 2) {
      changes.push({ status: fields[at].trim(), path: fields[at + 1] });
    }
    commits.push({ commit, message: header.slice(commit.length + 1), changes });
  }
  return commits;
}

/** Lists the files outside a path that commits of a pipeline have added. */
export async function listAddedFiles(
  { commit, call }: History,
  { name, id }: Writer,
  except: string,
): Promise<Set<string>> {
  const { stdout } = await git(
    [
      ...LOG,
      '--name-only',
      '--diff-filter=A',
      '--format=',
      '--fixed-strings',
      `--grep=: ${name} `,
      `--grep= ${id}`,
      commit,
      '--',
      '.',
      `:(exclude,literal)${except}`,
    ],
    call,
  );
  return new Set(stdout.split('\0'));
}

/** The commit message with which a user reassigns the files of a pipeline. */
export function handoverMessage(from: Writer, to: Writer): string {
  return `Hand over ${from.name} to ${to.name}`;
}

/** Whether a commit after the write hands its files over to another pipeline. */
export async function isHandedOver(
  { commit, call }: History,
  write: LastWrite,
  to: Writer,
): Promise<boolean> {
  const line = handoverMessage(write, to);
  const messages = await gitOutput(
    [
      'log',
      '--format=%B',
      '--fixed-strings',
      `--grep=${line}`,
      commit,
      `^${write.commit}`,
      '--',
    ],
    call,
  );
  // The name must not be the prefix of another.
  return `${messages}\n`.replace(/\s/g, ' ').includes(`${line} `);
}
