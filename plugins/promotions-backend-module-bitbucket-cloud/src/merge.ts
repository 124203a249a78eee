import {
  MergeAnswer,
  MergeMethod,
  MergeRequest,
  OutboundResponse,
  PullRequest,
} from '@promotions/backstage-plugin-promotions-node';
import { pullRequestAnswers as answers } from '@promotions/backstage-plugin-promotions-node/internal';
import { CloudApi } from './CloudApi';
import { resolveRef } from './commits';
import { checkMergeability } from './mergeChecks';
import { CloudPull, isFork, readPull, toPullRequest } from './pulls';

/** Bitbucket merges before it responds, unless that takes too long. */
const MERGE_TIMEOUT_MS = 60_000;

/** The strategies of each method, in order of preference. */
const STRATEGIES: Record<MergeMethod, string[]> = {
  merge: ['merge_commit', 'rebase_merge'],
  squash: ['squash', 'squash_fast_forward'],
  rebase: ['rebase_fast_forward', 'fast_forward'],
};

/**
 * Merges a pull request unless its checks block it. The API cannot restrict a
 * merge to a commit, so the head is checked before and after it.
 */
export async function merge(
  api: CloudApi,
  { number, head, method, bypass = false, queued }: MergeRequest,
): Promise<MergeAnswer> {
  const details = await readPull(api, number);
  const pull = await toPullRequest(api, details);
  const stateBlocker = checkState(pull, details, head);
  if (stateBlocker) {
    return stateBlocker;
  }
  if (queued) {
    return answers.impossible(pull, 'was removed from the merge queue.');
  }
  const allowed = details.destination.branch.merge_strategies;
  const strategy = STRATEGIES[method].find(id => allowed?.includes(id) ?? true);
  if (!strategy) {
    return answers.methodRefused(pull, method);
  }
  const objectors = (details.participants ?? [])
    .filter(({ state }) => !bypass && state === 'changes_requested')
    .map(({ user }) => api.shown(user?.display_name ?? 'a reviewer'));
  const blocker =
    (await checkMergeability(api, pull, bypass)) ??
    answers.checkRequestedChanges(pull, objectors);
  if (blocker) {
    return blocker;
  }
  // The head of a pull request lags behind a push.
  const pushed =
    !isFork(details) && (await resolveRef(api, 'branches', pull.sourceBranch));
  if (pushed && pushed !== head) {
    return answers.retrySoon(pull, 'has just changed.');
  }
  const response = await api.send({
    method: 'POST',
    path: `/pullrequests/${number}/merge`,
    body: {
      type: 'pullrequest',
      merge_strategy: strategy,
      close_source_branch: false,
    },
    timeoutMs: MERGE_TIMEOUT_MS,
  });
  const current = await readPull(api, number);
  return (
    checkState(await toPullRequest(api, current), current, head) ??
    explain(api, pull, response)
  );
}

function checkState(
  pull: PullRequest,
  { queued, draft }: CloudPull,
  head: string,
): MergeAnswer | undefined {
  if (pull.state === 'open' && queued) {
    return { ...answers.unattended(pull, 'is in the merge queue.'), queued };
  }
  return (
    answers.checkMergedHead(pull, head) ??
    answers.checkState(pull, head) ??
    answers.checkDraft(pull, draft)
  );
}

/** Bitbucket names the cause of a refusal only in the text of its error. */
function explain(
  api: CloudApi,
  pull: PullRequest,
  response: OutboundResponse,
): MergeAnswer {
  const text = api.told(response);
  if ([200, 202].includes(response.status)) {
    return answers.unattended(pull, 'is being merged.');
  }
  if (response.status === 409) {
    return answers.retrySoon(pull, 'or its target branch has just changed.');
  }
  if (response.status !== 400) {
    throw api.refusal(response);
  }
  if (/merge conflicts/i.test(text)) {
    return answers.conflict(pull);
  }
  return /fast.forward/i.test(text)
    ? answers.behind(pull)
    : answers.waiting(pull, `cannot be merged yet: ${text}`);
}
