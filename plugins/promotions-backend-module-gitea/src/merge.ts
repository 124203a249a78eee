import {
  MergeAnswer,
  MergeRequest,
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { pullRequestAnswers as answers } from '@promotions/backstage-plugin-promotions-node/internal';
import { Conflicts, sendUpdate, WRITE_TIMEOUT_MS } from './Conflicts';
import { GiteaApi } from './GiteaApi';
import { readPull } from './pulls';
import { GiteaPull, toPullRequest } from './responses';
import {
  readSettings,
  requiredAmong,
  requiresUpToDate,
  styleOf,
} from './rules';
import { readStatuses } from './statuses';
import { listChangeRequesters } from './triage';

const { waiting, retrySoon, impossible, unattended } = answers;
const conflict = (pull: GiteaPull) => answers.conflict(toPullRequest(pull));
const behind = (pull: GiteaPull) => answers.behind(toPullRequest(pull));

/** Refusals that `bypass` overrides. Gitea checks the statuses before them. */
const MISSING_REVIEW = /enough approvals|official review requests/i;

/** Merges a pull request unless its checks or the branch rules block it. */
export async function merge(
  api: GiteaApi,
  request: MergeRequest,
  conflicts: Conflicts,
): Promise<MergeAnswer> {
  const { number, head, method } = request;
  const pull = await readPull(api, number);
  const blocker =
    checkState(pull, head) ??
    (await checkConflicts(api, pull, request, conflicts)) ??
    (await checkStatuses(api, pull)) ??
    (request.bypass
      ? undefined
      : answers.checkRequestedChanges(
          pull,
          await listChangeRequesters(api, number),
        ));
  if (blocker) {
    return blocker;
  }
  const style = styleOf(await readSettings(api), method);
  if (!style) {
    return {
      ...impossible(pull, `cannot be merged by ${method} in this repository.`),
      methodRefused: true,
    };
  }
  const isBehind = pull.merge_base !== pull.base.sha;
  if (isBehind && style === 'fast-forward-only') {
    return behind(pull);
  }
  // Gitea appends this to its default subject.
  const trailers = style === 'squash' && (await request.readTrailers?.());
  const send = (force: boolean) =>
    api.send({
      method: 'POST',
      path: `/pulls/${number}/merge`,
      body: {
        Do: style,
        head_commit_id: head,
        force_merge: force,
        ...(trailers && { MergeMessageField: trailers }),
      },
      timeoutMs: WRITE_TIMEOUT_MS,
    });
  let response = await send(false);
  if (request.bypass && MISSING_REVIEW.test(api.told(response))) {
    // A forced merge would skip this rule too.
    const mustUpdate =
      isBehind && (await requiresUpToDate(api, pull.base.label));
    if (mustUpdate) {
      return behind(pull);
    }
    if (mustUpdate === false) {
      response = await send(true);
    }
  }
  // The response has no merge commit, and hides a concurrent merge or push.
  const current = await readPull(api, number);
  return checkState(current, head) ?? explainRefusal(api, current, response);
}

/** @throws TerminalError if the branch must be updated by a user */
export async function updateBranch(
  api: GiteaApi,
  { number, head, method }: Pick<MergeRequest, 'number' | 'head' | 'method'>,
): Promise<void> {
  const pull = await readPull(api, number);
  if (checkState(pull, head)) {
    return;
  }
  const settings = await readSettings(api);
  // Updating by merge adds a merge commit, which a fast-forward would then bring into
  // the target's linear history. Rebase instead, if that is allowed.
  const rebases =
    styleOf(settings, method) === 'fast-forward-only' &&
    settings.allow_rebase_update;
  const response = await sendUpdate(api, number, rebases ? 'rebase' : 'merge');
  if (response.status === 409) {
    throw new TerminalError(conflict(pull).message);
  }
  if (response.status !== 200 && !/up to date/i.test(api.told(response))) {
    throw api.refusal(response);
  }
}

function checkState(pull: GiteaPull, head: string): MergeAnswer | undefined {
  return (
    answers.checkState(toPullRequest(pull), head) ??
    answers.checkDraft(pull, pull.draft, 'Remove the prefix from its title.')
  );
}

async function checkConflicts(
  api: GiteaApi,
  pull: GiteaPull,
  request: MergeRequest,
  conflicts: Conflicts,
): Promise<MergeAnswer | undefined> {
  return {
    none: undefined,
    checking: retrySoon(pull, 'is being checked for conflicts.'),
    suspected: waiting(
      pull,
      `is not mergeable, and may conflict with branch "${pull.base.label}". If Gitea shows a conflict, promote again.`,
    ),
    conflict: conflict(pull),
  }[await conflicts.check(api, pull, request.updateBranch !== false)];
}

async function checkStatuses(
  api: GiteaApi,
  pull: GiteaPull,
): Promise<MergeAnswer | undefined> {
  const { statuses } = await readStatuses(api, pull.head.sha);
  const failed = statuses
    .filter(({ state }) => state === 'failed')
    .map(({ name }) => name);
  const required =
    failed.length > 0 ? await requiredAmong(api, pull.base.label, failed) : [];
  return answers.checkBuilds(pull, statuses, ({ name }) =>
    required.includes(name),
  );
}

/** Gitea names the rule that blocks a merge only in the text of its error. */
function explainRefusal(
  api: GiteaApi,
  pull: GiteaPull,
  response: OutboundResponse,
): MergeAnswer {
  const text = api.told(response);
  const branch = `branch "${pull.base.label}"`;
  if (/diverg/i.test(text) || /is behind/i.test(text)) {
    return behind(pull);
  }
  if (response.status === 409) {
    return /rejected/i.test(text)
      ? waiting(pull, `was rejected by ${branch}: ${text}`)
      : retrySoon(pull, 'is being checked for conflicts.');
  }
  if (response.status !== 405) {
    throw api.refusal(response);
  }
  if (/try again later/i.test(text)) {
    return retrySoon(pull, 'is being checked for conflicts.');
  }
  if (/status checks/i.test(text)) {
    return unattended(pull, `is waiting for the required checks of ${branch}.`);
  }
  if (MISSING_REVIEW.test(text)) {
    return waiting(pull, 'is waiting for approval.');
  }
  if (/won'?t sign/i.test(text)) {
    return waiting(
      pull,
      `cannot be merged: ${branch} requires signed commits, and Gitea does not sign this merge (${text}). Ask an administrator to check \`[repository.signing]\`.`,
    );
  }
  return waiting(pull, `cannot be merged yet: ${text}`);
}
