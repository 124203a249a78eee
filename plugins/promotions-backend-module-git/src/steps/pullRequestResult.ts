import {
  PullRequest,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { escapeForgeText } from '@promotions/backstage-plugin-promotions-common/internal';
import { PushContext } from '@promotions/backstage-plugin-promotions-node/internal';
import { Forge } from '../forges/Forges';
import { findCommitWithChanges } from '../git/changedPaths';
import { Access } from '../git/environment';
import { ignoredBlockers } from './mergeBlock';
import { conditionOf, mergedRevisions, outputOf, stateOf } from './pullRequest';
import { cleanUpBranch } from './pullRequestBranch';
import { wasMergeMixed } from './renderedTarget';

/** Cleans up after a merged or closed pull request, and returns the result. */
export async function finishRequest(
  access: Access,
  request: PullRequest,
  context: StepContext<unknown>,
) {
  const isMerged = request.state === 'merged';
  const isMixed = isMerged && (await wasMergeMixed(access, request, context));
  await cleanUpBranch(access, request, context);
  const { number, mergedBy } = request;
  const blockedBy = isMerged && (await ignoredBlockers(context, request));
  const message = blockedBy
    ? `Pull request #${number} was merged by ${
        mergedBy ?? 'an unknown user'
      } despite ${blockedBy.join(', ')}.`
    : stateOf(request);
  const result = {
    output: { ...outputOf(request), ...(blockedBy && { blockedBy, mergedBy }) },
    message: isMixed
      ? `Pull request #${number} was merged with other changes to branch "${request.targetBranch}", which now differs from the rendered files. Retry to render them again.`
      : message,
    conditions: [conditionOf(request, context, message)],
    // A merge that was mixed with other changes fails the step, but has still changed
    // the branch.
    ...(isMerged && { left: mergedRevisions(request, access.url) }),
  };
  return isMerged && !isMixed
    ? { ...result, status: 'Succeeded' as const }
    : { ...result, status: 'Failed' as const, terminal: true };
}

/**
 * Closes an open pull request whose changes another commit has already made. The
 * promotion then continues with that commit, as it would after a merge.
 *
 * @returns the result of the step, if the pull request has ended
 */
export async function closeIfNeedless(
  { provider, call }: Forge,
  request: PullRequest,
  context: StepContext<unknown> & PushContext,
) {
  const { repository: access, signal } = call;
  const { number, targetBranch } = request;
  const commit =
    provider.close &&
    (await context.isInGit?.()) &&
    (await findCommitWithChanges(access, request, signal));
  if (!commit) {
    return undefined;
  }
  const cause = `Branch "${targetBranch}" already has its changes at ${commit.slice(0, 8)}.`;
  const ended = await provider.close!(call, {
    number,
    comment: escapeForgeText(`No longer needed. ${cause}`, 'markdown'),
  });
  // A forge can report a merge later than git shows it.
  if (ended.state === 'merged') {
    return finishRequest(access, ended, context);
  }
  const merged = { ...ended, state: 'merged' as const, mergeCommit: commit };
  const message = `Pull request #${number} was closed as no longer needed. ${cause}`;
  return {
    ...(await finishRequest(access, merged, context)),
    message,
    conditions: [conditionOf(merged, context, message)],
  };
}

/** The result for a pull request whose merge changes another branch than the stage's. */
export function retargetedResult(
  request: PullRequest,
  context: StepContext<unknown>,
) {
  const { number, targetBranch } = request;
  const cause = `Pull request #${number} was moved to branch "${targetBranch}", so it does not change this stage.`;
  return {
    status: 'Failed' as const,
    message: `${cause} Retry to open a new one.`,
    conditions: [
      {
        ...conditionOf(request, context, cause),
        status: 'False' as const,
        reason: 'Closed',
      },
    ],
    terminal: true,
  };
}
