import { mergeFields } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createStepRunner,
  isTerminal,
  MergeAnswer,
  MergeMethod,
  PullRequest,
  StepContext,
  StepResult,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  MergeWait,
  PushContext,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { Forge, Forges } from '../forges/Forges';
import {
  assertMergesApprovedVersion,
  findMergeRefusal,
  readMergeTrailers,
} from '../git/changedPaths';
import { Access } from '../git/environment';
import { onlyAddsTarget } from '../git/updatedHead';
import { leaseBranch, waitingForBranch } from '../push/branchLease';
import { mayBeLagging, readHeads, waitForForge } from './forgeLag';
import { applyMergeBlock, isMergeBlocked, withoutMark } from './mergeBlock';
import {
  conditionOf,
  conflictResult,
  mergedOutput,
  outputOf,
  PULL_REQUEST_TIMEOUT_MS,
  requestFields,
  skippedResult,
  WAITING_ERROR_THRESHOLD,
} from './pullRequest';
import { branchRefusal } from './pullRequestBranch';
import { surviveForgeFaults, wasSeen } from './pullRequestFaults';
import { isRetargeted } from './pullRequestMarkers';
import {
  closeIfNeedless,
  finishRequest,
  retargetedResult,
} from './pullRequestResult';
import { assertTargetUnchanged } from './renderedTarget';

/** Delay before the result of a branch update is checked. */
const UPDATE_RETRY_MS = 3_000;

/** In order of preference. */
const METHODS: MergeMethod[] = ['merge', 'squash', 'rebase'];

const config = z.strictObject({
  ...requestFields,
  ...mergeFields,
  commit: z
    .string()
    .regex(/^[0-9a-f]{40,64}$/, 'must be the full hash of a commit')
    .optional()
    .describe(
      'Merge only if the branch is at this commit, apart from updates from the target branch',
    ),
});

const output = mergedOutput.extend({
  queued: z
    .boolean()
    .optional()
    .describe('Set while the pull request is in a merge queue or train'),
  updating: z
    .string()
    .optional()
    .describe('The head commit, while the branch is being updated'),
});

type Context = StepContext<z.infer<typeof config>>;
type Result = StepResult<z.infer<typeof output>>;

/** `git-merge-pr`: merges a pull request as soon as the forge allows it. */
export function createMergePrRunner(forges: Forges) {
  return createStepRunner({
    uses: 'git-merge-pr',
    description: 'Merges a pull request as soon as it is mergeable',
    passive: true,
    secretFields: [],
    schema: { config, output },
    defaults: {
      timeout: PULL_REQUEST_TIMEOUT_MS,
      errorThreshold: WAITING_ERROR_THRESHOLD,
    },
    needs: ({ repository }) => ({ repositories: [repository] }),
    problems: ({ repository }) => forges.problems(repository),
    run: async context => {
      const { repository, number } = context.config;
      const { interval: intervalMs = forges.intervalMs } = context.config;
      if (number === 0) {
        return skippedResult(context);
      }
      const faults = { exists: () => wasSeen(context, number), intervalMs };
      return surviveForgeFaults(context, faults, async () =>
        poll(await forges.connect(context, repository), context, intervalMs),
      );
    },
  });
}

async function poll(
  forge: Forge,
  context: Context,
  intervalMs: number,
): Promise<Result> {
  const { provider, call } = forge;
  const { repository: access, signal } = call;
  const { number, commit, bypass } = context.config;
  if (bypass && !access.allowBypass) {
    throw new TerminalError(
      `Bypassing the branch rules of ${access.url} is not granted. Remove \`bypass\`, or ask an administrator to set \`allowBypass\` for the repository in \`promotions.grants\`.`,
    );
  }
  if (bypass && !commit) {
    throw new TerminalError(
      '`bypass` requires `commit`, so that commits that others push to the branch are not merged without a review. Set it to the `commit` output of git-push.',
    );
  }
  const request = await provider.get(call, number);
  if (isRetargeted(request)) {
    return retargetedResult(request, context);
  }
  if (
    commit &&
    request.head !== commit &&
    request.state !== 'closed' &&
    !(await onlyAddsTarget(access, request, commit, signal))
  ) {
    const { state, sourceBranch } = request;
    const isLagging =
      state === 'open' &&
      mayBeLagging(context) &&
      (await readHeads(access, [sourceBranch], signal))[0] === commit;
    return isLagging
      ? waitForForge(access, sourceBranch, context, intervalMs)
      : unexpectedHead(request, commit);
  }
  if (request.state !== 'open') {
    return finishRequest(access, request, context);
  }
  const needless = await closeIfNeedless(forge, request, context);
  if (needless) {
    return needless;
  }
  const refusal = await findLostAccess(access, request, context);
  await assertMergesApprovedVersion(access, request, context);
  const blocked = await applyMergeBlock(forge, context, request, intervalMs);
  if (blocked) {
    // Report a conflict during the block too, so that a user can resolve it before the
    // block ends.
    const { conditions } =
      request.conflict === 'confirmed'
        ? conflictResult(request, context)
        : blocked;
    return { ...blocked, conditions };
  }
  if (refusal) {
    const message = `Pull request #${number} cannot be merged yet. ${refusal}`;
    return {
      status: 'Running',
      message,
      output: outputOf(request),
      conditions: [conditionOf(request, context, message)],
      waitingFor: 'person',
      retryAfterMs: intervalMs,
    };
  }
  const { targetBranch: branch } = request;
  const lease = await leaseBranch(context, { url: access.url, branch });
  // Check again, because a freeze can begin or a window can close while the step waits
  // for the lease. The next attempt reports the block.
  const isBlocked =
    !lease ||
    (await isMergeBlocked(context).catch(async error => {
      await lease.release();
      throw error;
    }));
  if (isBlocked) {
    await lease?.release();
    const unchanged = {
      ...context.lastOutput,
      ...outputOf(request),
      blockedBy: undefined,
    };
    return { ...waitingForBranch(access.url, branch), output: unchanged };
  }
  const { outcome, method } = await merge(forge, context, request).finally(() =>
    lease.release(),
  );
  if (outcome.state === 'merged') {
    // This attempt may have removed the mark since it read the description.
    const body = withoutMark(request.body);
    return finishRequest(access, { ...request, ...outcome, body }, context);
  }
  if (outcome.state === 'impossible') {
    return {
      status: 'Failed',
      message: outcome.message,
      output: outputOf(request),
      conditions: [
        {
          ...conditionOf(request, context, outcome.message),
          reason: 'Unmergeable',
        },
      ],
      terminal: true,
    };
  }
  const wait = outcome.behind
    ? await updateBranch(forge, context, { ...request, method }, outcome)
    : { ...outcome, updating: undefined };
  const { message, unattended, queued, retryAfterMs, updating } = wait;
  return {
    status: 'Running',
    message,
    output: {
      ...outputOf(request),
      ...(queued && { queued }),
      ...(updating && { updating }),
    },
    conditions: [
      {
        ...conditionOf(request, context, message),
        ...(unattended && { reason: describeUnattended(wait) }),
      },
    ],
    waitingFor: unattended ? undefined : 'person',
    retryAfterMs: retryAfterMs ?? intervalMs,
    // Report a suspected conflict too. The provider has already waited for the forge's
    // mergeability check, but is not allowed to confirm the conflict by updating the
    // branch.
    ...(!unattended &&
      request.conflict === 'suspected' &&
      conflictResult(request, context)),
  };
}

/**
 * Returns why the promotion may no longer merge the commit that it was allowed to
 * push. Failing would discard the reviews, so the step waits for an administrator.
 *
 * @throws TerminalError if it may not merge a commit that it has not pushed
 */
async function findLostAccess(
  access: Access,
  request: PullRequest,
  { left = [], config: { commit }, signal }: Context & PushContext,
): Promise<string | undefined> {
  const refusal = await findMergeRefusal(access, request, signal);
  const isOwn = left.some(
    ({ branch, revision }) =>
      branch === request.sourceBranch &&
      [request.head, commit].includes(revision),
  );
  if (refusal !== undefined && !isOwn) {
    throw new TerminalError(refusal);
  }
  return refusal;
}

/** Returns the condition's reason, which decides what may supersede the promotion. */
function describeUnattended({ queued, idle }: MergeWait): string {
  if (queued) {
    return 'Queued';
  }
  return idle ? 'Pending' : 'Merging';
}

/** Attempts the merge with the configured method, or else with an allowed one. */
async function merge(
  { provider, call }: Forge,
  context: Context,
  request: PullRequest,
): Promise<{ outcome: MergeAnswer; method: MergeMethod }> {
  const { number, head, sourceBranch, targetBranch } = request;
  // Under the lease, so that no other promotion can change the branch next.
  await assertTargetUnchanged(call.repository, request, context);
  const { method: configured, bypass } = context.config;
  const allowed =
    (await provider.mergeMethods?.(call, targetBranch)) ?? METHODS;
  const [method, ...fallbacks] = (configured ? [configured] : METHODS).filter(
    each => allowed.includes(each),
  );
  if (!method) {
    throw new TerminalError(
      allowed.length > 0
        ? `Branch "${targetBranch}" does not allow the method ${configured}. Remove \`method\`, or set it to ${allowed.join(
            ' or ',
          )}.`
        : `Branch "${targetBranch}" allows no merge method. Check the repository's settings and branch rules.`,
    );
  }
  const mayUpdate =
    context.config.updateBranch !== false &&
    branchRefusal(call.repository, sourceBranch) === undefined;
  const readTrailers = async () => {
    const trailers = await readMergeTrailers(
      call.repository,
      request,
      call.signal,
    );
    // The worker may have lost its lease during the fetch.
    await context.beforeEffect();
    return trailers;
  };
  const attempt = async (using: MergeMethod) => {
    await context.beforeEffect();
    const outcome = await provider.merge(call, {
      number,
      method: using,
      head,
      readTrailers,
      ...(bypass && { bypass }),
      ...(!mayUpdate && { updateBranch: false }),
      ...(context.lastOutput?.queued === true && { queued: true }),
    });
    return { outcome, method: using };
  };
  let result = await attempt(method);
  // The credentials may be unable to read a rule that forbids a method.
  for (const fallback of fallbacks) {
    if (result.outcome.state === 'impossible' && result.outcome.methodRefused) {
      result = await attempt(fallback);
    }
  }
  return result;
}

/** Updates the source branch, or explains why a user has to. */
async function updateBranch(
  { provider, call }: Forge,
  context: Context,
  request: PullRequest & { method: MergeMethod },
  behind: MergeWait,
): Promise<MergeWait & { updating?: string }> {
  const { number, head, method, sourceBranch, targetBranch } = request;
  const manually = (reason?: string): MergeWait => ({
    state: 'waiting',
    message: [behind.message, 'Update the branch.', reason].join(' ').trim(),
  });
  if (!provider.updateBranch || context.config.updateBranch === false) {
    return manually();
  }
  const refusal = branchRefusal(call.repository, sourceBranch);
  if (refusal !== undefined) {
    return manually(refusal);
  }
  await context.beforeEffect();
  try {
    await provider.updateBranch(call, { number, head, method });
  } catch (error) {
    if (isTerminal(error)) {
      return manually((error as Error).message);
    }
    throw error;
  }
  // If an update of this head was already requested and had no effect, it may never
  // have one. The step then waits for a user, and polls at the normal interval.
  return context.lastOutput?.updating === head
    ? { state: 'waiting', message: behind.message, updating: head }
    : {
        state: 'waiting',
        message: `Updating pull request #${number} with branch "${targetBranch}".`,
        unattended: true,
        retryAfterMs: UPDATE_RETRY_MS,
        updating: head,
      };
}

/** The result for a pull request whose head is not the expected commit. */
function unexpectedHead(
  { number, head, state }: PullRequest,
  expected: string,
) {
  const was = state === 'merged' ? 'was merged' : 'is';
  return {
    status: 'Failed' as const,
    message: `Pull request #${number} ${was} at ${head.slice(
      0,
      12,
    )}, but ${expected.slice(
      0,
      12,
    )} was expected. Check what was pushed to its branch.`,
    terminal: true,
  };
}
