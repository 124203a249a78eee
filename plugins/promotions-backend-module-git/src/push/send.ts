import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import {
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { Access } from '../git/environment';
import { GitCall, GitError } from '../git/Git';
import { Committer } from '../git/identity';
import { translateErrors } from '../git/remote';
import { fetchBranch } from '../git/unpublished';
import { WorkRepository } from '../git/WorkRepository';
import { LostRace } from './outcome';
import { isRejection, writingAttempts } from './rejections';

/** A `git-push` step and its destination. */
export interface Push {
  repository: WorkRepository;
  access: Access;
  branch: string;
  committer: Committer;
  context: StepContext<{
    path: string;
    batch?: boolean;
    maxAttempts?: number;
    force?: boolean;
  }>;
}

/** Whether any step can still use the clone after this push. */
export function hasLaterSteps({ context }: Push): boolean {
  const { stage, target, alias } = context;
  const own = stage.promotion.steps.filter(
    step => step.target === target?.name,
  );
  return own[own.length - 1]?.id !== alias;
}

/**
 * Pushes as a fast-forward only. The caller must have checked the guards.
 *
 * @param update - with `isExact`, nothing is sent unless the branch is still at
 * `remote`
 * @returns undefined on success
 */
export async function send(
  { repository, access, branch, context }: Push,
  update: {
    remote?: string;
    tip: string;
    isExact?: boolean;
    sharedWith?: Push[];
  },
  call: Partial<GitCall> = {},
): Promise<LostRace | undefined> {
  const { remote, tip, isExact, sharedWith = [] } = update;
  const ref = `refs/heads/${branch}`;
  // The tip descends from the expected commit, so this cannot discard commits.
  const expected = isExact ? [`--force-with-lease=${ref}:${remote}`] : [];
  const mayHaveWritten = () =>
    [context, ...sharedWith.map(push => push.context)].forEach(each =>
      writingAttempts.add(each),
    );
  try {
    const { stderr } = await translateErrors(access, () =>
      repository.git(['push', ...expected, '--', access.url, `${tip}:${ref}`], {
        ...call,
        access,
      }),
    );
    mayHaveWritten();
    // An earlier attempt already pushed it.
    return isExact && /^Everything up-to-date$/m.test(stderr)
      ? { kind: 'lost', error: new Error(stderr), remote, isUnsent: true }
      : undefined;
  } catch (error) {
    if (!isRejection(error) && !isLostRace(error)) {
      mayHaveWritten();
    }
    context.signal.throwIfAborted();
    if (!(error instanceof GitError)) {
      throw error;
    }
    if (/\(stale info\)/.test(error.stderr)) {
      return { kind: 'lost', error, remote, isUnsent: true };
    }
    const moved = async () =>
      (await fetchBranch(repository, access, { branch })) !== remote;
    if (isLostRace(error) || (await moved().catch(() => false))) {
      return { kind: 'lost', error, remote };
    }
    throw isRejection(error)
      ? new TerminalError(
          `${repositoryName(
            repository.url,
          )} rejected the push to branch "${branch}". ${error.message}`,
          { cause: error },
        )
      : error;
  }
}

function isLostRace(error: unknown): boolean {
  return (
    error instanceof GitError &&
    /\((fetch first|non-fast-forward|stale info)\)|cannot lock ref|failed to update ref|incorrect old value/.test(
      error.stderr,
    )
  );
}
