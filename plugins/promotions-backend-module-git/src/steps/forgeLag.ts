import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  PullRequest,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { temporaryDirectory } from '@promotions/backstage-plugin-promotions-node/internal';
import { Access } from '../git/environment';
import { listRemote } from '../git/remote';
import { MAX_OUTAGE_MS } from './outages';
import { mergedOutput } from './pullRequest';

/** Reads the heads of branches with git, which sees a push before the forge's API does. */
export async function readHeads(
  access: Access,
  branches: string[],
  signal: AbortSignal,
): Promise<Array<string | undefined>> {
  const refs = branches.map(branch => `refs/heads/${branch}`);
  const cwd = temporaryDirectory();
  const heads = await listRemote(access, refs, { cwd, signal });
  return refs.map(ref => heads.get(ref));
}

/**
 * A forge can still report a pull request as open after an earlier step has merged it.
 * One that an earlier step has closed as no longer needed counts as merged too.
 */
export function withRecordedMerge(
  request: PullRequest,
  { state }: StepContext<unknown>,
): PullRequest {
  const merged = Object.values(state)
    .map(output => mergedOutput.safeParse(output).data)
    .find(output => output?.url === request.url && output.commit);
  return merged && request.state !== 'merged'
    ? { ...request, state: 'merged', mergeCommit: merged.commit }
    : request;
}

/** Whether a difference between git and the forge's API may still be a delay. */
export function mayBeLagging(context: StepContext<unknown>): boolean {
  return ageOf(context) < MAX_OUTAGE_MS;
}

export function ageOf({ now, startedAt }: StepContext<unknown>): number {
  return now().getTime() - Date.parse(startedAt);
}

/** The result of a step that waits until the forge's API has caught up with git. */
export function waitForForge(
  { url }: Pick<Access, 'url'>,
  branch: string,
  context: StepContext<unknown>,
  intervalMs: number,
) {
  return {
    status: 'Running' as const,
    message: `Waiting for ${
      new URL(url).host
    } to process the push to branch "${branch}".`,
    retryAfterMs: nextPollDelay(context, intervalMs),
  };
}

/** Starts at a second, and grows to the polling interval. */
export function nextPollDelay(
  { attempt }: StepContext<unknown>,
  intervalMs: number,
): number {
  return backoffDelay(attempt - 1, { initialMs: 1_000, maxMs: intervalMs });
}
