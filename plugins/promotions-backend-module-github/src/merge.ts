import {
  MergeAnswer,
  MergeRequest,
} from '@promotions/backstage-plugin-promotions-node';
import {
  GithubPullRequest,
  mergedSchema,
  pullRequestSchema,
  toPullRequest,
} from './responses';
import { readChecks, requiredChecks } from './checks';
import { GithubApi } from './GithubApi';

/** Retry delay while GitHub computes mergeability. */
const MERGEABILITY_RETRY_MS = 3_000;

/** Merges a pull request unless GitHub or its checks block it. */
export async function merge(
  api: GithubApi,
  request: MergeRequest,
): Promise<MergeAnswer> {
  const path = `/pulls/${request.number}`;
  const pull = await api.ask(
    { path },
    { status: 200, schema: pullRequestSchema },
  );
  const blocker = await findBlocker(api, pull, request);
  if (blocker) {
    return blocker;
  }
  const response = await api.send({
    method: 'PUT',
    path: `${path}/merge`,
    body: { merge_method: request.method, sha: request.head },
  });
  const errorText = api.told(response);
  switch (response.status) {
    case 200:
      return {
        state: 'merged',
        mergeCommit: mergedSchema.parse(JSON.parse(response.body)).sha,
      };
    case 405:
      if (/merge queue/i.test(errorText)) {
        return waiting(
          pull,
          `must go through the merge queue of branch "${pull.base.ref}". Add it to the queue.`,
        );
      }
      return /not allowed/i.test(errorText)
        ? impossible(pull, `cannot be merged with this method: ${errorText}`)
        : waiting(pull, `cannot be merged yet: ${errorText}`);
    case 409:
      return waiting(pull, `changed during the merge: ${errorText}`);
    default:
      throw api.refusal(response);
  }
}

async function findBlocker(
  api: GithubApi,
  pull: GithubPullRequest,
  { head }: MergeRequest,
): Promise<MergeAnswer | undefined> {
  const { state, mergeCommit = '' } = toPullRequest(pull);
  if (state === 'merged') {
    return { state, mergeCommit };
  }
  if (state === 'closed') {
    return impossible(pull, 'was closed without being merged.');
  }
  if (pull.head.sha !== head) {
    return retrySoon(pull, 'has just changed.');
  }
  if (pull.mergeable === false || pull.mergeable_state === 'dirty') {
    return impossible(
      pull,
      `conflicts with branch "${pull.base.ref}". Promote again to start from its current state.`,
    );
  }
  if (pull.mergeable === null || pull.mergeable_state === 'unknown') {
    return retrySoon(pull, 'is still being checked by GitHub.');
  }
  switch (pull.mergeable_state) {
    case 'draft':
      return waiting(pull, 'is a draft. Mark it as ready.');
    case 'behind':
      return waiting(
        pull,
        `is behind branch "${pull.base.ref}", which requires it to be up to date.`,
      );
    case 'blocked':
      return blocked(api, pull);
    case 'unstable':
      // Required checks have passed. Wait for the optional ones, but allow them
      // to fail.
      return pending(pull, (await readChecks(api, head)).pending);
    default:
      return undefined;
  }
}

/**
 * Branch rules are not met: a check, a review or another requirement. A failed
 * check is the cause only if it is required.
 */
async function blocked(
  api: GithubApi,
  pull: GithubPullRequest,
): Promise<MergeAnswer> {
  const { pending: running, failed } = await readChecks(api, pull.head.sha);
  const required = failed.length
    ? await requiredChecks(api, pull.base.ref)
    : undefined;
  const failedRequired = failed.filter(name => required?.includes(name));
  if (failedRequired.length > 0) {
    return impossible(
      pull,
      `cannot be merged: ${list(failedRequired)} failed.`,
    );
  }
  const hint =
    failed.length > 0 && !required
      ? ` Another possible cause: ${list(failed)} failed.`
      : '';
  return (
    pending(pull, running) ??
    waiting(
      pull,
      `is waiting for a requirement of branch "${pull.base.ref}", such as a review.${hint}`,
    )
  );
}

function pending(
  pull: GithubPullRequest,
  names: string[],
): MergeAnswer | undefined {
  return names.length > 0
    ? { ...waiting(pull, `is waiting for ${list(names)}.`), unattended: true }
    : undefined;
}

function list(names: string[]): string {
  return names.slice(0, 10).join(', ');
}

function waiting({ number }: GithubPullRequest, detail: string) {
  return {
    state: 'waiting' as const,
    message: `Pull request #${number} ${detail}`,
  };
}

function retrySoon(pull: GithubPullRequest, detail: string): MergeAnswer {
  return {
    ...waiting(pull, detail),
    retryAfterMs: MERGEABILITY_RETRY_MS,
    unattended: true,
  };
}

function impossible({ number }: GithubPullRequest, detail: string) {
  return {
    state: 'impossible' as const,
    message: `Pull request #${number} ${detail}`,
  };
}
