import {
  MergeAnswer,
  MergeRequest,
} from '@promotions/backstage-plugin-promotions-node';
import {
  Cache,
  pullRequestAnswers as answers,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { readRules } from './branchRules';
import { readChecks, requiredChecks } from './checks';
import { GithubApi } from './GithubApi';
import { enqueueIfRequired, followQueue } from './mergeQueue';
import { requiresOnlyChecks } from './protection';
import { openRequirements, Requirement } from './requirements';
import {
  GithubPullRequest,
  mergedSchema,
  pullRequestSchema,
  toPullRequest,
} from './responses';
import { listChangeRequesters } from './reviews';
import { findUnverified } from './signatures';

const { idle, impossible, retrySoon, unattended, waiting } = answers;

const METHOD_REFUSED =
  /(merges|merge commits) are not allowed|must not contain merge commits|can't be rebased|cannot be automatically signed/i;

/** Refusals which show that GitHub had not updated the state that it reported. */
const OUTDATED_STATE =
  /is not mergeable|status checks? .*(expected|in progress|pending|queued)|head branch is out of date/i;

/**
 * Refused attempts to merge a blocked pull request. Each one counts against the
 * rate limit, so it is repeated only when the pull request changes, or later.
 */
const refusals = new Cache<MergeAnswer>({ ttlMs: 5 * 60_000 });

/** Merges a pull request unless GitHub or its checks block it. */
export async function merge(
  api: GithubApi,
  request: MergeRequest,
  now: Date,
): Promise<MergeAnswer> {
  const pull = await api.ask(
    { path: `/pulls/${request.number}` },
    { status: 200, schema: pullRequestSchema },
  );
  const settled = answers.checkState(toPullRequest(pull), request.head);
  if (settled) {
    return settled;
  }
  if (request.queued) {
    return followQueue(api, pull, now);
  }
  const blocker = await findBlocker(api, pull, request);
  if (blocker) {
    return blocker;
  }
  const key = JSON.stringify([pull, request]);
  const answer = refusals.get(key) ?? (await attempt(api, pull, request));
  if (
    isBlocked(pull) &&
    answer.state === 'waiting' &&
    !answer.unattended &&
    !refusals.has(key)
  ) {
    refusals.set(key, answer);
  }
  return answer;
}

async function attempt(
  api: GithubApi,
  pull: GithubPullRequest,
  { method, head, bypass }: MergeRequest,
): Promise<MergeAnswer> {
  const wait = bypass
    ? undefined
    : (answers.checkRequestedChanges(
        pull,
        await listChangeRequesters(api, pull.number),
      ) ?? (await enqueueIfRequired(api, pull)));
  if (wait) {
    return wait;
  }
  if (isBlocked(pull) && !bypass) {
    return waitingForRule(pull);
  }
  const response = await api.send({
    method: 'PUT',
    path: `/pulls/${pull.number}/merge`,
    body: { merge_method: method, sha: head },
  });
  const errorText = api.told(response);
  if (response.status === 409) {
    return retrySoon(pull, `changed during the merge: ${errorText}`);
  }
  if (response.status !== 405) {
    const { sha } = api.read(response, { status: 200, schema: mergedSchema });
    return { state: 'merged', mergeCommit: sha };
  }
  if (METHOD_REFUSED.test(errorText)) {
    return {
      ...impossible(pull, `cannot be merged with this method: ${errorText}`),
      methodRefused: true,
    };
  }
  if (/must have verified signatures/i.test(errorText)) {
    return unsigned(pull, errorText);
  }
  if (/base branch was modified/i.test(errorText)) {
    return retrySoon(pull, 'lost to a concurrent merge.');
  }
  if (/merge already in progress/i.test(errorText)) {
    return unattended(pull, `cannot be merged yet: ${errorText}`);
  }
  if (!isBlocked(pull) && OUTDATED_STATE.test(errorText)) {
    return idle(pull, `cannot be merged yet: ${errorText}`);
  }
  // The credentials may not bypass the queue after all.
  return (
    (bypass ? await enqueueIfRequired(api, pull) : undefined) ??
    waiting(pull, `cannot be merged yet: ${errorText}`)
  );
}

async function findBlocker(
  api: GithubApi,
  pull: GithubPullRequest,
  request: MergeRequest,
): Promise<MergeAnswer | undefined> {
  if (pull.mergeable === false || pull.mergeable_state === 'dirty') {
    return answers.conflict(toPullRequest(pull));
  }
  if (pull.mergeable === null || pull.mergeable_state === 'unknown') {
    return retrySoon(pull, 'is still being checked by GitHub.');
  }
  if (pull.draft || pull.mergeable_state === 'draft') {
    return answers.checkDraft(pull, true);
  }
  switch (pull.mergeable_state) {
    case 'behind':
      return answers.behind(toPullRequest(pull));
    case 'unstable':
      // Required checks have passed. Wait for the optional ones, but allow them
      // to fail.
      return pending(pull, (await readChecks(api, request.head)).pending);
    default:
      return isBlocked(pull) ? blocked(api, pull, request) : undefined;
  }
}

/** An unknown state blocks, because the credentials may bypass whatever causes it. */
function isBlocked({ mergeable_state: state }: GithubPullRequest): boolean {
  return !['clean', 'has_hooks', 'unstable'].includes(state);
}

/**
 * Branch rules are not met: a check, a review or another requirement. A failed
 * check is the cause only if it is required. Returns undefined if only rules
 * remain that a bypass or the merge queue may overcome.
 */
async function blocked(
  api: GithubApi,
  pull: GithubPullRequest,
  { bypass }: MergeRequest,
): Promise<MergeAnswer | undefined> {
  const { base, head } = pull;
  const rules = await readRules(api, base.ref);
  const has = (type: string) => rules?.some(rule => rule.type === type);
  const unverified =
    !bypass &&
    has('required_signatures') &&
    (await findUnverified(api, pull.number));
  if (unverified) {
    const { sha, commit } = unverified;
    const reason = commit.verification?.reason ?? 'unsigned';
    return unsigned(pull, `${sha.slice(0, 12)}: ${reason}`);
  }
  const checks = await readChecks(api, head.sha);
  const { failed, reported, incomplete } = checks;
  const required = await requiredChecks(api, base.ref, rules);
  const open = await openRequirements(rules, { api, pull, checks });
  const named = (...states: Array<Requirement['state']>) =>
    open.filter(({ state }) => states.includes(state)).map(({ name }) => name);

  const failedRequired = [
    ...failed.filter(name => required?.includes(name)),
    ...named('failed'),
  ];
  if (failedRequired.length > 0) {
    return impossible(
      pull,
      `cannot be merged: ${list(failedRequired)} failed.`,
    );
  }
  const running = pending(pull, [...checks.pending, ...named('pending')]);
  if (running) {
    return running;
  }
  if (failed.length > 0 && !required) {
    return waitingForRule(
      pull,
      [],
      ` Another possible cause: ${list(failed)} failed.`,
    );
  }
  const missing = required?.filter(name => !reported.includes(name));
  // GitHub creates a check some time after the pull request.
  const unstarted = [...((!incomplete && missing) || []), ...named('missing')];
  if (unstarted.length > 0) {
    return idle(pull, `is waiting for ${list(unstarted)} to start.`);
  }
  if (!bypass && has('merge_queue')) {
    return undefined;
  }
  if (incomplete && missing?.length !== 0) {
    const names = missing
      ? `the required checks (${list(missing)})`
      : 'a check';
    return waiting(pull, `is blocked, possibly by ${names}. ${incomplete}`);
  }
  const causes = named('unconfirmed', 'bypassable');
  if (!bypass) {
    // The state can remain `blocked` for a while after the last check passes.
    return causes.length === 0 &&
      required?.length &&
      (await requiresOnlyChecks(api, pull))
      ? idle(pull, 'has passed its checks, but GitHub still blocks it.')
      : waitingForRule(pull, causes);
  }
  // A bypass skips all rules, including the required checks. So bypass only if the
  // checks and the other requirements are confirmed to be met.
  const unconfirmed = [
    ...(missing ? [] : ['the required checks']),
    ...named('unconfirmed'),
  ];
  return unconfirmed.length > 0
    ? waitingForRule(
        pull,
        causes,
        ` It is not bypassed, because Promotions cannot confirm ${list(
          unconfirmed,
        )}.`,
      )
    : undefined;
}

/** GitHub does not report which rule blocks, and classic protection is unreadable. */
function waitingForRule(
  pull: GithubPullRequest,
  causes: string[] = [],
  hint = '',
): MergeAnswer {
  const examples = [...new Set(causes)].join(', or ') || 'a review';
  return waiting(
    pull,
    `is waiting for a requirement of branch "${pull.base.ref}", such as ${examples}.${hint}`,
  );
}

function unsigned(pull: GithubPullRequest, detail: string): MergeAnswer {
  return impossible(
    pull,
    `cannot be merged: branch "${pull.base.ref}" requires signed commits (${detail}). Ask an administrator for a GitHub App, or for a key in \`promotions.git.signing\` that GitHub verifies.`,
  );
}

function pending(
  pull: GithubPullRequest,
  names: string[],
): MergeAnswer | undefined {
  return names.length > 0
    ? unattended(pull, `is waiting for ${list(names)}.`)
    : undefined;
}

function list(names: string[]): string {
  return [...new Set(names)].slice(0, 10).join(', ');
}
