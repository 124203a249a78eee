import {
  escapeForgeText,
  pullRequestFields,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createStepRunner,
  HealthCheck,
  isTerminal,
  NewPullRequest,
  PullRequest,
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { isUnknownBranch } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { Forge, Forges } from '../forges/Forges';
import { PULL_REQUEST_SOURCE } from '../forges/pullRequestSource';
import { checkBranch } from '../git/arguments';
import {
  assertMayPropose,
  assertMergesApprovedVersion,
} from '../git/changedPaths';
import { defaultSubject, generatedBranch } from './defaults';
import { findRequestsWithWork } from './keptBranches';
import { mayBeLagging, readHeads, waitForForge } from './forgeLag';
import { NOTICE_LENGTH, updateMark } from './mergeBlock';
import { findOwnCommit } from './ownCommits';
import {
  conditionOf,
  ERROR_THRESHOLD,
  mergedRevisions,
  PULL_REQUEST_TIMEOUT_MS,
  REQUEST_CONDITION,
  requestFields,
  stateOf,
} from './pullRequest';
import {
  cleanUpBranch,
  deleteBranch,
  isSingleUse,
  replaceableCommits,
} from './pullRequestBranch';
import { EmptyProposal, findEmptyProposal } from './pullRequestChanges';
import { surviveForgeFaults } from './pullRequestFaults';
import { addLabelsAndReviewers } from './pullRequestLabels';
import {
  deletesBranch,
  hasSameOwner,
  hasSameDestination,
  isOwn,
  withMarkers,
} from './pullRequestMarkers';
import {
  commitList,
  describeEffect,
  defaultBody,
  keptBranchNotice,
  shorten,
  warningNotices,
  withdrawalComment,
} from './pullRequestText';

/**
 * Multiplier of the polling interval for a pull request that no step waits for.
 */
const TRACKING_INTERVAL_FACTOR = 4;

/** GitHub allows 65,536 characters, which include the markers. */
const MAX_BODY_LENGTH = 60_000;

const MAX_TITLE_LENGTH = 250;

const config = z.strictObject({
  repository: requestFields.repository,
  sourceBranch: z
    .string()
    .optional()
    .describe(
      'Branch with the changes. Default: the branch that git-push creates with `generateTargetBranch`',
    ),
  targetBranch: z.string().describe('Branch to merge into'),
  title: z
    .string()
    .trim()
    .min(1)
    .max(MAX_TITLE_LENGTH)
    .optional()
    .describe(
      'Title of the pull request. Default: `Promote <component> <version> to <stage>`, or `Roll back <component> in <stage> to <version>`',
    ),
  body: z
    .string()
    .max(MAX_BODY_LENGTH)
    .optional()
    .describe(
      'Description of the pull request. Default: what is promoted, to which stage, and who requested it',
    ),
  ...pullRequestFields,
});

const output = z.object({
  number: z
    .number()
    .describe('Number of the pull request; 0 if nothing changed'),
  url: z.string().describe('URL of the pull request'),
  id: z.string().describe('ID of the pull request on the forge'),
});

type Input = z.infer<typeof config>;
type Config = Input & { sourceBranch: string };

/**
 * `git-open-pr`: opens a pull request, or reuses one opened by this step or for
 * the same branches. Closes those of earlier promotions to the same destination
 * as superseded. Skipped if the source branch changes nothing.
 */
export function createOpenPrRunner(forges: Forges) {
  return createStepRunner({
    uses: 'git-open-pr',
    description: 'Opens a pull request',
    passive: true,
    secretFields: [],
    forgeTextFields: { title: 'plain', body: 'markdown' },
    schema: { config, output },
    defaults: {
      timeout: PULL_REQUEST_TIMEOUT_MS,
      errorThreshold: ERROR_THRESHOLD,
    },
    needs: ({ repository }) => ({ repositories: [repository] }),
    problems: ({ repository, ...rest }) => forges.problems(repository, rest),
    run: async input => {
      const context = withSourceBranch(input);
      const { repository, sourceBranch, targetBranch } = context.config;
      const { intervalMs } = forges;
      checkBranch(sourceBranch);
      checkBranch(targetBranch);
      let opened = output.safeParse(context.lastOutput).data;
      const faults = { exists: () => Boolean(opened?.number), intervalMs };
      const result = await surviveForgeFaults(context, faults, async () => {
        const forge = await forges.connect(context, repository);
        const [problem] = forges.problems(repository, context.config);
        if (problem) {
          throw new TerminalError(problem.message);
        }
        const found = await findRequest(forge, context);
        const empty = found
          ? undefined
          : await findEmptyProposal(forge.call.repository, context);
        if (empty) {
          return skip(forge, context, empty);
        }
        const request = found ?? (await open(forge, context));
        if (!request) {
          return waitForForge(
            forge.call.repository,
            sourceBranch,
            context,
            intervalMs,
          );
        }
        const { number, url, id } = request;
        opened = { number, url, id };
        const warnings = await addLabelsAndReviewers(forge, context, request);
        await closeSuperseded(forge, context, request);
        context.logger.info(`${stateOf(request)} ${url}`);
        return {
          status: 'Succeeded' as const,
          message: [stateOf(request), ...warnings].join(' '),
          output: opened,
          conditions: [conditionOf(request, context)],
          healthChecks: [trackingCheck(request, context, intervalMs)],
        };
      });
      return result.status === 'Running'
        ? { ...result, output: opened }
        : result;
    },
    withdraw: async (input, { message, url }) => {
      const context = withSourceBranch(input);
      const forge = await forges.connect(context, context.config.repository);
      const { provider, call } = forge;
      const { sourceBranch, targetBranch } = context.config;
      const found = await provider.find(call, { sourceBranch, targetBranch });
      const own = found.find(request => isOwn(request, context));
      if (own && own.state !== 'open') {
        await cleanUpBranch(call.repository, own, context);
        if (own.state === 'merged') {
          input.recordRevisions?.(mergedRevisions(own, call.repository.url));
        }
        return [conditionOf(own, context)];
      }
      if (!own || !provider.close) {
        return [];
      }
      const closed = await provider.close(call, {
        number: own.number,
        comment: withdrawalComment({ message, url }),
      });
      await cleanUpBranch(call.repository, closed, context);
      context.logger.info(`${stateOf(closed)} ${message}`);
      return [conditionOf(closed, context, `${stateOf(closed)} ${message}`)];
    },
  });
}

function withSourceBranch(context: StepContext<Input>): StepContext<Config> {
  const { sourceBranch = generatedBranch(context) } = context.config;
  // Inherit from the context instead of spreading it. A spread would call the `workDir`
  // getter, which counts as access to the secrets in that directory.
  return Object.create(context, {
    config: { value: { ...context.config, sourceBranch } },
  });
}

async function skip(
  { call }: Forge,
  context: StepContext<Config>,
  { unchanged, head }: EmptyProposal,
) {
  const { sourceBranch, targetBranch } = context.config;
  if (head && shouldDeleteBranch(context)) {
    const branch = { sourceBranch, targetBranch, head, body: '' };
    await deleteBranch(call.repository, branch, context);
  }
  return {
    status: 'Skipped' as const,
    message: `Nothing to change: branch "${targetBranch}" is up to date.`,
    output: { number: 0, url: '', id: '' },
    left: [unchanged],
  };
}

function shouldDeleteBranch(context: StepContext<Config>): boolean {
  const { config: step } = context;
  return step.deleteBranch ?? isSingleUse(step.sourceBranch, context);
}

/**
 * Keeps tracking the pull request, which may still be open when the promotion
 * ends.
 */
function trackingCheck(
  request: PullRequest,
  { config: { repository }, target }: StepContext<Config>,
  intervalMs: number,
): HealthCheck {
  const { number, url: about } = request;
  return {
    type: REQUEST_CONDITION,
    uses: PULL_REQUEST_SOURCE,
    with: {
      repository,
      number,
      ...(deletesBranch(request) && { deleteBranch: true }),
    },
    ...(target && { target: target.name }),
    every: TRACKING_INTERVAL_FACTOR * intervalMs,
    until: 'False',
    about,
  };
}

/**
 * Finds this step's pull request in any state, or else an open one for the same
 * branches.
 */
async function findRequest(
  forge: Forge,
  context: StepContext<Config>,
): Promise<PullRequest | undefined> {
  const { provider, call } = forge;
  const { sourceBranch, targetBranch } = context.config;
  const found = await provider.find(call, { sourceBranch, targetBranch });
  const own = found.find(request => isOwn(request, context));
  const existing = found.find(({ state }) => state === 'open');
  if (
    own ||
    !existing ||
    !provider.edit ||
    !hasSameDestination(existing, context) ||
    hasSameOwner(existing, context)
  ) {
    return own ?? existing;
  }
  await assertMayPropose(call.repository, context.config, context.signal);
  await assertMergesApprovedVersion(call.repository, context.config, context);
  // An earlier promotion used the same branch, which now contains this version.
  const { title, body } = await newRequest(forge, context);
  // Remove the mark of a merge block first. The new body lacks that marker, so a pull
  // request that the block made a draft would otherwise stay one.
  await updateMark(forge, context, existing);
  return provider.edit(call, { number: existing.number, title, body });
}

/** Returns undefined if git has both branches, but the forge's API does not yet. */
async function open(
  forge: Forge,
  context: StepContext<Config>,
): Promise<PullRequest | undefined> {
  const { repository } = forge.call;
  await assertMayPropose(repository, context.config, context.signal);
  await assertMergesApprovedVersion(repository, context.config, context);
  const request = {
    ...(await newRequest(forge, context)),
    replaceableCommits: replaceableCommits(
      repository,
      context.config.sourceBranch,
      context,
    ),
  };
  await context.beforeEffect();
  try {
    return await forge.provider.open(forge.call, request);
  } catch (error) {
    context.signal.throwIfAborted();
    const branches = [request.sourceBranch, request.targetBranch];
    if (
      isUnknownBranch(error) &&
      mayBeLagging(context) &&
      (await readHeads(repository, branches, context.signal)).every(Boolean)
    ) {
      return undefined;
    }
    // The response may have been lost, or another pull request opened
    // concurrently.
    const found = isTerminal(error)
      ? undefined
      : await findRequest(forge, context).catch(() => undefined);
    if (found) {
      return found;
    }
    throw error;
  }
}

/**
 * Closes the pull requests of earlier promotions to the same destination. Never
 * closes one opened by a user.
 */
async function closeSuperseded(
  { provider, call }: Forge,
  context: StepContext<Config>,
  { number, url, state }: PullRequest,
): Promise<void> {
  if (state !== 'open' || !provider.findOpen || !provider.close) {
    return;
  }
  const found = await provider.findOpen(call, context.config.targetBranch);
  const earlier = found.filter(
    request =>
      request.number < number &&
      hasSameDestination(request, context) &&
      !hasSameOwner(request, context),
  );
  const comment = `Superseded by [#${number}](${url}), which ${describeEffect(
    context,
  )}.`;
  for (const request of earlier) {
    try {
      const closed = await provider.close(call, {
        number: request.number,
        comment,
      });
      await cleanUpBranch(call.repository, closed, context);
      context.logger.info(`Closed superseded pull request ${request.url}`);
    } catch (error) {
      if (!isTerminal(error)) {
        throw error;
      }
      context.logger.warn(
        `Failed to close superseded pull request ${request.url}. Close it manually. ${error}`,
      );
    }
  }
}

async function newRequest(
  forge: Forge,
  context: StepContext<Config>,
): Promise<NewPullRequest> {
  const { maxBodyLength = Infinity } = forge.provider;
  const { sourceBranch, targetBranch, body } = context.config;
  const title =
    context.config.title ??
    escapeForgeText(defaultSubject(context), 'plain').slice(
      0,
      MAX_TITLE_LENGTH,
    );
  const { listCommits = body === undefined } = context.config;
  const marked = {
    sourceBranch,
    targetBranch,
    deleteBranch: shouldDeleteBranch(context),
    commit: findOwnCommit(sourceBranch, context),
  };
  const maxLength = Math.min(
    MAX_BODY_LENGTH,
    maxBodyLength - NOTICE_LENGTH - withMarkers('', context, marked).length,
  );
  const kept = await findRequestsWithWork(forge, context);
  const notices = shorten(
    [...warningNotices(context), ...kept.map(keptBranchNotice)].join(''),
    Math.floor(maxLength / 2),
  );
  const text =
    shorten(body ?? defaultBody(context), maxLength - notices.length) + notices;
  const shipped = (listCommits && (await context.shippedChanges?.())) || [];
  const commits = commitList(
    shipped.flatMap(({ repositories }) => repositories),
    maxLength - text.length,
  );
  return {
    sourceBranch,
    targetBranch,
    title,
    body: withMarkers(text + commits, context, marked),
  };
}
