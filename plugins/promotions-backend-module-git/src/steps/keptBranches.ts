import {
  PullRequest,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { temporaryDirectory } from '@promotions/backstage-plugin-promotions-node/internal';
import { Forge } from '../forges/Forges';
import { listRemote } from '../git/remote';
import { hasForeignWork } from './ownCommits';
import { findMarkedCommit, hasSameDestination } from './pullRequestMarkers';

type Context = StepContext<{ sourceBranch: string }>;

/**
 * Finds the pull requests that this step opened since its last merged one, and
 * whose branches still have a user's work. A failure is only logged, because
 * the result is only a hint for reviewers.
 */
export async function findRequestsWithWork(
  forge: Forge,
  context: Context,
): Promise<PullRequest[]> {
  const outputs = (await context.previousOutputs?.()) ?? [];
  const found: PullRequest[] = [];
  try {
    for (const number of new Set(outputs.map(it => it.number))) {
      const request =
        typeof number === 'number' && number > 0
          ? await forge.provider.get(forge.call, number)
          : undefined;
      if (request?.state === 'merged') {
        break;
      }
      if (request && (await hasKeptWork(forge, context, request))) {
        found.push(request);
      }
    }
  } catch (error) {
    context.signal.throwIfAborted();
    context.logger.warn(
      `Failed to check the branches of earlier pull requests. ${error}`,
    );
  }
  return found;
}

async function hasKeptWork(
  { call: { repository, signal } }: Forge,
  context: Context,
  request: PullRequest,
): Promise<boolean> {
  if (
    request.sourceBranch === context.config.sourceBranch ||
    !hasSameDestination(request, context) ||
    // Without the marker, the commits' origin is unknown.
    findMarkedCommit(request.body) === undefined
  ) {
    return false;
  }
  // A closed pull request does not show later pushes to its branch.
  const ref = `refs/heads/${request.sourceBranch}`;
  const call = { cwd: temporaryDirectory(), signal };
  const head = (await listRemote(repository, [ref], call)).get(ref);
  return (
    head !== undefined &&
    hasForeignWork(repository, { ...request, head }, { signal })
  );
}
