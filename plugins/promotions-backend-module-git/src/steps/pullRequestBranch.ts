import {
  PullRequest,
  StepContext,
  stepOwner,
} from '@promotions/backstage-plugin-promotions-node';
import { checkBranch } from '../git/arguments';
import { Access } from '../git/environment';
import { git, GitError } from '../git/Git';
import { translateErrors } from '../git/remote';
import { inScratchRepository } from '../git/scratchRepository';
import {
  hasForeignWork,
  listCommitOutputs,
  OwnCommitContext,
  SourceBranch,
} from './ownCommits';
import { deletesBranch } from './pullRequestMarkers';

/** A ULID. */
const PROMOTION_ID = /[0-7][0-9A-HJKMNP-TV-Z]{25}/;

/** Whether only this step's pull request can have a use for the branch. */
export function isSingleUse(
  branch: string,
  context: StepContext<unknown>,
): boolean {
  // Deleting a branch closes all pull requests from it.
  const opening = context.stage.promotion.steps.filter(
    ({ uses, target }) =>
      uses === 'git-open-pr' && target === context.target?.name,
  );
  return branch.includes(stepOwner(context).id) && opening.length <= 1;
}

/**
 * Returns why a source branch must not be updated or deleted. Both can change
 * files of other environments, which is harmless only on a branch that was
 * created for one promotion, and that no environment owns as a whole.
 */
export function branchRefusal(
  access: Access,
  branch: string,
): string | undefined {
  return access.refusal?.(
    PROMOTION_ID.test(branch) ? { branch, paths: [] } : { branch },
  );
}

/** Returns the commits of the `git-commit` steps, if the branch may be rewritten. */
export function replaceableCommits(
  access: Access,
  branch: string,
  context: StepContext<unknown>,
): string[] {
  return isSingleUse(branch, context) &&
    branchRefusal(access, branch) === undefined
    ? listCommitOutputs(context.state).flatMap(({ changed, commit }) =>
        changed === true ? [commit] : [],
      )
    : [];
}

type CleanupContext = OwnCommitContext &
  Pick<StepContext<unknown>, 'logger'> &
  Partial<Pick<StepContext<unknown>, 'beforeEffect'>>;

/** Deletes the branch of an ended pull request that is marked for deletion. */
export async function cleanUpBranch(
  access: Access,
  request: PullRequest,
  context: CleanupContext,
): Promise<void> {
  if (request.state !== 'open' && deletesBranch(request)) {
    await deleteBranch(access, request, context);
  }
}

/**
 * Deletes a branch unless it has moved past `head`, or has a user's unmerged
 * work. A failure is only logged, because it does not change the result of the
 * promotion.
 */
export async function deleteBranch(
  access: Access,
  branch: SourceBranch & Partial<Pick<PullRequest, 'state'>>,
  context: CleanupContext,
): Promise<void> {
  const { sourceBranch, head, state } = branch;
  const { logger, signal, beforeEffect } = context;
  const warn = (reason: string) =>
    logger.warn(`Branch "${sourceBranch}" was not deleted. ${reason}`);
  const refusal = branchRefusal(access, sourceBranch);
  if (refusal !== undefined) {
    warn(refusal);
    return;
  }
  const reasonToKeep =
    state !== 'merged' &&
    (await hasForeignWork(access, branch, context).then(
      found =>
        found && 'It may have commits that the promotion did not create.',
      error => `Failed to read its commits. ${error.message}`,
    ));
  signal.throwIfAborted();
  if (reasonToKeep) {
    warn(reasonToKeep);
    return;
  }
  await beforeEffect?.();
  try {
    const ref = `refs/heads/${checkBranch(sourceBranch)}`;
    const lease = `--force-with-lease=${ref}:${head}`;
    await inScratchRepository(signal, call =>
      translateErrors(access, () =>
        git(['push', lease, '--', access.url, `:${ref}`], { ...call, access }),
      ),
    );
    logger.info(`Deleted branch "${sourceBranch}".`);
  } catch (error) {
    signal.throwIfAborted();
    // "Stale info" means that the branch is gone already, or has new commits.
    if (!(error instanceof GitError && error.stderr.includes('(stale info)'))) {
      warn((error as Error).message);
    }
  }
}
