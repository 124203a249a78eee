import { changeRequestIn } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Branches,
  BranchQuery,
  Cache,
  HistoryReader,
  RepositoryFiles,
  temporaryDirectory,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { createHash } from 'node:crypto';
import { Forges } from '../forges/Forges';
import { commitReader } from '../git/commitReader';
import { Access } from '../git/environment';
import { git, GitCall } from '../git/Git';
import { contains, hasCommit } from '../git/history';
import {
  fetchRefs,
  ignoreUnknownCommit,
  listBranches,
  listingSignal,
  resolveAccess,
} from '../git/remote';
import { COMMIT_FORMAT, parseCommits } from '../sources/commits';
import { RepositoryCache } from '../sources/RepositoryCache';
import { listOpenRequests, readClaimedWriters } from './claims';
import { FileIndex } from './FileIndex';
import { LogEntry, LogIndex, LogRange, withoutParent } from './LogIndex';

/** Number of commits in the first fetch of a branch. Later fetches add to them. */
const DEPTH = 200;
/** Numbers of commits that `deepen` adds, one after the other. */
const DEEPENING = [2_000, 20_000];
const LISTING_TTL_MS = 60_000;
/** Assumed memory of a listing, whose branches are not known yet. */
const LISTING_BYTES = 5_000;

const HASH = /^[0-9a-f]{40,64}$/;

interface Listing {
  result: Promise<Branches>;
  isStarted: boolean;
}

/** Reads files from shallow copies in the repository cache. */
export function createGitFiles(
  cache: RepositoryCache,
  forges = new Forges(),
): RepositoryFiles {
  const listings = new Cache<Listing>({ ttlMs: LISTING_TTL_MS });

  async function openCopy<T>(
    query: BranchQuery,
    read: (reader: HistoryReader) => Promise<T>,
  ): Promise<T> {
    const { outbound, repository, branch, head, signal } = query;
    const access = await resolveAccess(outbound, repository);
    return cache.open(access, { detail: 'files', signal }, async call => {
      if (!(await hasCommit(head, call))) {
        await fetchBranch(access, branch, call);
      }
      return read({
        ...historyReader(access, branch, call),
        async log(range) {
          const entries = await readLog(range, call);
          if (range.to === head && !range.after && !range.paths?.length) {
            new LogIndex(branchKey(query)).add(entries);
          }
          return entries.map(withoutParent);
        },
        claimedWriters: commit =>
          readClaimedWriters(forges, query, commit, call),
      });
    });
  }

  return {
    async branches({ outbound, repository, fresh }) {
      const access = await resolveAccess(outbound, repository);
      // A listing also proves that these credentials may read the cached copy.
      const key = createHash('sha256')
        .update(JSON.stringify([access.url, access.credentials]))
        .digest('hex');
      const last = listings.get(key);
      if (last && !(fresh && last.isStarted)) {
        return last.result;
      }
      // Includes the wait for the last listing, which may hang too.
      const signal = listingSignal();
      const listing: Listing = {
        isStarted: false,
        result: Promise.allSettled([last?.result]).then(() => {
          listing.isStarted = true;
          return listBranches(access, { cwd: temporaryDirectory(), signal });
        }),
      };
      listings.set(key, listing, LISTING_BYTES);
      return listing.result;
    },
    open(query, read) {
      const index = new FileIndex(branchKey(query));
      return openCopy(query, reader =>
        read({
          ...reader,
          read(commits, paths) {
            // Track the paths, so that `sharedReader` prefetches these files when a
            // target reports a commit.
            index.track(paths);
            return reader.read(commits, paths);
          },
        }),
      );
    },
    sharedReader(query) {
      const { outbound, repository, branch, signal } = query;
      const index = new FileIndex(branchKey(query));
      const logIndex = new LogIndex(branchKey(query));
      // `has` may answer from memory after the copy was evicted from disk. Remember
      // those commits, so that `open` can fetch them again before it reads the copy.
      const confirmed = new Set<string>();
      const open = <T>(read: (reader: HistoryReader) => Promise<T>) =>
        openCopy(query, async reader => {
          for (const commit of confirmed) {
            await reader.has(commit);
          }
          confirmed.clear();
          return read(reader);
        });
      const load = async (commit: string, paths: string[]) => {
        const access = await resolveAccess(outbound, repository);
        return cache.open(access, { detail: 'files', signal }, call =>
          withFetch({ access, branch, commit }, call, () =>
            index.load(commit, paths, call),
          ),
        );
      };
      const filesAt = async (commit: string, paths: string[]) => {
        index.track(paths);
        const find = () => index.find(commit, paths);
        // The first caller loads the files of all tracked paths, so those that wait for
        // the lock usually find theirs in the cache.
        const findOrLoad = async () => find() ?? load(commit, paths);
        return find() ?? cache.folder.withLock(index.key, findOrLoad, signal);
      };
      return {
        async has(commit) {
          const exists = (await filesAt(commit, [])) !== undefined;
          if (exists) {
            confirmed.add(commit);
          }
          return exists;
        },
        read: async (commits, paths) =>
          commits.length === 1 && HASH.test(commits[0])
            ? [(await filesAt(commits[0], paths)) ?? new Map()]
            : open(reader => reader.read(commits, paths)),
        contains: async (commit, ancestor) =>
          commit === ancestor ||
          logIndex.between(ancestor, commit) !== undefined ||
          open(reader => reader.contains(commit, ancestor)),
        changedPaths: (...args) => open(reader => reader.changedPaths(...args)),
        log: async range =>
          logIndex.find(range) ?? open(reader => reader.log(range)),
        deepen: (...args) => open(reader => reader.deepen(...args)),
        claimedWriters: commit => open(reader => reader.claimedWriters(commit)),
      };
    },
    openRequests: query => listOpenRequests(forges, query),
  };
}

function branchKey({ repository, branch }: BranchQuery): string {
  return `${repository} ${branch}`;
}

async function fetchBranch(access: Access, branch: string, call: GitCall) {
  const ref = `refs/heads/${branch}`;
  const isFirst = !(await hasCommit(ref, call));
  const options = isFirst ? [`--depth=${DEPTH}`] : [];
  await fetchRefs(access, { specs: [`+${ref}:${ref}`], options }, call);
}

/** Repeats a read that returns nothing, after fetching its commit. */
async function withFetch<T>(
  {
    access,
    branch,
    commit,
  }: { access: Access; branch: string; commit: string },
  call: GitCall,
  read: () => Promise<T>,
): Promise<T | undefined> {
  const local =
    (await read()) || (await fetchBranch(access, branch, call).then(read));
  if (local) {
    return local;
  }
  // A fetch with a depth can shorten the history, so it comes last.
  const refs = { specs: [commit], options: [`--depth=${DEPTH}`] };
  const isFetched = await ignoreUnknownCommit(fetchRefs(access, refs, call));
  return isFetched ? read() : undefined;
}

function historyReader(
  access: Access,
  branch: string,
  call: GitCall,
): Omit<HistoryReader, 'claimedWriters' | 'log'> {
  // Git exits with 128 if the shallow copy lacks one of the commits.
  const lenient = { ...call, answers: [1, 128] };
  return {
    ...commitReader(call),
    async has(commit) {
      const check = () => hasCommit(commit, call);
      return (
        (await withFetch({ access, branch, commit }, call, check)) ?? false
      );
    },
    async contains(commit, ancestor) {
      return commit === ancestor || contains(commit, ancestor, lenient);
    },
    async deepen(head, ancestor) {
      const specs = [`+refs/heads/${branch}:refs/heads/${branch}`];
      for (const more of DEEPENING) {
        if (await contains(head, ancestor, lenient)) {
          return;
        }
        await fetchRefs(access, { specs, options: [`--deepen=${more}`] }, call);
      }
    },
  };
}

export async function readLog(
  { after, to, paths = [], limit }: LogRange,
  call: GitCall,
): Promise<LogEntry[]> {
  if (after === to) {
    return [];
  }
  const { stdout } = await git(
    [
      'log',
      '-z',
      '--first-parent',
      '-m',
      '--reverse',
      // The oldest commit of a shallow copy seems to add every file.
      '--min-parents=1',
      '--name-only',
      '--no-renames',
      COMMIT_FORMAT.replace('=', '=%x1e%P%x00'),
      `--max-count=${limit}`,
      to,
      ...(after ? [`^${after}`] : []),
      '--',
      ...paths.map(path => `:(literal)${path}`),
    ],
    call,
  );
  return stdout
    .split('\x1e')
    .slice(1)
    .map(record => {
      const [parents, header, ...names] = record.split(/\0\n?/);
      const [{ subject, rest, ...commit }] = parseCommits(header);
      const changeRequest = changeRequestIn(subject, undefined);
      return {
        ...commit,
        subject,
        changeRequest,
        parent: parents.split(' ')[0],
        paths: names.filter(Boolean),
      };
    });
}
