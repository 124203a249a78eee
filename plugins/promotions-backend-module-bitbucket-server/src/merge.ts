import {
  MergeAnswer,
  MergeMethod,
  MergeRequest,
  OutboundResponse,
  PullRequest,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { pullRequestAnswers as answers } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { newestCommit } from './commits';
import { pullPath, readPull, ServerPull, toPullRequest } from './pulls';
import { ServerApi } from './ServerApi';
import { readStatuses } from './statuses';

/** Bitbucket merges and rebases before it responds. */
const WRITE_TIMEOUT_MS = 60_000;
const MAX_CONDITIONS = 100;

/** The strategies of each method, in order of preference. */
const STRATEGIES: Record<MergeMethod, string[]> = {
  merge: ['no-ff', 'ff', 'rebase-no-ff'],
  squash: ['squash', 'squash-ff-only'],
  rebase: ['rebase-ff-only', 'ff-only'],
};

/** The strategies that reject a branch that is not up to date. */
const FAST_FORWARDS = ['ff-only', 'squash-ff-only'];

const settingsSchema = z.object({
  mergeConfig: z.object({
    strategies: z.array(z.object({ id: z.string(), enabled: z.boolean() })),
  }),
});

const mergeabilitySchema = z.object({
  conflicted: z.boolean(),
  vetoes: z.array(
    z.object({
      summaryMessage: z.string(),
      detailedMessage: z.string().default(''),
    }),
  ),
});

/**
 * Merges a pull request unless its merge checks veto it. The API restricts a
 * merge to a version instead of a commit, so the head is also checked after it.
 */
export async function merge(
  api: ServerApi,
  { number, head, method, bypass }: MergeRequest,
): Promise<MergeAnswer> {
  const details = await readPull(api, number);
  const pull = toPullRequest(details);
  const stateBlocker = checkState(details, head);
  if (stateBlocker) {
    return stateBlocker;
  }
  const strategyId = await strategyOf(api, method);
  if (!strategyId) {
    return answers.methodRefused(pull, method);
  }
  const objectors = details.reviewers
    .filter(({ status }) => !bypass && status === 'NEEDS_WORK')
    .map(({ user }) => api.shown(user.name));
  const blocker =
    (await checkMergeability(api, pull, strategyId)) ??
    answers.checkRequestedChanges(pull, objectors);
  if (blocker) {
    return blocker;
  }
  const { version } = details;
  const response = await api.send({
    method: 'POST',
    path: `${pullPath(api, number)}/merge`,
    query: { version: `${version}` },
    body: { version, strategyId },
    timeoutMs: WRITE_TIMEOUT_MS,
  });
  return (
    checkState(await readPull(api, number), head) ??
    explain(api, pull, response)
  );
}

/** @throws TerminalError if the branch must be updated by a user */
export async function rebase(
  api: ServerApi,
  { number, head }: Pick<MergeRequest, 'number' | 'head'>,
): Promise<void> {
  const details = await readPull(api, number);
  if (checkState(details, head)) {
    return;
  }
  const response = await api.send({
    method: 'POST',
    path: `${api.pathIn('git')}/pull-requests/${number}/rebase`,
    body: { version: details.version },
    timeoutMs: WRITE_TIMEOUT_MS,
  });
  if (response.status === 200 || isOutdated(response)) {
    return;
  }
  throw response.status === 409
    ? new TerminalError(`Bitbucket cannot rebase it: ${api.told(response)}`)
    : api.refusal(response);
}

function checkState(details: ServerPull, head: string) {
  const pull = toPullRequest(details);
  return (
    answers.checkMergedHead(pull, head) ??
    answers.checkState(pull, head) ??
    answers.checkDraft(pull, details.draft)
  );
}

async function strategyOf(api: ServerApi, method: MergeMethod) {
  const { mergeConfig } = await api.ask(
    { path: `${api.pathIn('api')}/settings/pull-requests` },
    { status: 200, schema: settingsSchema },
  );
  return STRATEGIES[method].find(strategy =>
    mergeConfig.strategies.some(
      ({ id, enabled }) => enabled && id === strategy,
    ),
  );
}

/** A veto has no type, so only its text shows whether it concerns builds. */
async function checkMergeability(
  api: ServerApi,
  pull: PullRequest,
  strategy: string,
): Promise<MergeAnswer | undefined> {
  const { conflicted, vetoes } = await api.ask(
    { path: `${pullPath(api, pull.number)}/merge` },
    { status: 200, schema: mergeabilitySchema },
  );
  if (conflicted) {
    return answers.conflict(pull);
  }
  const missing = {
    until: `refs/heads/${pull.targetBranch}`,
    since: pull.head,
  };
  if (FAST_FORWARDS.includes(strategy) && (await newestCommit(api, missing))) {
    return answers.behind(pull);
  }
  const ofBuilds = vetoes.filter(veto => /build/i.test(veto.summaryMessage));
  const { statuses } = await readStatuses(api, pull.head);
  const requiresAll = ofBuilds.some(veto =>
    /failed build/i.test(veto.detailedMessage),
  );
  const required =
    ofBuilds.length > 0 && statuses.some(({ state }) => state === 'failed')
      ? await requiredBuilds(api)
      : [];
  const isRequired = ({ name }: { name: string }) =>
    requiresAll || required.includes(name);
  return (
    answers.checkBuilds(pull, statuses, isRequired) ??
    answers.checkRules(
      pull,
      vetoes.map(({ summaryMessage }) => api.shown(summaryMessage)),
      { unattended: ofBuilds.length === vetoes.length },
    )
  );
}

/** Returns the names of the builds that any branch requires. */
async function requiredBuilds(api: ServerApi): Promise<string[]> {
  const conditions = await api.list(
    { path: `${api.pathIn('required-builds')}/conditions` },
    z.object({ buildParentKeys: z.array(z.string()) }),
    MAX_CONDITIONS,
  );
  return conditions.flatMap(({ buildParentKeys }) => buildParentKeys);
}

function isOutdated({ status, body }: OutboundResponse): boolean {
  return status === 409 && body.includes('PullRequestOutOfDateException');
}

function explain(
  api: ServerApi,
  pull: PullRequest,
  response: OutboundResponse,
): MergeAnswer {
  if (isOutdated(response)) {
    return answers.retrySoon(pull, 'has just changed.');
  }
  if (response.status !== 409) {
    throw api.refusal(response);
  }
  return answers.waiting(pull, `cannot be merged yet: ${api.told(response)}`);
}
