import {
  PullRequest,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { hasCommitsToMerge } from '../git/changedPaths';
import { Access } from '../git/environment';
import { onlyAddsTarget } from '../git/updatedHead';
import { findMarkedCommit } from './pullRequestMarkers';

/** A source branch at one commit. `body` is that of its pull request, if any. */
export type SourceBranch = Pick<
  PullRequest,
  'sourceBranch' | 'targetBranch' | 'head' | 'body'
>;

/** The context of a step, or of a condition source, which has no steps. */
export type OwnCommitContext = Pick<StepContext<unknown>, 'signal'> &
  Partial<Pick<StepContext<unknown>, 'state' | 'left'>>;

type Output = Record<string, unknown>;

/** Lists the step outputs that name a commit, including those nested in bundles. */
export function listCommitOutputs(
  value: unknown,
): Array<Output & { commit: string }> {
  if (typeof value !== 'object' || value === null) {
    return [];
  }
  const { commit } = value as Output;
  return typeof commit === 'string'
    ? [{ ...value, commit }]
    : Object.values(value).flatMap(listCommitOutputs);
}

/**
 * Returns the commit that the steps pushed to a branch, unless it may contain
 * commits that the branch had before. That is the case after a clone of the
 * branch itself, and after a rebase onto it, which changes the hash that
 * `git-commit` recorded.
 */
export function findOwnCommit(
  branch: string,
  { state, left = [] }: OwnCommitContext,
): string | undefined {
  const outputs = listCommitOutputs(state);
  const pushed = left.filter(it => it.branch === branch).at(-1)?.revision;
  const isCloned = outputs.some(it => 'path' in it && it.branch === branch);
  const isCommitted = outputs.some(
    it => 'changed' in it && it.commit === pushed,
  );
  return isCommitted && !isCloned ? pushed : undefined;
}

/**
 * Whether a branch may have unmerged work that no promotion created. Compares
 * hashes and contents, because an amended commit keeps its trailers. An update
 * with the target branch is no such work, unless it resolves a conflict.
 */
export async function hasForeignWork(
  access: Access,
  { sourceBranch, targetBranch, head, body }: SourceBranch,
  context: OwnCommitContext,
): Promise<boolean> {
  const own = findOwnCommit(sourceBranch, context) ?? findMarkedCommit(body);
  const request = { targetBranch, head };
  if (
    own === head ||
    (own && (await onlyAddsTarget(access, request, own, context.signal)))
  ) {
    return false;
  }
  return hasCommitsToMerge(access, request, context.signal);
}
