import { repositoryKey } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  OutsideRevision,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { temporaryDirectory } from '@promotions/backstage-plugin-promotions-node/internal';
import { pathsOfMerge } from '../git/changedPaths';
import { Access } from '../git/environment';
import { listRemote } from '../git/remote';

/** A pull request that would change nothing. */
export interface EmptyProposal {
  /** The target branch, which already has the desired state. */
  unchanged: OutsideRevision;
  /** The head of the source branch, if it exists. */
  head?: string;
}

/** Checks whether the source branch has nothing to propose. */
export async function findEmptyProposal(
  access: Access,
  context: StepContext<{ sourceBranch: string; targetBranch: string }>,
): Promise<EmptyProposal | undefined> {
  const { config, signal, left = [] } = context;
  const { sourceBranch, targetBranch } = config;
  const written = left.filter(
    ({ repository }) =>
      repository && repositoryKey(repository) === repositoryKey(access.url),
  );
  if (written.some(each => each.branch === sourceBranch && !each.unchanged)) {
    return undefined;
  }
  const refs = [sourceBranch, targetBranch].map(name => `refs/heads/${name}`);
  const found = await listRemote(access, refs, {
    cwd: temporaryDirectory(),
    signal,
  });
  const [head, revision] = refs.map(ref => found.get(ref));
  if (!revision || sourceBranch === targetBranch) {
    // Let the step try to open the pull request, so that the forge reports the error.
    return undefined;
  }
  // An earlier attempt may have deleted the empty branch.
  const isEmpty = head
    ? head === revision ||
      (await pathsOfMerge(access, { targetBranch, head }, signal)).length === 0
    : written.some(each => each.branch === targetBranch && each.unchanged);
  const unchanged = {
    revision,
    repository: access.url,
    branch: targetBranch,
    unchanged: true,
  };
  return isEmpty ? { unchanged, head } : undefined;
}
