import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { OutsideRevision } from '@promotions/backstage-plugin-promotions-node';
import { stepOf } from '../git/trailers';
import { WorkRepository } from '../git/WorkRepository';
import { adopt, adoptPublished } from './adopt';
import { checkAttempts, delay } from './attempts';
import { waitingForBranch } from './branchLease';
import { Batched, LostRace, Outcome } from './outcome';
import { Push } from './send';

/** Number of reruns that keep the lease on the branch, instead of backing off. */
const MAX_IMMEDIATE_RERUNS = 3;

/**
 * Returns the result of the step, and moves the clone to what was published.
 *
 * @param attempts - number of attempts before the one that had this outcome
 * @param beforeRerun - number of attempts before the steps were rerun, if they were
 */
export async function stepResultOf(
  push: Push,
  outcome: Exclude<Outcome, LostRace>,
  { attempts, beforeRerun }: { attempts: number; beforeRerun?: number },
) {
  const { repository, branch } = push;
  switch (outcome.kind) {
    case 'busy':
      return waitingForBranch(repository.url, branch);
    case 'moved': {
      // In a rerun, a branch that moved before the first push counts as an attempt.
      const lost = attempts === beforeRerun ? 1 : 0;
      return restartFromClone(push, outcome, attempts + lost);
    }
    case 'emptyProposal':
      return {
        ...resultOf(push, outcome.head, false, attempts),
        message: `Nothing to push: branch "${repository.branch}" is up to date.`,
        left: [unchangedBase(repository)],
      };
    case 'published': {
      const { published, publishedBySteps } = outcome.state;
      const revised =
        branch === repository.branch && publishedBySteps
          ? await adoptPublished(push, publishedBySteps)
          : undefined;
      const tip = revised ? await repository.head() : outcome.tip;
      const result = await succeeded(push, { tip, published, attempts });
      return { ...result, ...(revised && { revised }) };
    }
    case 'identical': {
      const { tip, state } = outcome;
      return succeeded(push, { tip, published: state.published, attempts });
    }
    case 'pushed': {
      const { tip, state } = outcome;
      const result = await succeeded(push, {
        tip,
        published: tip,
        attempts: attempts + 1,
      });
      const isEmptyCopy =
        !state.remote &&
        state.commits.length === 0 &&
        !repository.isDetached &&
        branch !== repository.branch;
      return isEmptyCopy
        ? { ...result, left: [unchangedBase(repository)] }
        : result;
    }
    default:
      return pushedInBatch(push, outcome, attempts + 1);
  }
}

function restartFromClone(
  push: Push,
  { head, remote }: { head: string; remote: string },
  attempts: number,
) {
  checkAttempts(push, attempts);
  const { repository, branch } = push;
  return {
    status: 'Running' as const,
    message: `Branch "${repository.branch}" of ${repositoryName(
      repository.url,
    )} has moved to ${remote.slice(
      0,
      12,
    )} since it was cloned. Restarting from the clone step.`,
    output: { commit: head, branch, pushed: false, attempts },
    retryAfterMs: attempts < MAX_IMMEDIATE_RERUNS ? 0 : delay(attempts),
    redoFrom: repository.clonedBy,
  };
}

async function pushedInBatch(
  push: Push,
  { commits, batchSize }: Batched,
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
