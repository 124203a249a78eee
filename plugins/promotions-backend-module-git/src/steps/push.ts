import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  createStepRunner,
  OutsideRevision,
  stepOwner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { PushContext } from '@promotions/backstage-plugin-promotions-node/engine';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { assertMayPush } from '../git/changedPaths';
import { CommitterFor } from '../git/identity';
import { resolveAccess } from '../git/remote';
import { stepOf } from '../git/trailers';
import { findUnpublished, Unpublished } from '../git/unpublished';
import { WorkRepository } from '../git/WorkRepository';
import { adopt, adoptPublished } from '../push/adopt';
import { waitingForBranch } from '../push/branchLease';
import {
  basesOn,
  pushesAllFiles,
  targetBranchOf,
  tipToPush,
} from '../push/destination';
import {
  assertNoForeignCommits,
  createTargetBranch,
  isEmptyProposal,
} from '../push/pullRequestPush';
import { Pushed, PushQueue } from '../push/PushQueue';
import { reportingRejections } from '../push/rejections';
import { Push, send } from '../push/send';
import { survivingOutages } from './pullRequestFaults';

const config = z
  .strictObject({
    path: z.string().default('.').describe('Directory of the clone'),
    targetBranch: z
      .string()
      .optional()
      .describe('Branch to push to. Default: the branch that was cloned'),
    generateTargetBranch: z
      .boolean()
      .optional()
      .describe(
        'Whether to push to a new branch for a pull request, named `promotions/<pipeline>/<stage>/<promotion ID>`. Default: false',
      ),
    force: z
      .boolean()
      .optional()
      .describe(
        "Whether to replace all files of `targetBranch` with those of the clone, instead of rebasing. The branch's history is kept. Default: false, but implied by git-clear",
      ),
    maxAttempts: z
      .number()
      .int()
      .min(1)
      .max(100)
      .optional()
      .describe(
        'Maximum number of attempts when pushes conflict. Default: no limit',
      ),
    batch: z
      .boolean()
      .optional()
      .describe(
        'Whether the commits may share a push with other promotions. Default: true, unless the repository has a CI configuration or the stage waits for checks',
      ),
  })
  .refine(
    step => !step.generateTargetBranch || step.targetBranch === undefined,
    'Set only one of `targetBranch` and `generateTargetBranch`.',
  );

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

/**
 * Maximum number of rejected pushes while the branch does not move, which
 * suggests a stale lock on the server.
 */
const MAX_REJECTIONS_WITHOUT_CHANGE = 10;

/** Number of reruns that keep the lease on the branch, instead of backing off. */
const MAX_IMMEDIATE_RERUNS = 3;

/**
 * `git-push`: pushes the commits of a clone to a branch, one step at a time. If
 * the cloned branch has moved, the commits are rebased, unless the files that
 * the steps used have changed: then the steps are rerun from the clone. For any
 * other branch, the commits are rebased, or replace its files.
 */
export function createGitPushRunner(
  committerFor: CommitterFor,
  queue = new PushQueue(),
) {
  return createStepRunner({
    uses: 'git-push',
    description: 'Pushes the commits of a clone to a branch',
    secretFields: [],
    files: () => ({}),
    schema: { config, output },
    run: survivingOutages(
      reportingRejections(async context => {
        const { path, maxAttempts = Infinity } = context.config;
        const repository = await WorkRepository.open(
          { workDir: context.workDir, path },
          { signal: context.signal },
        );
        const access = await resolveAccess(context.outbound, repository.url);
        const branch = targetBranchOf(repository, context);
        const committer = await committerFor(repository.url);
        const push: Push = { repository, access, branch, committer, context };
        await (context as PushContext).beforePush?.({
          repository: repository.url,
          clonedBranch: repository.branch,
          branch,
          base: repository.base,
          head: await repository.head(),
          reader: repository.reader(),
          basesOn: name => basesOn(push, name),
        });
        const before = attemptsBefore(push);
        let canBatch =
          branch === repository.branch &&
          !repository.isNewBranch &&
          (before ?? 0) < maxAttempts &&
          (await repository.hasOnlyRecordedCommits());
        if (canBatch) {
          // In a batch, the commits change the same paths.
          const tip = await repository.head();
          const remote = repository.base;
          await assertMayPush(access, repository, { ref: branch, remote, tip });
        }
        const { lease, pushed } = await queue.wait(push, canBatch);
        if (pushed) {
          return pushedInBatch(push, pushed, (before ?? 0) + 1);
        }
        context.signal.throwIfAborted();
        if (!lease) {
          return waitingForBranch(repository.url, branch);
        }
        let last: { remote?: string; times: number } | undefined;
        for (let attempts = before ?? 0; ; attempts++) {
          const batched =
            canBatch && attempts < maxAttempts
              ? await queue.push(push)
              : 'affected';
          if (batched !== 'affected' && 'batchSize' in batched) {
            await lease.release();
            return pushedInBatch(push, batched, attempts + 1);
          }
          canBatch = batched !== 'affected';
          const result =
            batched === 'affected'
              ? await pushAlone(push, { attempts, before })
              : batched;
          if ('status' in result) {
            return result;
          }
          const { remote, error } = result;
          const times = last && last.remote === remote ? last.times + 1 : 1;
          last = { remote, times };
          if (times === MAX_REJECTIONS_WITHOUT_CHANGE) {
            throw error;
          }
          context.logger.info(
            `Push to branch "${branch}" lost to a concurrent push. Retrying.`,
          );
          await sleep(delay(times), undefined, { signal: context.signal });
        }
      }),
    ),
  });
}

/** Fetches the branch, and pushes the commits that it does not have yet. */
async function pushAlone(
  push: Push,
  { attempts, before }: { attempts: number; before?: number },
) {
  const { repository, access, branch, context } = push;
  const state = await fetchState(push);
  const { remote } = state;
  const moved = hasMoved(push, state)
    ? remote
    : await createTargetBranch(push, state);
  if (moved) {
    // A branch that moved before the first push also counts as an attempt.
    const isLost = attempts === before;
    return restartFromClone(
      push,
      { ...state, remote: moved },
      isLost ? attempts + 1 : attempts,
    );
  }
  await assertNoForeignCommits(push, state);
  if (isEmptyProposal(push, state)) {
    return {
      ...resultOf(push, state.head, false, attempts),
      message: `Nothing to push: branch "${repository.branch}" is up to date.`,
      left: [unchangedBase(repository)],
    };
  }
  const allFiles = pushesAllFiles(push);
  if (isPublished(state) && (!allFiles || state.published)) {
    const revised =
      branch === repository.branch && state.publishedBySteps
        ? await adoptPublished(push, state.publishedBySteps)
        : undefined;
    const tip = revised ? await repository.head() : state.remote;
    const result = await succeeded(push, { ...state, tip, attempts });
    return { ...result, ...(revised && { revised }) };
  }
  checkAttempts(push, attempts);
  const tip = await tipToPush(push, state);
  if (tip === remote) {
    // The branch already contains identical changes.
    return succeeded(push, { ...state, tip, attempts });
  }
  const withHistory = allFiles && remote !== undefined;
  await assertMayPush(access, repository, {
    ref: branch,
    remote,
    tip,
    withHistory,
  });
  // The worker may have lost its lease while fetching and rebasing.
  await context.beforeEffect();
  const lost = await send(push, { remote, tip });
  if (lost) {
    return lost;
  }
  const result = await succeeded(push, {
    tip,
    published: tip,
    attempts: attempts + 1,
  });
  const isEmptyCopy =
    !remote &&
    state.commits.length === 0 &&
    !repository.isDetached &&
    branch !== repository.branch;
  return isEmptyCopy
    ? { ...result, left: [unchangedBase(repository)] }
    : result;
}

async function pushedInBatch(
  push: Push,
  { commits, batchSize }: Pushed,
  attempts: number,
) {
  if (batchSize > 1) {
    push.context.logger.info(`Pushed in a batch of ${batchSize} promotions.`);
  }
  const revised =
    commits &&
    (await adopt(
      push,
      commits[0].parent,
      new Map(commits.map(({ message, hash }) => [stepOf(message), hash])),
    ));
  const commit = commits?.at(-1)?.hash ?? (await push.repository.head());
  return {
    ...resultOf(push, commit, true, attempts),
    ...(revised && { revised }),
  };
}

/**
 * A new branch without commits, such as that of a pull request with nothing to
 * propose, changes nothing: the cloned branch already has the desired state.
 */
function unchangedBase({ base, url, branch }: WorkRepository): OutsideRevision {
  return { revision: base, repository: url, branch, unchanged: true };
}

/** Number of earlier attempts, if the step is rerun after a conflict. */
function attemptsBefore({ context }: Push): number | undefined {
  return output.safeParse(context.lastOutput).data?.attempts;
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
    message: `Branch "${repository.branch}" of ${repositoryName(
      repository.url,
    )} has moved to ${state.remote?.slice(
      0,
      12,
    )} since it was cloned. Restarting from the clone step.`,
    output: { commit: state.head, branch, pushed: false, attempts },
    retryAfterMs: attempts < MAX_IMMEDIATE_RERUNS ? 0 : delay(attempts),
    redoFrom: repository.clonedBy,
  };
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

function isPublished(
  state: Unpublished,
): state is Unpublished & { remote: string } {
  return state.remote !== undefined && state.commits.length === 0;
}

/** Moves the clone to the branch head, so that later steps build on it. */
async function succeeded(
  push: Push,
  result: { tip: string; published?: string; attempts: number },
) {
  const { repository } = push;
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
  return resultOf(push, commit, published !== undefined, attempts);
}

function resultOf(
  { repository, branch }: Push,
  commit: string,
  pushed: boolean,
  attempts: number,
) {
  return {
    status: 'Succeeded' as const,
    message:
      attempts > 0 && pushed
        ? `Pushed ${commit.slice(0, 12)} to branch "${branch}".`
        : `Branch "${branch}" already has ${commit.slice(0, 12)}.`,
    output: { commit, branch, pushed, attempts },
    left: [
      {
        revision: commit,
        repository: repository.url,
        branch,
        ...(!pushed && { unchanged: true }),
      },
    ],
  };
}

/** Exponential backoff with jitter, in milliseconds. */
function delay(attempts: number): number {
  const maxMs = backoffDelay(attempts, { initialMs: 100, maxMs: 3_000 });
  return maxMs * (0.3 + 0.7 * Math.random());
}
