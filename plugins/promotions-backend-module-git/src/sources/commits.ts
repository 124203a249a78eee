import { CommitArtifact } from '@promotions/backstage-plugin-promotions-common';
import { changeRequestIn } from '@promotions/backstage-plugin-promotions-common/engine';
import { GitError, gitOutput } from '../git/Git';

const MAX_TEXT = 200;

/** @internal */
export interface Look {
  directory: string;
  signal: AbortSignal;
}

/** @internal */
export interface Commits {
  head: string;
  /** Only what came after this commit. */
  since?: string;
  paths: string[];
}

/** For `git log -z`, to be read by {@link readCommits}. @internal */
export const COMMIT_FORMAT = '--format=%H%x1f%ct%x1f%an%x1f%s';

/** What git has written by {@link COMMIT_FORMAT}. @internal */
export function readCommits(output: string) {
  return output
    .split('\0')
    .filter(Boolean)
    .map(record => {
      // Whatever else was asked for stands in the lines after it.
      const [head] = record.split('\n', 1);
      const [commit, seconds, author, ...subject] = head.split('\x1f');
      return {
        commit,
        subject: subject.join(' ').slice(0, MAX_TEXT),
        author: author.slice(0, MAX_TEXT),
        committedAt: new Date(Number(seconds) * 1000).toISOString(),
        rest: record.slice(head.length + 1),
      };
    });
}

/**
 * The commits of a branch that touch any of the paths, compared with their
 * first parents, oldest first. A merge counts as one commit. None was made
 * before the one that it follows, whatever the clock of its author says.
 *
 * @param wanted - `notBefore` is when the commit before them was made
 * @internal
 */
export async function listCommits(
  { directory, signal }: Look,
  wanted: Commits & { limit: number; notBefore?: string },
): Promise<Array<Omit<CommitArtifact, 'kind' | 'name' | 'repository'>>> {
  const output = await gitOutput(
    [
      'log',
      '-z',
      '--first-parent',
      `--max-count=${wanted.limit}`,
      `${COMMIT_FORMAT}%n%b`,
      ...range(wanted),
    ],
    { cwd: directory, signal },
  );
  let notBefore = wanted.notBefore ?? '';
  return readCommits(output)
    .reverse()
    .map(({ commit, subject, author, committedAt, rest }) => {
      notBefore = committedAt > notBefore ? committedAt : notBefore;
      // GitLab names it in the body, which is not kept.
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

/** How many commits {@link listCommits} has without a limit. @internal */
export async function countCommits(
  { directory, signal }: Look,
  wanted: Commits,
): Promise<number> {
  const output = await gitOutput(
    ['rev-list', '--count', '--first-parent', ...range(wanted)],
    { cwd: directory, signal },
  );
  return Number(output);
}

function range({ head, since, paths }: Commits): string[] {
  return [head, ...(since ? [`^${since}`] : []), '--', ...paths.map(pathspec)];
}

/**
 * The newest commit that two histories have in common: `before` itself, unless
 * the history of `head` was rewritten. Undefined where there is none, or where
 * `before` is not to be had any more.
 *
 * @internal
 */
export async function commonAncestor(
  { directory, signal }: Look,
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

/** `*`, `**` and `?` as in .gitignore files; else a file, or a whole folder. */
function pathspec(path: string): string {
  const relative = path.replace(/^(\.?\/)+/, '');
  return /[*?[]/.test(relative)
    ? `:(top,glob)${relative}`
    : `:(top,literal)${relative.replace(/\/+$/, '')}`;
}
