import { ScmIntegrationRegistry } from '@backstage/integration';
import {
  CloseRequest,
  ForgeCall,
  MergeAnswer,
  MergeMethod,
  MergeRequest,
  NewPullRequest,
  PullRequest,
  PullRequestProvider,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  commentOnce,
  ResultCache,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { mergeMethods } from './branchRules';
import { listSchema, pullRequestSchema, toPullRequest } from './responses';
import { ignoreUnreadable } from './errors';
import { GithubApi } from './GithubApi';
import { sendGraphql } from './graphql';
import { merge } from './merge';
import { readQueue } from './mergeQueue';
import { branchRequiringSignatures, signSourceBranch } from './signatures';

/** Pagination limit for listing the open pull requests of a branch. */
const OPEN_PAGE_LIMIT = { pages: 10, perPage: 50 };

const AUTO_MERGE_NOTICE =
  'Promotions converted this pull request to a draft, which disables auto-merge. Enable it again when the pull request is ready for review.';

/** Pull request provider for the GitHub REST API. */
export class GithubPullRequests implements PullRequestProvider {
  readonly name = 'github';
  /** Many stages push to one branch, and each has a setup check. */
  readonly #signatureChecks = new ResultCache<string | undefined>({
    ttlMs: 60_000,
  });

  constructor(
    private readonly options: {
      integrations: ScmIntegrationRegistry;
      now: () => Date;
    },
  ) {}

  handles(repositoryUrl: string): boolean {
    return this.options.integrations.github.byUrl(repositoryUrl) !== undefined;
  }

  async find(
    call: ForgeCall,
    {
      sourceBranch,
      targetBranch,
    }: Pick<NewPullRequest, 'sourceBranch' | 'targetBranch'>,
  ): Promise<PullRequest[]> {
    const api = GithubApi.of(call, this.options);
    const found = await api.ask(
      {
        path: '/pulls',
        query: {
          state: 'all',
          head: `${api.owner}:${sourceBranch}`,
          base: targetBranch,
          sort: 'created',
          direction: 'desc',
        },
      },
      { status: 200, schema: listSchema },
    );
    return found.map(toPullRequest);
  }

  branchRequiringSignatures(call: ForgeCall, branch?: string) {
    const { url, credentials } = call.repository;
    return this.#signatureChecks.get(
      JSON.stringify([url, credentials, branch]),
      () => branchRequiringSignatures(GithubApi.of(call, this.options), branch),
    );
  }

  async open(call: ForgeCall, request: NewPullRequest): Promise<PullRequest> {
    const { sourceBranch, targetBranch, title, body } = request;
    const api = GithubApi.of(call, this.options);
    await signSourceBranch(api, request).catch(ignoreUnreadable);
    const opened = await api.ask(
      {
        method: 'POST',
        path: '/pulls',
        body: { title, body, head: sourceBranch, base: targetBranch },
      },
      { status: 201, schema: pullRequestSchema },
    );
    return toPullRequest(opened);
  }

  async get(call: ForgeCall, number: number): Promise<PullRequest> {
    const found = await readPull(GithubApi.of(call, this.options), number);
    const conflict = found.mergeable === null ? 'checking' : 'confirmed';
    const mayConflict = found.state === 'open' && !found.mergeable;
    return { ...toPullRequest(found), ...(mayConflict && { conflict }) };
  }

  async merge(call: ForgeCall, request: MergeRequest): Promise<MergeAnswer> {
    return merge(GithubApi.of(call, this.options), request, this.options.now());
  }

  async mergeMethods(call: ForgeCall, branch: string): Promise<MergeMethod[]> {
    return mergeMethods(GithubApi.of(call, this.options), branch);
  }

  async updateBranch(
    call: ForgeCall,
    { number, head }: Pick<MergeRequest, 'number' | 'head'>,
  ): Promise<void> {
    const api = GithubApi.of(call, this.options);
    const response = await api.send({
      method: 'PUT',
      path: `/pulls/${number}/update-branch`,
      body: { expected_head_sha: head },
    });
    const isObsolete =
      response.status === 422 &&
      /expected head sha|no new commits/i.test(api.told(response));
    if (response.status !== 202 && !isObsolete) {
      throw api.refusal(response);
    }
  }

  async addLabels(
    call: ForgeCall,
    { number, labels }: { number: number; labels: string[] },
  ): Promise<void> {
    await GithubApi.of(call, this.options).ask(
      { method: 'POST', path: `/issues/${number}/labels`, body: { labels } },
      { status: 200, schema: z.unknown() },
    );
  }

  async requestReviews(
    call: ForgeCall,
    { number, reviewers }: { number: number; reviewers: string[] },
  ): Promise<void> {
    const api = GithubApi.of(call, this.options);
    const teams = reviewers.filter(name => name.includes('/'));
    // GitHub takes only the slug, which another organization may use as well.
    const prefix = `${api.owner.toLowerCase()}/`;
    const foreign = teams.find(name => !name.toLowerCase().startsWith(prefix));
    if (foreign) {
      throw new TerminalError(`${foreign} is not a team of ${api.owner}.`);
    }
    await api.ask(
      {
        method: 'POST',
        path: `/pulls/${number}/requested_reviewers`,
        body: {
          reviewers: reviewers.filter(name => !teams.includes(name)),
          team_reviewers: teams.map(name => name.slice(prefix.length)),
        },
      },
      { status: 201, schema: z.unknown() },
    );
  }

  async close(
    call: ForgeCall,
    { number, comment }: CloseRequest,
  ): Promise<PullRequest> {
    const api = GithubApi.of(call, this.options);
    const request = await this.get(call, number);
    if (request.state !== 'open') {
      return request;
    }
    await addComment(api, number, comment);
    return this.#change(api, number, { state: 'closed' });
  }

  async edit(
    call: ForgeCall,
    { number, title, body }: Pick<PullRequest, 'number' | 'title' | 'body'>,
  ): Promise<PullRequest> {
    const api = GithubApi.of(call, this.options);
    return this.#change(api, number, { title, body });
  }

  async setDraft(
    call: ForgeCall,
    { number, draft }: { number: number; draft: boolean },
  ): Promise<PullRequest> {
    const api = GithubApi.of(call, this.options);
    const pull = await readPull(api, number);
    const request = toPullRequest(pull);
    if (draft !== Boolean(request.draft)) {
      const mutate = async (name: string, key = 'pullRequestId') => {
        const query = `mutation ($id: ID!) {
          ${name}(input: { ${key}: $id }) { clientMutationId }
        }`;
        const [error] = (await sendGraphql(api, query, { id: request.id }))
          .errors;
        // Some plans have no drafts, and some tokens may not set them.
        if (
          error &&
          !['FORBIDDEN', 'UNPROCESSABLE'].includes(error.type ?? '')
        ) {
          throw new Error(api.shown(error.message));
        }
        return error ? [api.shown(error.message)] : [];
      };
      // The merge queue also merges a draft. The REST API can change neither.
      const isQueued =
        draft && (await readQueue(api, request.id))?.isInMergeQueue;
      const refusals = [
        ...(isQueued ? await mutate('dequeuePullRequest', 'id') : []),
        ...(await mutate(
          draft ? 'convertPullRequestToDraft' : 'markPullRequestReadyForReview',
        )),
      ];
      if (refusals.length > 0) {
        throw new TerminalError(refusals.join(' '));
      }
      // Converting to a draft disables auto-merge, so notify the user. It is not
      // enabled again later, because GitHub would then merge with our credentials.
      if (draft && pull.auto_merge) {
        await addComment(api, number, AUTO_MERGE_NOTICE);
      }
    }
    return { ...request, draft: draft || undefined };
  }

  async findOpen(
    call: ForgeCall,
    targetBranch: string,
  ): Promise<PullRequest[]> {
    const api = GithubApi.of(call, this.options);
    const query = {
      state: 'open',
      base: targetBranch,
      sort: 'created',
      direction: 'desc',
    };
    const found = await api.pages(
      { path: '/pulls', query },
      listSchema,
      OPEN_PAGE_LIMIT,
    );
    return found.map(toPullRequest);
  }

  async #change(
    api: GithubApi,
    number: number,
    body: Record<string, string>,
  ): Promise<PullRequest> {
    const changed = await api.ask(
      { method: 'PATCH', path: `/pulls/${number}`, body },
      { status: 200, schema: pullRequestSchema },
    );
    return toPullRequest(changed);
  }
}

function readPull(api: GithubApi, number: number) {
  return api.ask(
    { path: `/pulls/${number}` },
    { status: 200, schema: pullRequestSchema },
  );
}

function addComment(api: GithubApi, number: number, text: string) {
  const path = `/issues/${number}/comments`;
  return commentOnce(api, { path, query: { per_page: '100' } }, text);
}
