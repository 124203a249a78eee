import { Discovery } from '@promotions/backstage-plugin-promotions-node';
import { gitOutput } from '../git/Git';
import { LocalRepository } from './commits';
import { GitContext, knownCommits } from './config';

/**
 * Maximum number of commits to list, which keeps git's output within its limit. If a
 * list is cut off, a commit that it lacks may still be on the branch.
 */
const MAX_COMMITS = 500_000;

type Withdrawals = Required<Pick<Discovery, 'withdrawn' | 'restored'>>;

/**
 * Compares the known tags with the repository.
 *
 * @param all - the commit of every tag, regardless of the filter
 */
export function withdrawnTags(
  context: GitContext,
  all: Map<string, string>,
): Withdrawals {
  const result: Withdrawals = { withdrawn: [], restored: [] };
  for (const { artifact, withdrawn } of knownCommits(context)) {
    const { tag, commit } = artifact;
    const current = tag === undefined ? undefined : all.get(tag);
    if (withdrawn && current === commit) {
      result.restored.push(artifact);
    } else if (!withdrawn && tag !== undefined && current !== commit) {
      const reason = current
        ? `Tag ${tag} was moved to another commit.`
        : `Tag ${tag} was deleted.`;
      result.withdrawn.push({
        artifact,
        reason,
        ...(!current && { missing: true }),
      });
    }
  }
  return result;
}

/**
 * Finds the known commits that left the branch or returned to it.
 *
 * @param range - `since` is the merge base of `head` and the `previous` head
 */
export async function withdrawnCommits(
  { directory, signal }: LocalRepository,
  context: GitContext,
  range: { branch: string; head: string; previous?: string; since?: string },
): Promise<Withdrawals> {
  const { branch, head, previous, since } = range;
  const known = knownCommits(context).filter(
    ({ artifact }) => artifact.branch === branch && artifact.tag === undefined,
  );
  const hasOnlyGrown = since !== undefined && since === previous;
  if (!known.some(({ withdrawn }) => withdrawn || !hasOnlyGrown)) {
    return { withdrawn: [], restored: [] };
  }
  const list = async (...revisions: string[]) =>
    new Set(
      (
        await gitOutput(
          ['rev-list', `--max-count=${MAX_COMMITS}`, ...revisions, '--'],
          {
            cwd: directory,
            signal,
          },
        )
      ).split('\n'),
    );
  // Without a merge base, the previous head may not exist locally.
  const added = await list(head, ...(since ? [`^${since}`] : []));
  const dropped =
    since && previous ? await list(previous, `^${head}`) : undefined;
  return {
    withdrawn: known
      .filter(
        ({ artifact: { commit }, withdrawn }) =>
          !withdrawn &&
          (dropped
            ? dropped.has(commit)
            : added.size < MAX_COMMITS && !added.has(commit)),
      )
      .map(({ artifact }) => ({
        artifact,
        reason: `A force push removed commit ${artifact.commit.slice(
          0,
          8,
        )} from ${branch}.`,
      })),
    restored: known
      .filter(
        ({ artifact, withdrawn }) => withdrawn && added.has(artifact.commit),
      )
      .map(({ artifact }) => artifact),
  };
}
