import { z } from 'zod';
import { withPull } from './pulls';
import { ok } from './responses';
import { Handler } from './routes';

const queryBody = z.strictObject({
  query: z.string().includes('associatedPullRequests'),
  variables: z.strictObject({
    owner: z.string(),
    repo: z.string(),
    head: z.string(),
  }),
});

const pullBody = z.strictObject({
  query: z
    .string()
    .regex(
      /isInMergeQueue|reviewDecision|(en|de)queuePullRequest|convertPullRequestToDraft|markPullRequestReadyForReview/,
    ),
  variables: z.strictObject({ id: z.string(), head: z.string().optional() }),
});

const updateRefsBody = z.strictObject({
  query: z.string().includes('updateRefs'),
  variables: z.strictObject({
    id: z.string(),
    ref: z.string(),
    before: z.string(),
    after: z.string(),
  }),
});

const runBody = z.strictObject({
  query: z.string().includes('on WorkflowRun'),
  variables: z.strictObject({ id: z.string() }),
});

const repositoryBody = z.strictObject({
  query: z.string().includes('databaseId'),
  variables: z.strictObject({ owner: z.string(), name: z.string() }),
});

/** The repositories that define workflows are named `<repository>.<ID>`. */
const readRunFile: Handler = ({ repository, params: { owner, repo, run } }) => {
  const source = repository.workflowRuns.find(
    ({ id }) => id === Number(run),
  )?.source;
  const file = source ? { repositoryName: `${owner}/${repo}.${source}` } : null;
  return ok({ data: { node: { file } } });
};

const readRepository: Handler = ({ params }) =>
  ok({ data: { repository: { databaseId: Number(params.id) } } });

const updateRefs: Handler = ({ repository, params: { ref, before, after } }) =>
  repository.git('update-ref', ref, after, before).then(
    () => ok({ data: { updateRefs: { clientMutationId: null } } }),
    () =>
      ok({
        data: { updateRefs: null },
        errors: [{ message: 'The ref has moved' }],
      }),
  );

const readQueue = withPull((pull, { repository }) => {
  const node = {
    isMergeQueueEnabled: repository.mergeQueue,
    isInMergeQueue: repository.isQueued(pull),
  };
  return ok({ data: { node } });
});

const enqueue = withPull(async (pull, { repository, params }) => {
  const isReady =
    ['clean', 'unstable'].includes(await repository.mergeability(pull)) &&
    params.head === (await repository.headOf(pull));
  if (!isReady) {
    const message = 'Pull request is not ready to be queued';
    return ok({
      data: { enqueuePullRequest: null },
      errors: [{ type: 'UNPROCESSABLE', message }],
    });
  }
  repository.setQueued(pull.number, true);
  return ok({
    data: { enqueuePullRequest: { mergeQueueEntry: { id: 'MQE' } } },
  });
});

const setDraft = (draft: boolean) =>
  withPull((pull, { repository }) => {
    if (!repository.hasDrafts) {
      const message =
        'bot does not have permission to convert the pull request to draft.';
      return ok({ errors: [{ type: 'FORBIDDEN', message }] });
    }
    pull.draft = draft;
    pull.autoMerge &&= !draft;
    return ok({ data: {} });
  });

const readProtection = withPull((_, { repository }) => {
  const node = {
    reviewDecision: repository.requiresReview ? 'REVIEW_REQUIRED' : null,
    baseRef: {
      // GitHub applies no rule to a user who may bypass it.
      refUpdateRule:
        repository.requiredChecks.protection.length > 0 && !repository.mayBypass
          ? {
              viewerCanPush: true,
              requiresConversationResolution: false,
              requiresSignatures: false,
            }
          : null,
    },
  };
  return ok({ data: { node } });
});

/** Keyed by a field that only that operation has. */
const PULL_OPERATIONS = {
  reviewDecision: readProtection,
  enqueuePullRequest: enqueue,
  dequeuePullRequest: withPull((pull, { repository }) => {
    repository.setQueued(pull.number, false);
    return ok({ data: {} });
  }),
  convertPullRequestToDraft: setDraft(true),
  markPullRequestReadyForReview: setDraft(false),
};

/** The one query of Backstage's scaffolder: a branch and its open pull requests. */
const findBranch: Handler = async ({ repository, params }) => {
  const edges = repository.openPulls(params.head).map(({ number }) => ({
    node: {
      id: repository.nodeId(number),
      number,
      url: repository.pullUrl(number),
    },
  }));
  const exists = await repository.head(params.head);
  const ref = exists ? { associatedPullRequests: { edges } } : null;
  return ok({ data: { repository: { ref } } });
};

/** Recognizes the operations that the plugins send, without parsing GraphQL. */
export function graphqlRoute(body: unknown): {
  handler: Handler;
  params: Record<string, string>;
} {
  const update = updateRefsBody.safeParse(body).data?.variables;
  if (update) {
    const [owner, repo] = update.id.replace('R_', '').split('/');
    return { handler: updateRefs, params: { owner, repo, ...update } };
  }
  const runId = runBody.safeParse(body).data?.variables.id;
  if (runId) {
    const [owner, repo, run] = runId.replace('WFR_', '').split('/');
    return { handler: readRunFile, params: { owner, repo, run } };
  }
  const source = repositoryBody.safeParse(body).data?.variables;
  if (source) {
    const [repo, id] = source.name.split('.');
    return {
      handler: readRepository,
      params: { owner: source.owner, repo, id },
    };
  }
  const queue = pullBody.safeParse(body).data;
  if (!queue) {
    return { handler: findBranch, params: queryBody.parse(body).variables };
  }
  const { id, head = '' } = queue.variables;
  const [owner, repo, number] = id.replace('PR_', '').split('/');
  return {
    handler:
      Object.entries(PULL_OPERATIONS).find(([name]) =>
        queue.query.includes(name),
      )?.[1] ?? readQueue,
    params: { owner, repo, pull_number: number, head },
  };
}
