import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  createStepRunner,
  OutsideRevision,
  StepContext,
  stepOwner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { checkBranch } from '../git/arguments';
import { assertMayPush } from '../git/changedPaths';
import { GitError } from '../git/Git';
import { Identity } from '../git/identity';
import { Access } from '../git/environment';
import { translateErrors, resolveAccess } from '../git/remote';
import {
  assumeUnmoved,
  fetchBranch,
  findUnpublished,
  Unpublished,
} from '../git/unpublished';
import { rebase } from '../git/rebase';
import { WorkRepository } from '../git/WorkRepository';

const config = z.strictObject({
  path: z.string().default('.').describe('Directory of the clone'),
  targetBranch: z
    .string()
    .optional()
    .describe('Branch to push to. Default: the branch that was cloned'),
  maxAttempts: z
    .number()
    .int()
    .min(1)
    .max(100)
    .optional()
    .describe(
      'Maximum number of attempts when pushes conflict. Default: no limit',
    ),
});

const output = z.object({
  commit: z.string().describe('Hash of the commit on the target branch'),
  branch: z.string().describe('Target branch'),
  pushed: z
    .boolean()
    .describe('Whether the branch has a commit of this promotion or task'),
  attempts: z
    .number()
    .describe(
      'Number of push attempts; 0 if the branch already had the commits',
    ),
});

type Config = z.infer<typeof config>;

/**
 * Maximum number of rejected pushes while the branch does not move, which
 * suggests a stale lock on the server.
 */
const MAX_REJECTIONS_WITHOUT_CHANGE = 10;

interface Push {
  repository: WorkRepository;
  access: Access;
  branch: string;
  context: StepContext<Config>;
  committer: Identity;
}

/**
 * `git-push`: pushes the commits of a clone to a branch. Unless the branch is
 * unchanged since the clone, first checks whether it already has them. If the
 * cloned branch has moved, the steps are rerun from the clone, because their
 * input may have changed. For any other branch, the commits are rebased.
 */
export function createGitPushRunner(committer: Identity) {
  return createStepRunner({
    uses: 'git-push',
    description: 'Pushes the commits of a clone to a branch',
    secretFields: [],
    files: () => ({}),
    schema: { config, output },
    async run(context) {
      const { path, targetBranch } = context.config;
      const repository = await WorkRepository.open(
        { workDir: context.workDir, path },
        { signal: context.signal },
      );
      const push: Push = {
        repository,
        access: await resolveAccess(context.outbound, repository.url),
        branch: checkBranch(targetBranch ?? repository.branch),
        context,
        committer,
      };
      const before = attemptsBefore(context);
      let last: { remote?: string; times: number } | undefined;
      const { maxAttempts = Infinity } = context.config;
      let assumed =
        push.branch === repository.branch && (before ?? 0) < maxAttempts
          ? await assumeUnmoved(repository)
          : undefined;
      for (let attempts = before ?? 0; ; attempts++) {
        const state = assumed ?? (await fetchState(push));
        if (hasMoved(push, state)) {
          // A branch that moved before the first push also counts as an
          // attempt.
          const isLost = attempts === before;
          return restartFromClone(
            push,
            state,
            isLost ? attempts + 1 : attempts,
          );
        }
        if (isPublished(state)) {
          return succeeded(push, { ...state, tip: state.remote, attempts });
        }
        checkAttempts(push, attempts);
        if (last) {
          context.logger.info(
            `Push to branch "${push.branch}" lost to a concurrent push. Retrying.`,
          );
        }
        const tip = await rebaseIfNeeded(push, state);
        if (tip === state.remote) {
          // The branch already contains identical changes.
          return succeeded(push, { ...state, tip, attempts });
        }
        const rejection = await send(push, state, tip);
        assumed = undefined;
        if (rejection === 'moved') {
          // Nothing was pushed, so this is not an attempt.
          attempts -= 1;
          continue;
        }
        if (!rejection) {
          const result = await succeeded(push, {
            tip,
            published: tip,
            attempts: attempts + 1,
          });
          return state.commits.length > 0
            ? result
            : { ...result, left: [unchangedBase(repository)] };
        }
        const { remote } = state;
        const times = last && last.remote === remote ? last.times + 1 : 1;
        last = { remote, times };
        if (times === MAX_REJECTIONS_WITHOUT_CHANGE) {
          throw rejection;
        }
        await sleep(delay(times), undefined, { signal: context.signal });
      }
    },
  });
}

/**
 * A new branch without commits, such as that of a pull request with nothing to
 * propose, changes nothing: the cloned branch already has the desired state.
 */
function unchangedBase({ base, url, branch }: WorkRepository): OutsideRevision {
  return { revision: base, repository: url, branch, unchanged: true };
}

/** Number of earlier attempts, if the step is rerun after a conflict. */
function attemptsBefore({
  lastOutput,
}: StepContext<Config>): number | undefined {
  return output.safeParse(lastOutput).data?.attempts;
}

/** @throws Error if `maxAttempts` is reached. */
function checkAttempts(push: Push, attempts: number) {
  const { maxAttempts } = push.context.config;
  if (maxAttempts !== undefined && attempts >= maxAttempts) {
    throw new Error(
      `Push to branch "${push.branch}" of ${repositoryName(
        push.repository.url,
      )} lost to a concurrent push ${maxAttempts} times. Retry later, or raise maxAttempts.`,
    );
  }
}

/**
 * Whether the cloned branch has moved, so that the steps worked on stale files.
 */
function hasMoved({ repository, branch }: Push, state: Unpublished): boolean {
  const isDone = isPublished(state) && state.published !== undefined;
  return branch === repository.branch && !state.fastForward && !isDone;
}

function restartFromClone(push: Push, state: Unpublished, attempts: number) {
  checkAttempts(push, attempts);
  const { repository, branch } = push;
  return {
    status: 'Running' as const,
    message: `Branch "${branch}" of ${repositoryName(
      repository.url,
    )} has moved to ${state.remote?.slice(
      0,
      12,
    )} since it was cloned. Restarting from the clone step.`,
    output: { commit: state.head, branch, pushed: false, attempts },
    retryAfterMs: delay(attempts),
    redoFrom: repository.clonedBy,
  };
}

async function fetchState(push: Push): Promise<Unpublished> {
  const { repository, access, branch, context } = push;
  const state = await findUnpublished(repository, access, {
    branch,
    owner: stepOwner(context),
    signal: context.signal,
  });
  if (!state.remote && branch === repository.branch) {
    throw new TerminalError(
      `Branch "${branch}" of ${repositoryName(
        repository.url,
      )} was deleted after it was cloned.`,
    );
  }
  return state;
}

function isPublished(
  state: Unpublished,
): state is Unpublished & { remote: string } {
  return state.remote !== undefined && state.commits.length === 0;
}

/** Returns the commit to push, rebasing if necessary. */
async function rebaseIfNeeded(push: Push, state: Unpublished): Promise<string> {
  if (state.fastForward || !state.remote) {
    return state.head;
  }
  return rebase(push.repository, state.remote, state.commits, {
    branch: push.branch,
    committer: push.committer,
    date: stepOwner(push.context).createdAt,
    signal: push.context.signal,
  });
}

/**
 * Pushes as a fast-forward only.
 *
 * @returns the git error if a concurrent push won, or `moved` if the branch is
 * not at the assumed commit and nothing was pushed
 */
async function send(
  { repository, access, branch, context }: Push,
  before: Unpublished,
  tip: string,
): Promise<GitError | 'moved' | undefined> {
  const from = before.remote ?? repository.base;
  await assertMayPush(access, repository, {
    ref: branch,
    remote: before.remote,
    tip,
  });
  // The worker may have lost its lease while fetching and rebasing.
  await context.beforeEffect();
  const ref = `refs/heads/${branch}`;
  // The tip descends from the expected commit, so this cannot discard commits.
  const lease = before.isAssumed ? [`--force-with-lease=${ref}:${from}`] : [];
  try {
    const { stderr } = await translateErrors(access, () =>
      repository.git(['push', ...lease, '--', access.url, `${tip}:${ref}`], {
        access,
      }),
    );
    // An earlier attempt already pushed it.
    return before.isAssumed && /^Everything up-to-date$/m.test(stderr)
      ? 'moved'
      : undefined;
  } catch (error) {
    context.signal.throwIfAborted();
    if (error instanceof GitError && /\(stale info\)/.test(error.stderr)) {
      return 'moved';
    }
    const moved = async () =>
      (await fetchBranch(repository, access, { branch })) !== before.remote;
    if (
      error instanceof GitError &&
      (isLostRace(error) || (await moved().catch(() => false)))
    ) {
      return error;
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

function isLostRace({ stderr }: GitError): boolean {
  return /\((fetch first|non-fast-forward)\)|cannot lock ref|failed to update ref|incorrect old value/.test(
    stderr,
  );
}

function isRejection(error: unknown): error is GitError {
  return error instanceof GitError && /\[remote rejected\]/.test(error.stderr);
}

/** Moves the clone to the branch head, so that later steps build on it. */
async function succeeded(
  { repository, branch }: Push,
  result: { tip: string; published?: string; attempts: number },
) {
  const { tip, published, attempts } = result;
  const head = await repository.head();
  if (tip !== head && !(await repository.contains(tip, head))) {
    // Preserves uncommitted changes. If they conflict, the clone stays as it is
    // and the next push detects the published commits.
    await repository.git(['reset', '--quiet', '--keep', tip], {
      answers: [1, 128],
    });
  }
  const commit = published ?? (await repository.head());
  return {
    status: 'Succeeded' as const,
    message:
      attempts > 0 && published
        ? `Pushed ${commit.slice(0, 12)} to branch "${branch}".`
        : `Branch "${branch}" already has ${commit.slice(0, 12)}.`,
    output: { commit, branch, pushed: published !== undefined, attempts },
    left: [
      {
        revision: commit,
        repository: repository.url,
        branch,
        ...(published === undefined && { unchanged: true }),
      },
    ],
  };
}

/** Exponential backoff with jitter, in milliseconds. */
function delay(attempts: number): number {
  const maxMs = backoffDelay(attempts, { initialMs: 100, maxMs: 3_000 });
  return maxMs * (0.3 + 0.7 * Math.random());
}
