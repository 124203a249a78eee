import { CommitArtifact } from '@promotions/backstage-plugin-promotions-common';
import { changeRequestIn } from '@promotions/backstage-plugin-promotions-common/internal';
import { pathspecs } from '../filters/paths';
import { GitError, gitOutput } from '../git/Git';

const MAX_TEXT_LENGTH = 200;

export interface LocalRepository {
  directory: string;
  signal: AbortSignal;
}

export interface CommitRange {
  head: string;
  /** Include only commits after this one. */
  since?: string;
  paths: string[];
}

/** Format for `git log -z`, parsed by {@link parseCommits}. */
export const COMMIT_FORMAT = '--format=%H%x1f%ct%x1f%an%x1f%s';

/** Parses git output in {@link COMMIT_FORMAT}. */
export function parseCommits(output: string) {
  return output
    .split('\0')
    .filter(Boolean)
    .map(record => {
      // Any additional fields follow on the next lines.
      const [head] = record.split('\n', 1);
      const [commit, seconds, author, ...subject] = head.split('\x1f');
      return {
        commit,
        subject: subject.join(' ').slice(0, MAX_TEXT_LENGTH),
        author: author.slice(0, MAX_TEXT_LENGTH),
        committedAt: new Date(Number(seconds) * 1000).toISOString(),
        rest: record.slice(head.length + 1),
      };
    });
}

/**
 * Lists the first-parent commits of a branch that touch any of the paths,
 * oldest first. A merge counts as one commit. Timestamps are clamped so that
 * they never decrease, even with a skewed author clock.
 *
 * @param query - `notBefore` is the timestamp of the preceding commit
 */
export async function listCommits(
  { directory, signal }: LocalRepository,
  query: CommitRange & { limit: number; notBefore?: string },
): Promise<Array<Omit<CommitArtifact, 'kind' | 'name' | 'repository'>>> {
  const output = await gitOutput(
    [
      'log',
      '-z',
      '--first-parent',
      `--max-count=${query.limit}`,
      `${COMMIT_FORMAT}%n%b`,
      ...range(query),
    ],
    { cwd: directory, signal },
  );
  let notBefore = query.notBefore ?? '';
  return parseCommits(output)
    .reverse()
    .map(({ commit, subject, author, committedAt, rest }) => {
      notBefore = committedAt > notBefore ? committedAt : notBefore;
      // GitLab names the merge request in the body, which is not stored.
      const changeRequest = changeRequestIn(rest, 'gitlab');
      return {
        commit,
        subject,
        author,
        createdAt: notBefore,
        ...(changeRequest && { changeRequest }),
      };
    });
}

/** Counts the commits that {@link listCommits} would return without a limit. */
export async function countCommits(
  { directory, signal }: LocalRepository,
  query: CommitRange,
): Promise<number> {
  const output = await gitOutput(
    ['rev-list', '--count', '--first-parent', ...range(query)],
    { cwd: directory, signal },
  );
  return Number(output);
}

/** Lists the hashes that {@link listCommits} would return, newest first. */
export async function listHashes(
  { directory, signal }: LocalRepository,
  query: CommitRange,
  limit: number,
): Promise<string[]> {
  const output = await gitOutput(
    ['rev-list', `--max-count=${limit}`, '--first-parent', ...range(query)],
    { cwd: directory, signal },
  );
  return output.split('\n').filter(Boolean);
}

function range({ head, since, paths }: CommitRange): string[] {
  return [head, ...(since ? [`^${since}`] : []), '--', ...pathspecs(paths)];
}

/**
 * Returns the merge base, which is `before` unless the history of `head` was
 * rewritten. Undefined if there is none or `before` no longer exists.
 */
export async function commonAncestor(
  { directory, signal }: LocalRepository,
  before: string,
  head: string,
): Promise<string | undefined> {
  try {
    const output = await gitOutput(['merge-base', before, head], {
      cwd: directory,
      signal,
    });
    return output || undefined;
  } catch (error) {
    if (error instanceof GitError) {
      return undefined;
    }
    throw error;
  }
}
