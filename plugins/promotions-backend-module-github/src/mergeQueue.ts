import { MergeAnswer } from '@promotions/backstage-plugin-promotions-node';
import { pullRequestAnswers } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { hasRule } from './branchRules';
import { GithubApi } from './GithubApi';
import { queryNode, sendGraphql } from './graphql';
import { GithubPullRequest, issueEventsSchema } from './responses';

const { impossible, waiting } = pullRequestAnswers;

/**
 * The queue also removes a pull request that it has merged, and GitHub can
 * report it as open for some minutes afterwards.
 */
const REMOVAL_GRACE_MS = 5 * 60_000;
const EVENT_PAGE_LIMIT = { pages: 10, perPage: 100 };
const REMOVED = 'removed_from_merge_queue';
const QUEUE_EVENTS = ['added_to_merge_queue', REMOVED, 'merged'];

const QUEUE_QUERY = `query ($id: ID!) {
  node(id: $id) { ... on PullRequest { isMergeQueueEnabled isInMergeQueue } }
}`;

const ENQUEUE_MUTATION = `mutation ($id: ID!, $head: GitObjectID!) {
  enqueuePullRequest(input: { pullRequestId: $id, expectedHeadOid: $head }) {
    mergeQueueEntry { id }
  }
}`;

const queueSchema = z.object({
  node: z.object({
    isMergeQueueEnabled: z.boolean(),
    isInMergeQueue: z.boolean(),
  }),
});

/**
 * Adds the pull request to the merge queue, and returns undefined if its branch
 * has none. Credentials that may bypass the queue would merge directly without
 * this check.
 */
export async function enqueueIfRequired(
  api: GithubApi,
  pull: GithubPullRequest,
): Promise<MergeAnswer | undefined> {
  const queue = await readQueue(api, pull.node_id);
  if (!queue) {
    return (await hasRule(api, pull.base.ref, 'merge_queue'))
      ? waiting(
          pull,
          `must go through the merge queue of branch "${pull.base.ref}", which the credentials cannot access. Add it to the queue.`,
        )
      : undefined;
  }
  if (queue.isInMergeQueue) {
    return queued(pull);
  }
  return queue.isMergeQueueEnabled ? enqueue(api, pull) : undefined;
}

/**
 * Returns undefined if GraphQL is not accessible, or if the version of GitHub
 * Enterprise Server has no merge queues.
 */
export async function readQueue(api: GithubApi, id: string) {
  const { data } = await queryNode(api, {
    query: QUEUE_QUERY,
    id,
    subject: 'a merge queue',
  });
  return queueSchema.safeParse(data).data?.node;
}

async function enqueue(
  api: GithubApi,
  pull: GithubPullRequest,
): Promise<MergeAnswer> {
  const variables = { id: pull.node_id, head: pull.head.sha };
  const { errors } = await sendGraphql(api, ENQUEUE_MUTATION, variables);
  return errors.length === 0
    ? queued(pull)
    : waiting(
        pull,
        `cannot join the merge queue yet: ${api.shown(errors[0].message)}`,
      );
}

/**
 * Follows a pull request that was added to the queue. Reads its events, because
 * GraphQL has no conditional requests.
 */
export async function followQueue(
  api: GithubApi,
  pull: GithubPullRequest,
  now: Date,
): Promise<MergeAnswer> {
  const events = await api.pages(
    { path: `/issues/${pull.number}/events` },
    issueEventsSchema,
    EVENT_PAGE_LIMIT,
  );
  const last = events
    .filter(({ event }) => QUEUE_EVENTS.includes(event))
    .at(-1);
  if (
    last?.event !== REMOVED ||
    events.some(({ event }) => event === 'merged') ||
    now.getTime() - Date.parse(last.created_at) < REMOVAL_GRACE_MS
  ) {
    return queued(pull);
  }
  // The removal may be an old one, if the newest event is not listed yet.
  return (await readQueue(api, pull.node_id))?.isInMergeQueue
    ? queued(pull)
    : impossible(
        pull,
        `was removed from the merge queue. See ${pull.html_url} for the cause, and promote again.`,
      );
}

function queued(pull: GithubPullRequest): MergeAnswer {
  return {
    ...waiting(pull, `is in the merge queue of branch "${pull.base.ref}".`),
    queued: true,
    unattended: true,
  };
}
