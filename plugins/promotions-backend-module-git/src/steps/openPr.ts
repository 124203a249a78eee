import {
  createStepRunner,
  HealthCheck,
  isTerminal,
  NewPullRequest,
  PullRequest,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { Forge, Forges } from '../forges/Forges';
import { PULL_REQUEST_SOURCE } from '../forges/pullRequestSource';
import { checkBranch } from '../git/arguments';
import { assertMayPropose } from '../git/changedPaths';
import {
  conditionOf,
  ERROR_THRESHOLD,
  REQUEST_CONDITION,
  requestFields,
  stateOf,
  retryIfRateLimited,
} from './pullRequest';
import {
  hasSameOwner,
  hasSameDestination,
  isOwn,
  withMarkers,
} from './pullRequestMarkers';
import { promoted, defaultBody, withdrawalComment } from './pullRequestText';

/**
 * Multiplier of the polling interval for a pull request that no step waits for.
 */
const TRACKING_INTERVAL_FACTOR = 4;

const config = z.strictObject({
  repository: requestFields.repository,
  sourceBranch: z.string().describe('Branch with the changes'),
  targetBranch: z.string().describe('Branch to merge into'),
  title: z
    .string()
    .trim()
    .min(1)
    .max(250)
    .describe('Title of the pull request'),
  body: z
    .string()
    .max(60_000)
    .optional()
    .describe(
      'Description of the pull request. Default: what is promoted, to which stage, and who requested it',
    ),
});

const output = z.object({
  number: z.number().describe('Number of the pull request'),
  url: z.string().describe('URL of the pull request'),
  id: z.string().describe('ID of the pull request on the forge'),
});

type Config = z.infer<typeof config>;

/**
 * `git-open-pr`: opens a pull request, or reuses one opened by this step or for
 * the same branches. Closes those of earlier promotions to the same destination
 * as superseded.
 */
export function createOpenPrRunner(forges: Forges) {
  return createStepRunner({
    uses: 'git-open-pr',
    description: 'Opens a pull request',
    secretFields: [],
    forgeTextFields: { title: 'plain', body: 'markdown' },
    schema: { config, output },
    defaults: { errorThreshold: ERROR_THRESHOLD },
    needs: ({ repository }) => ({ repositories: [repository] }),
    problems: ({ repository }) => forges.problems(repository),
    run: context =>
      retryIfRateLimited(async () => {
        const { repository, sourceBranch, targetBranch } = context.config;
        checkBranch(sourceBranch);
        checkBranch(targetBranch);
        const forge = await forges.connect(context, repository);
        const request =
          (await findRequest(forge, context)) ?? (await open(forge, context));
        await closeSuperseded(forge, context, request);
        const { number, url, id } = request;
        context.logger.info(`${stateOf(request)} ${url}`);
        return {
          status: 'Succeeded' as const,
          message: stateOf(request),
          output: { number, url, id },
          conditions: [conditionOf(request, context)],
          healthChecks: [trackingCheck(request, context, forges.intervalMs)],
        };
      }),
    withdraw: async (context, { message, url }) => {
      const forge = await forges.connect(context, context.config.repository);
      const { provider, call } = forge;
      const { sourceBranch, targetBranch } = context.config;
      const found = await provider.find(call, { sourceBranch, targetBranch });
      const own = found.find(request => isOwn(request, context));
      if (own?.state !== 'open' || !provider.close) {
        return [];
      }
      const closed = await provider.close(call, {
        number: own.number,
        comment: withdrawalComment({ message, url }),
      });
      context.logger.info(`${stateOf(closed)} ${message}`);
      return [conditionOf(closed, context, `${stateOf(closed)} ${message}`)];
    },
  });
}

/**
 * Keeps tracking the pull request, which may still be open when the promotion
 * ends.
 */
function trackingCheck(
  { number, url: about }: PullRequest,
  { config: { repository }, target }: StepContext<Config>,
  intervalMs: number,
): HealthCheck {
  return {
    type: REQUEST_CONDITION,
    uses: PULL_REQUEST_SOURCE,
    with: { repository, number },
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
  // An earlier promotion used the same branch, which now contains this version.
  const { title, body } = newRequest(context);
  return provider.edit(call, { number: existing.number, title, body });
}

async function open(
  forge: Forge,
  context: StepContext<Config>,
): Promise<PullRequest> {
  await assertMayPropose(forge.call.repository, context.config, context.signal);
  await context.beforeEffect();
  try {
    return await forge.provider.open(forge.call, newRequest(context));
  } catch (error) {
    context.signal.throwIfAborted();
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
  const comment = `Superseded by [#${number}](${url}), which promotes ${promoted(
    context,
  )}.`;
  for (const request of earlier) {
    try {
      await provider.close(call, { number: request.number, comment });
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

function newRequest(context: StepContext<Config>): NewPullRequest {
  const { sourceBranch, targetBranch, title, body } = context.config;
  return {
    sourceBranch,
    targetBranch,
    title,
    body: withMarkers(body ?? defaultBody(context), context, sourceBranch),
  };
}
