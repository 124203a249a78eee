import { changeRequestIn } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  Branches,
  HistoryReader,
  RepositoryFiles,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { LRUCache } from 'lru-cache';
import { createHash } from 'node:crypto';
import { tmpdir } from 'node:os';
import { commitReader } from '../git/commitReader';
import { Access } from '../git/environment';
import { git, GitCall } from '../git/Git';
import { contains, hasCommit } from '../git/history';
import {
  fetchRefs,
  ignoreUnknownCommit,
  listBranches,
  resolveAccess,
} from '../git/remote';
import { COMMIT_FORMAT, parseCommits } from '../sources/commits';
import { RepositoryCache } from '../sources/RepositoryCache';

/** Number of commits in the first fetch of a branch. Later fetches add to them. */
const DEPTH = 200;
const MAX_LISTINGS = 2_000;
const LISTING_TTL_MS = 60_000;
const LISTING_TIMEOUT_MS = 30_000;

interface Listing {
  result: Promise<Branches>;
  isStarted: boolean;
}

/** Reads files from shallow copies in the repository cache. */
export function createGitFiles(cache: RepositoryCache): RepositoryFiles {
  const listings = new LRUCache<string, Listing>({
    max: MAX_LISTINGS,
    ttl: LISTING_TTL_MS,
  });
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
      const listing: Listing = {
        isStarted: false,
        result: Promise.allSettled([last?.result]).then(() => {
          listing.isStarted = true;
          const signal = AbortSignal.timeout(LISTING_TIMEOUT_MS);
          return listBranches(access, { cwd: tmpdir(), signal });
        }),
      };
      listings.set(key, listing);
      return listing.result;
    },
    async open({ outbound, repository, branch, head, signal }, read) {
      const access = await resolveAccess(outbound, repository);
      return cache.open(access, { detail: 'files', signal }, async call => {
        const ref = `refs/heads/${branch}`;
        const fetchBranch = async () => {
          const isFirst = !(await hasCommit(ref, call));
          const options = isFirst ? [`--depth=${DEPTH}`] : [];
          await fetchRefs(access, { specs: [`+${ref}:${ref}`], options }, call);
        };
        if (!(await hasCommit(head, call))) {
          await fetchBranch();
        }
        return read(historyReader(access, call, fetchBranch));
      });
    },
  };
}

function historyReader(
  access: Access,
  call: GitCall,
  fetchBranch: () => Promise<void>,
): HistoryReader {
  return {
    ...commitReader(call),
    async has(commit) {
      if (await hasCommit(commit, call)) {
        return true;
      }
      // A fetch with a depth can shorten the history, so it comes last.
      await fetchBranch();
      if (await hasCommit(commit, call)) {
        return true;
      }
      const refs = { specs: [commit], options: [`--depth=${DEPTH}`] };
      return (
        (await ignoreUnknownCommit(fetchRefs(access, refs, call))) ?? false
      );
    },
    async contains(commit, ancestor) {
      // Git exits with 128 if the shallow copy lacks one of the commits.
      const lenient = { ...call, answers: [1, 128] };
      return commit === ancestor || contains(commit, ancestor, lenient);
    },
    async log({ after, to, paths = [], limit }) {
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
          COMMIT_FORMAT.replace('=', '=%x1e'),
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
          const [header, ...names] = record.split(/\0\n?/);
          const [{ subject, rest, ...commit }] = parseCommits(header);
          const changeRequest = changeRequestIn(subject, undefined);
          return { ...commit, changeRequest, paths: names.filter(Boolean) };
        });
    },
  };
}
