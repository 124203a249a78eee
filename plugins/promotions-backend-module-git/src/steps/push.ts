import {
  createStepRunner,
  isTerminal,
} from '@promotions/backstage-plugin-promotions-node';
import { PushContext } from '@promotions/backstage-plugin-promotions-node/internal';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { Forges } from '../forges/Forges';
import { assertMayPush } from '../git/changedPaths';
import { assertKeepsHandWritten } from '../git/handWrittenFiles';
import { CommitterFor } from '../git/identity';
import { resolveAccess } from '../git/remote';
import { WorkRepository } from '../git/WorkRepository';
import { delay } from '../push/attempts';
import { basesOn, targetBranchOf } from '../push/destination';
import { Affected, Outcome } from '../push/outcome';
import { pushAlone } from '../push/pushAlone';
import { PushQueue } from '../push/PushQueue';
import { reportingUnwritten } from '../push/rejections';
import { Push } from '../push/send';
import { stepResultOf } from '../push/stepResult';
import { describeUnsignedPush } from '../push/unsignedPushes';
import { OUTAGE_DEFAULTS, retryingOnlyOutages } from './outages';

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

/**
 * `git-push`: pushes the commits of a clone to a branch. Pushes to one branch take
 * turns. If the cloned branch has moved, the commits are rebased, unless the files that
 * the steps used have changed: then the steps are rerun from the clone. For any
 * other branch, the commits are rebased, or replace its files.
 */
export function createGitPushRunner(
  committerFor: CommitterFor,
  queue = new PushQueue(),
  forges = new Forges(),
) {
  return createStepRunner({
    uses: 'git-push',
    description: 'Pushes the commits of a clone to a branch',
    secretFields: [],
    files: () => ({}),
    schema: { config, output },
    defaults: OUTAGE_DEFAULTS,
    // The setup check asks the forge's API whether commits must be signed. A push does
    // not need that API, so the check passes if access to it is refused.
    preflight: context =>
      describeUnsignedPush(forges, committerFor, context).then(
        warning => ({ warning }),
        error => (isTerminal(error) ? undefined : Promise.reject(error)),
      ),
    run: reportingUnwritten(
      retryingOnlyOutages(async context => {
        const { path } = context.config;
        const repository = await WorkRepository.open(
          { workDir: context.workDir, path },
          { signal: context.signal },
        );
        const access = await resolveAccess(context.outbound, repository.url);
        const branch = targetBranchOf(repository, context);
        if (
          repository.isCleared &&
          branch !== repository.branch &&
          !context.config.generateTargetBranch
        ) {
          await assertKeepsHandWritten(
            access,
            repository,
            branch,
            context.signal,
          );
        }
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
        const { outcome, ...counts } = await pushWithRetries(push, queue);
        return stepResultOf(push, outcome, counts);
      }),
    ),
  });
}

/** Waits for the branch, and pushes until an attempt does not lose a race. */
async function pushWithRetries(push: Push, queue: PushQueue) {
  const { repository, access, branch, context } = push;
  const { maxAttempts = Infinity } = context.config;
  const beforeRerun = output.safeParse(context.lastOutput).data?.attempts;
  let attempts = beforeRerun ?? 0;
  // After a restart, only a fetch shows whether an earlier attempt has pushed.
  const mayHavePushed = context.attempt > 1 && beforeRerun === undefined;
  let canBatch =
    !mayHavePushed &&
    branch === repository.branch &&
    !repository.isNewBranch &&
    attempts < maxAttempts &&
    (await repository.hasOnlyRecordedCommits());
  if (canBatch) {
    // Check the permission to write these paths now. A batch puts the commits on
    // top of other promotions' commits, which does not change their paths.
    const tip = await repository.head();
    const remote = repository.base;
    await assertMayPush(access, repository, { ref: branch, remote, tip });
  }

  const waited = await queue.wait(push, canBatch);
  if (waited.kind !== 'leased') {
    return { outcome: waited, attempts, beforeRerun };
  }

  let last: { remote?: string; times: number } | undefined;
  for (; ; attempts++) {
    let outcome: Outcome | Affected | undefined =
      canBatch && attempts < maxAttempts ? await queue.push(push) : undefined;
    if (!outcome || outcome.kind === 'affected') {
      canBatch = false;
      outcome = await pushAlone(push, attempts);
    }
    if (outcome.kind === 'batched') {
      await waited.lease.release();
    }
    if (outcome.kind !== 'lost') {
      return { outcome, attempts, beforeRerun };
    }

    const { remote, error } = outcome;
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
}
