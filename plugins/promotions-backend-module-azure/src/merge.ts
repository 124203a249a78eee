import {
  MergeAnswer,
  MergeRequest,
  OutboundResponse,
  PullRequest,
} from '@promotions/backstage-plugin-promotions-node';
import {
  pullRequestAnswers as answers,
  splitMarkers,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { AzureApi } from './AzureApi';
import { Policy, readPolicies, strategyOf } from './policies';
import { AzurePull, pullPath, readPull, toPullRequest } from './pulls';

/** Completes a pull request unless its branch policies block it. */
export async function merge(
  api: AzureApi,
  { number, head, method, bypass, readTrailers }: MergeRequest,
): Promise<MergeAnswer> {
  const details = await readPull(api, number);
  const pull = toPullRequest(api, details);
  const stateBlocker = checkState(api, details, head);
  if (stateBlocker) {
    return stateBlocker;
  }
  const policies = await readPolicies(api, details);
  const mergeStrategy = strategyOf(policies, method);
  if (!mergeStrategy) {
    return answers.methodRefused(pull, method);
  }
  const unmet = policies.filter(
    ({ kind, state }) => kind !== 'strategy' && state !== 'passed',
  );
  // Azure's bypass flag overrides every policy, but `bypass` may skip only the reviews.
  // So all other policies must be met first.
  const bypassed = unmet.filter(
    ({ kind, isRequired }) => bypass && kind === 'review' && isRequired,
  );
  const objectors = (details.reviewers ?? [])
    .filter(({ vote }) => !bypass && vote < 0)
    .map(({ displayName }) => api.shown(displayName));
  const policyBlocker =
    checkPolicies(
      pull,
      unmet.filter(policy => !bypassed.includes(policy)),
    ) ?? answers.checkRequestedChanges(pull, objectors);
  if (policyBlocker) {
    return policyBlocker;
  }
  const response = await api.send({
    method: 'PATCH',
    path: pullPath(api, number),
    body: {
      status: 'completed',
      lastMergeSourceCommit: { commitId: head },
      completionOptions: {
        mergeStrategy,
        mergeCommitMessage: await commitMessage(
          pull,
          mergeStrategy,
          readTrailers,
        ),
        deleteSourceBranch: false,
        bypassPolicy: bypassed.length > 0,
        ...(bypassed.length > 0 && { bypassReason: 'Promotion with `bypass`' }),
      },
    },
  });
  // The completion is only queued, and may still fail.
  const current = await readPull(api, number);
  return (
    answers.checkState(toPullRequest(api, current), head) ??
    checkFailure(api, details) ??
    checkState(api, current, head) ??
    explain(api, pull, response)
  );
}

function checkState(
  api: AzureApi,
  details: AzurePull,
  head: string,
): MergeAnswer | undefined {
  const pull = toPullRequest(api, details);
  const blocker = answers.checkState(pull, head);
  if (blocker) {
    return blocker;
  }
  if (details.mergeStatus === 'conflicts') {
    return answers.conflict(pull);
  }
  return (
    answers.checkDraft(pull, details.isDraft, 'Publish it.') ??
    (details.mergeStatus === 'queued'
      ? answers.retrySoon(pull, 'is being checked or merged.')
      : undefined)
  );
}

/** Reports why the previous attempt failed, while the next one is queued. */
function checkFailure(
  api: AzureApi,
  details: AzurePull,
): MergeAnswer | undefined {
  const { mergeStatus = '', mergeFailureMessage = mergeStatus } = details;
  return ['failure', 'rejectedByPolicy'].includes(mergeStatus)
    ? answers.waiting(
        toPullRequest(api, details),
        `cannot be merged yet: ${api.shown(mergeFailureMessage)}`,
      )
    : undefined;
}

function checkPolicies(
  pull: PullRequest,
  unmet: Policy[],
): MergeAnswer | undefined {
  // An optional status is pending even if nothing will ever report it.
  const builds = unmet.filter(
    ({ kind, isRequired, isStalled }) =>
      !isStalled && (kind === 'build' || (kind === 'status' && isRequired)),
  );
  const rules = unmet
    .filter(({ isRequired }) => isRequired)
    .map(({ name, isStalled }) => (isStalled ? `${name} (queue it)` : name));
  return (
    answers.checkBuilds(pull, builds, ({ isRequired }) => isRequired) ??
    answers.checkRules(pull, rules, { unattended: false })
  );
}

/** A squash replaces the commits, so its message repeats the markers and trailers. */
async function commitMessage(
  { number, title, body }: PullRequest,
  strategy: string,
  readTrailers: MergeRequest['readTrailers'],
) {
  const attribution =
    strategy === 'squash'
      ? [splitMarkers(body).markers, await readTrailers?.()]
      : [];
  return [`Merged PR ${number}: ${title}`, ...attribution]
    .filter(Boolean)
    .join('\n\n');
}

function explain(
  api: AzureApi,
  pull: PullRequest,
  response: OutboundResponse,
): MergeAnswer {
  if (response.status === 200) {
    return answers.retrySoon(pull, 'is being merged.');
  }
  if (response.body.includes('GitPullRequestStaleException')) {
    return answers.retrySoon(pull, 'has just changed.');
  }
  if (response.body.includes('RejectedByPolicyException')) {
    return answers.waiting(pull, `cannot be merged yet: ${api.told(response)}`);
  }
  throw api.refusal(response);
}
