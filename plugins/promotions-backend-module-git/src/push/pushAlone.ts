import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import {
  stepOwner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { assertMayPush } from '../git/changedPaths';
import { findUnpublished, Unpublished } from '../git/unpublished';
import { checkAttempts } from './attempts';
import { pushesAllFiles, tipToPush } from './destination';
import { Outcome } from './outcome';
import {
  assertNoForeignCommits,
  createTargetBranch,
  isEmptyProposal,
} from './pullRequestPush';
import { unpublishedAttempts } from './rejections';
import { Push, send } from './send';

/** Fetches the branch, and pushes the commits that it does not have yet. */
export async function pushAlone(
  push: Push,
  attempts: number,
): Promise<Outcome> {
  const { repository, access, branch, context } = push;
  const state = await fetchState(push);
  const { remote, head } = state;
  if (!state.published && state.commits.length > 0) {
    unpublishedAttempts.add(context);
  }
  const moved = hasMoved(push, state)
    ? remote
    : await createTargetBranch(push, state);
  if (moved) {
    return { kind: 'moved', head, remote: moved };
  }
  await assertNoForeignCommits(push, state);
  if (isEmptyProposal(push, state)) {
    return { kind: 'emptyProposal', head };
  }
  const allFiles = pushesAllFiles(push);
  if (isPublished(state) && (!allFiles || state.published)) {
    return { kind: 'published', state, tip: state.remote };
  }
  checkAttempts(push, attempts);
  const tip = await tipToPush(push, state);
  if (tip === remote) {
    return { kind: 'identical', state, tip };
  }
  await assertMayPush(access, repository, {
    ref: branch,
    remote,
    tip,
    withHistory: allFiles && remote !== undefined,
  });
  // The worker may have lost its lease while fetching and rebasing.
  await context.beforeEffect();
  return (await send(push, { remote, tip })) ?? { kind: 'pushed', state, tip };
}

async function fetchState(push: Push): Promise<Unpublished> {
  const { repository, access, branch, context } = push;
  const state = await findUnpublished(repository, access, {
    branch,
    owner: stepOwner(context),
    committer: push.committer,
    signal: context.signal,
  });
  if (
    !state.remote &&
    branch === repository.branch &&
    !repository.isNewBranch
  ) {
    throw new TerminalError(
      `Branch "${branch}" of ${repositoryName(
        repository.url,
      )} was deleted after it was cloned.`,
    );
  }
  return state;
}

function hasMoved({ repository, branch }: Push, state: Unpublished): boolean {
  const isDone = isPublished(state) && state.published !== undefined;
  return branch === repository.branch && !state.fastForward && !isDone;
}

function isPublished(
  state: Unpublished,
): state is Unpublished & { remote: string } {
  return state.remote !== undefined && state.commits.length === 0;
}
