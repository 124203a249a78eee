import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { repositoryKey } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ResourceLease,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';

/** Identifies a branch, however its repository URL is spelled. */
export function branchKey(url: string, branch: string): string {
  return `git ${repositoryKey(url)} ${branch}`;
}

/**
 * Waits until no other push or merge changes the branch.
 *
 * @returns undefined if the branch is still busy after a few seconds
 */
export async function leaseBranch(
  context: Pick<StepContext<unknown>, 'acquireLease' | 'signal'>,
  { url, branch }: { url: string; branch: string },
  signal?: AbortSignal,
): Promise<ResourceLease | undefined> {
  return context.acquireLease
    ? context.acquireLease(branchKey(url, branch), signal)
    : { release: async () => {} };
}

/** The result of a step that did not get the lease. */
export function waitingForBranch(url: string, branch: string) {
  return {
    status: 'Running' as const,
    message: `Waiting for other promotions to branch "${branch}" of ${repositoryName(
      url,
    )}.`,
    retryAfterMs: 1_000,
  };
}
