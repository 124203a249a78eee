import {
  CommitComparison,
  CommitHistory,
  HistoryQuery,
} from '@promotions/backstage-plugin-promotions-node';
import {
  ResultCache,
  WithFiles,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Forges } from '../forges/Forges';
import { COMMIT_HASH } from '../git/arguments';
import { Access } from '../git/environment';
import { GitCall, gitOutput } from '../git/Git';
import {
  fetchRefs,
  ignoreUnknownCommit,
  isUnadvertisedError,
  isUnknownCommitError,
  resolveAccess,
} from '../git/remote';
import { COMMIT_FORMAT, parseCommits } from '../sources/commits';
import { RepositoryCache } from '../sources/RepositoryCache';
import { compareCommits } from './compareCommits';
import { createGitFiles, readLog } from './gitFiles';

/**
 * Maximum history depth. Older commits are unlikely to have been promoted
 * recently.
 */
const MAX_COMMITS = 20_000;
/** Maximum number of commits whose changed files are listed. */
const MAX_RECENT_COMMITS = 200;
/** Many callers query the same commits, at about the same time. */
const RESULT_TTL_MS = 10 * 60_000;

/** Creates a commit history backed by cached clones. */
export function createGitHistory(
  cache: RepositoryCache,
  forges?: Forges,
): CommitHistory & WithFiles {
  const histories = new ResultCache<string[]>({ ttlMs: RESULT_TTL_MS });
  const comparisons = new ResultCache<CommitComparison>({
    ttlMs: RESULT_TTL_MS,
  });
  return {
    files: createGitFiles(cache, forges),
    async held(query) {
      const { commit, among, outbound, repository } = query;
      // Check access before reading the cache.
      const access = await resolveAccess(outbound, repository);
      const key = JSON.stringify([access.url, commit, among]);
      const found = histories.get(key, async () =>
        COMMIT_HASH.test(commit) &&
        (await haveUnchangedFiles(cache, access, query))
          ? [...among]
          : findHeld(cache, access, query),
      );
      // A missing commit is not cached, because it may be pushed later.
      return (await ignoreUnknownCommit(found)) ?? [];
    },
    async describe({ commit, outbound, repository, signal }) {
      const found = cache.fetch(
        await resolveAccess(outbound, repository),
        { ref: commit, detail: 'commits', signal },
        async directory => {
          const [{ subject, author, committedAt }] = parseCommits(
            await gitOutput(['log', '-z', '-1', COMMIT_FORMAT, commit, '--'], {
              cwd: directory,
              signal,
            }),
          );
          return { subject, author, at: committedAt };
        },
      );
      return found.catch(error => {
        // A server that sends only advertised commits does not say whether it has this one.
        if (isUnknownCommitError(error) && !isUnadvertisedError(error)) {
          return undefined;
        }
        throw error;
      });
    },
    async compare(query) {
      const {
        from,
        to,
        limit,
        paths = [],
        outbound,
        repository,
        signal,
      } = query;
      const access = await resolveAccess(outbound, repository);
      const found = comparisons.get(
        JSON.stringify([access.url, from, to, limit, paths]),
        () =>
          cache.fetchAll(
            access,
            {
              refs: [from, to],
              detail: paths.length > 0 ? 'trees' : 'commits',
              signal,
            },
            directory => compareCommits(directory, query),
          ),
      );
      return ignoreUnknownCommit(found);
    },
  };
}

/**
 * Checks the usual case in the copy that all stages share, without a request: the
 * commit follows each of the others, and no commit between them changes their files.
 */
function haveUnchangedFiles(
  cache: RepositoryCache,
  access: Access,
  { commit, among, signal }: HistoryQuery,
): Promise<boolean> {
  return cache.open(access, { detail: 'files', signal }, async call => {
    for (const own of among) {
      const range = { after: `${own}^`, to: commit, limit: MAX_RECENT_COMMITS };
      // The copy may lack a commit. An error would make the cache discard it.
      const [first, ...later] = await readLog(range, call).catch(() => []);
      const changed = new Set(later.flatMap(({ paths }) => paths));
      if (first?.commit !== own || first.paths.some(it => changed.has(it))) {
        return false;
      }
    }
    return true;
  });
}

function findHeld(
  cache: RepositoryCache,
  access: Access,
  { commit, among, signal }: HistoryQuery,
): Promise<string[]> {
  // Fetch by hash, because the branch is unknown.
  return cache.fetch(
    access,
    { ref: commit, detail: 'commits', signal },
    async directory => {
      const call = { cwd: directory, signal };
      const list = await gitOutput(
        ['rev-list', `--max-count=${MAX_COMMITS}`, commit, '--'],
        call,
      );
      const history = new Set(list.split('\n'));
      const held = among.filter(item => history.has(item));
      const ancestors = held.filter(item => item !== commit);
      // A server may refuse to send single trees.
      const undone = await ignoreUnknownCommit(
        findUndone(commit, ancestors, { ...call, access }),
      );
      return held.filter(item => !undone?.includes(item));
    },
  );
}

/** Finds the ancestors whose files are all back to what they were before. */
async function findUndone(
  commit: string,
  ancestors: string[],
  call: GitCall & { access: Access },
): Promise<string[]> {
  if (ancestors.length === 0) {
    return [];
  }
  const names = [commit, ...ancestors.flatMap(item => [item, `${item}^@`])];
  const log = ['log', '--no-walk', '--format=%H %T %P', ...names, '--'];
  const rows = (await gitOutput(log, call))
    .split('\n')
    .map(it => it.split(' '));
  const trees = new Map(rows.map(([hash, tree]) => [hash, tree]));
  // The negotiation tip matches no ref, so git reports no local commits. Otherwise, the
  // server would assume that we have the trees of those commits, and omit them.
  const options = ['--filter=blob:none', '--negotiation-tip=refs/none/*'];
  const specs = [...new Set(trees.values())];
  await fetchRefs(call.access, { specs, options, remote: 'origin' }, call);
  const changes = rows.filter(
    ([it, , parent]) => parent && ancestors.includes(it),
  );
  const input = changes
    .flatMap(([hash, , parent]) =>
      [hash, commit].map(to => `${trees.get(parent)} ${trees.get(to)}\n`),
    )
    .join('');
  // Git prints each pair of trees, followed by the paths that differ.
  const diff = ['diff-tree', '--stdin', '-r', '--name-only', '--no-renames'];
  const [, ...diffs] = (await gitOutput(diff, { ...call, input }))
    .split(/^[0-9a-f]{40,} [0-9a-f]{40,}$/m)
    .map(paths => new Set(paths.split('\n').filter(Boolean)));
  return changes.flatMap(([hash], index) => {
    const [[...own], now] = diffs.slice(2 * index);
    return own.length > 0 && !own.some(path => now.has(path)) ? hash : [];
  });
}
