import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { GitCall } from '../git/Git';
import { WorkRepository } from '../git/WorkRepository';

/** A commit, with its changes against its first parent. */
export interface Commit {
  hash: string;
  /** Empty for the oldest commit of a clone. */
  parent: string;
  /** Name, address and date, as in the commit object. */
  author: string;
  committer: string;
  message: string;
  /** The mode is zeros for a deletion. */
  changes: Array<{ path: string; mode: string; blob: string }>;
}

/** A clone that is further behind is not rebased. */
const MAX_COMMITS_BEHIND = 1_000;

const FIELDS = ['%H', '%P', '%an <%ae> %ad', '%cn <%ce> %cd', '%B'];

export async function readCommits(
  repository: WorkRepository,
  revisions: string[],
  call: Partial<GitCall>,
): Promise<Commit[]> {
  const { stdout } = await repository.git(
    [
      'log',
      '-z',
      '--raw',
      '--no-abbrev',
      '--no-renames',
      '--date=raw',
      '--first-parent',
      '--ignore-submodules=none',
      `--format=${FIELDS.join('%x00')}`,
      ...revisions,
      '--',
    ],
    call,
  );
  const fields = stdout.split('\0');
  const commits: Commit[] = [];
  let at = 0;
  while (at + FIELDS.length < fields.length) {
    const [hash, parents, author, committer, message] = fields.slice(
      at,
      (at += FIELDS.length),
    );
    const changes: Commit['changes'] = [];
    for (; /^\n?:/.test(fields[at]); at += 2) {
      // `:<old mode> <mode> <old blob> <blob> <status>`
      const [, mode, , blob] = fields[at].split(' ');
      changes.push({ path: fields[at + 1], mode, blob });
    }
    const [parent] = parents.split(' ');
    commits.push({ hash, parent, author, committer, message, changes });
  }
  return commits;
}

export function pathsOf(commits: Commit[]): string[] {
  return commits.flatMap(({ changes }) => changes.map(({ path }) => path));
}

/** Caches which paths the recent commits of branches changed. */
export class RecentChanges {
  readonly #commits = new Cache<{ parent: string; paths: string[] }>();

  add(commits: Commit[]): void {
    for (const commit of commits.filter(({ parent }) => parent)) {
      const { hash, parent } = commit;
      this.#commits.set(hash, { parent, paths: pathsOf([commit]) });
    }
  }

  /**
   * Lists the paths that any commit after `base` changed, even if a later one
   * reverted the change.
   *
   * @returns undefined if the first parents of `tip` do not lead to `base`
   */
  async since(
    repository: WorkRepository,
    { base, tip }: { base: string; tip: string },
    call: Partial<GitCall>,
  ): Promise<string[] | undefined> {
    const paths: string[][] = [];
    let isLoaded = false;
    for (let at = tip; at !== base;) {
      if (!this.#commits.has(at) && !isLoaded) {
        isLoaded = true;
        const range = [`--max-count=${MAX_COMMITS_BEHIND}`, at, `^${base}`];
        this.add(await readCommits(repository, range, call));
      }
      const commit = this.#commits.get(at);
      if (!commit || paths.length === MAX_COMMITS_BEHIND) {
        return undefined;
      }
      paths.push(commit.paths);
      at = commit.parent;
    }
    return paths.flat();
  }
}
