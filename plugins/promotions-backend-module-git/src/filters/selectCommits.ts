import { listCommits, LocalRepository } from '../sources/commits';
import { GitContext } from '../sources/config';
import { readWriters } from './writers';

/** Maximum number of commits that one poll reads while skipping the pipeline's own commits. */
const MAX_SCANNED_COMMITS = 1_000;

type Commit = Awaited<ReturnType<typeof listCommits>>[number];

/** A commit or tag that does not become a version. */
export interface SkippedRevision {
  /** The tag, or the abbreviated commit hash. */
  name: string;
  reason: string;
}

/**
 * Like {@link listCommits}, but without the commits that the pipeline caused
 * itself. Those do not count towards the limit.
 */
export async function selectCommits(
  local: LocalRepository,
  { attribute, config }: GitContext,
  query: Parameters<typeof listCommits>[1],
): Promise<{ commits: Commit[]; own: SkippedRevision[] }> {
  const call = { cwd: local.directory, signal: local.signal };
  const commits: Commit[] = [];
  const own: SkippedRevision[] = [];
  let scanned = 0;
  for (let limit = query.limit; commits.length < query.limit; limit *= 4) {
    const listed = await listCommits(local, {
      ...query,
      limit: Math.min(limit, MAX_SCANNED_COMMITS),
    });
    const page = listed.reverse().slice(scanned);
    if (!attribute || page.length === 0) {
      commits.push(...page);
      break;
    }
    const found = await readWriters(
      page.map(({ commit }) => commit),
      call,
    );
    const attributions = await attribute(
      found.map(revision => ({ ...revision, repository: config.url })),
    );
    for (const [index, commit] of page.entries()) {
      const { skip, writtenBy } = attributions[index];
      if (commits.length === query.limit) {
        break;
      } else if (skip) {
        own.push({ name: commit.commit.slice(0, 8), reason: skip });
      } else {
        commits.push({ ...commit, ...(writtenBy && { writtenBy }) });
      }
    }
    scanned = listed.length;
    if (scanned < limit) {
      break;
    }
  }
  return { commits: commits.reverse(), own };
}

/** Maximum number of names in one note. */
const MAX_NAMES = 5;

/** Returns one sentence per reason. */
export function skippedNotes(
  noun: 'commit' | 'tag',
  skipped: SkippedRevision[],
): string[] {
  return [...new Set(skipped.map(({ reason }) => reason))].map(reason => {
    const names = skipped
      .filter(each => each.reason === reason)
      .map(({ name }) => name);
    const more = names.length - MAX_NAMES;
    return `Skipped ${noun}${names.length > 1 ? 's' : ''} ${names
      .slice(0, MAX_NAMES)
      .join(', ')}${more > 0 ? ` and ${more} more` : ''}: ${reason}.`;
  });
}
