import {
  CommitComparison,
  CommitHistory,
  HistoryQuery,
} from '@promotions/backstage-plugin-promotions-node';
import { Access } from '../git/environment';
import { GitCall, gitOutput } from '../git/Git';
import { isUnknown, reach } from '../git/remote';
import { COMMIT_FORMAT, readCommits } from '../sources/commits';
import { RepositoryCache } from '../sources/RepositoryCache';
import { compareCommits } from './compareCommits';
import { createMemory } from './memory';

/** How far back it is looked: what is older was not promoted lately. */
const MOST_COMMITS = 20_000;

/** What `git revert` writes, of a merge with the commit that it was merged into. */
const REVERTS =
  /^This reverts commit ([0-9a-f]{40,64})(?:, reversing\s+changes made to ([0-9a-f]{40,64}))?/m;

/**
 * Answers from a copy of the repository that holds commits alone.
 *
 * @internal
 */
export function createGitHistory(cache: RepositoryCache): CommitHistory {
  const histories = createMemory<ReadonlySet<string>>();
  const comparisons = createMemory<CommitComparison>();
  return {
    async held(query) {
      const { commit, among, outbound, repository } = query;
      // What is kept is for those alone who may read the repository.
      const access = await reach(outbound, repository);
      const commits = await histories(`${access.url} ${commit}`, () =>
        read(cache, access, query),
      );
      return among.filter(one => commits.has(one));
    },
    async describe({ commit, outbound, repository, signal }) {
      const found = cache.fetch(
        await reach(outbound, repository),
        { ref: commit, detail: 'commits', signal },
        async directory => {
          const [{ subject, author, committedAt }] = readCommits(
            await gitOutput(['log', '-z', '-1', COMMIT_FORMAT, commit, '--'], {
              cwd: directory,
              signal,
            }),
          );
          return { subject, author, at: committedAt };
        },
      );
      return unlessUnknown(found);
    },
    async compare(query) {
      const { from, to, limit, outbound, repository, signal } = query;
      const access = await reach(outbound, repository);
      const found = comparisons(`${access.url} ${from} ${to} ${limit}`, () =>
        cache.fetchAll(
          access,
          { refs: [from, to], detail: 'commits', signal },
          directory => compareCommits(directory, query),
        ),
      );
      // It is not remembered: the commit may be on its way.
      return unlessUnknown(found);
    },
  };
}

/**
 * The commit and those before it, without what has been reverted since; none
 * where the repository does not have it.
 */
async function read(
  cache: RepositoryCache,
  access: Access,
  { commit, signal }: HistoryQuery,
): Promise<ReadonlySet<string>> {
  // By its hash, since nobody has said on which branch it is.
  const found = cache.fetch(
    access,
    { ref: commit, detail: 'commits', signal },
    async directory => {
      const call = { cwd: directory, signal };
      const list = await gitOutput(
        ['rev-list', `--max-count=${MOST_COMMITS}`, commit, '--'],
        call,
      );
      const commits = new Set(list.split('\n'));
      const reverted = await findReverted(commit, commits, call);
      return new Set([...commits].filter(one => !reverted.has(one)));
    },
  );
  return (await unlessUnknown(found)) ?? new Set();
}

/** Undefined where the repository does not have what is asked for. */
async function unlessUnknown<T>(answer: Promise<T>): Promise<T | undefined> {
  return answer.catch(error => {
    if (isUnknown(error)) {
      return undefined;
    }
    throw error;
  });
}

async function findReverted(
  commit: string,
  history: ReadonlySet<string>,
  call: GitCall,
): Promise<Set<string>> {
  const reverted = new Set<string>();
  const reverts = await gitOutput(
    ['log', '-z', '--grep=^This reverts commit ', '--format=%H%n%b', commit],
    call,
  );
  // Newest first: a revert that was reverted itself takes nothing back.
  for (const revert of reverts.split('\0')) {
    const [, gone, onto] = REVERTS.exec(revert) ?? [];
    if (!history.has(gone) || reverted.has(revert.split('\n', 1)[0])) {
      continue;
    }
    reverted.add(gone);
    if (history.has(onto)) {
      const merged = await gitOutput(['rev-list', gone, `^${onto}`], call);
      merged.split('\n').forEach(one => reverted.add(one));
    }
  }
  return reverted;
}
