import { ScmIntegrationRegistry } from '@backstage/integration';
import {
  CloseRequest,
  CommitStatuses,
  ForgeCall,
  ForgeProvider,
  MergeAnswer,
  MergeRequest,
  NewPullRequest,
  PullRequest,
  PullRequestProvider,
} from '@promotions/backstage-plugin-promotions-node';
import {
  markersToLinks,
  withBranchHead,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { CloudApi } from './CloudApi';
import { resolveRef } from './commits';
import { merge } from './merge';
import {
  CloudPull,
  isFork,
  listPulls,
  pullSchema,
  readPull,
  toPullRequest,
} from './pulls';
import { readStatuses } from './statuses';
import { webhooks } from './webhooks';

const MAX_OPEN_PULLS = 500;
/** Each costs up to two requests, and the steps need only the newest. */
const MAX_PULLS_OF_BRANCH = 10;
const MAX_COMMENTS = 500;

const commentSchema = z.object({ content: z.object({ raw: z.string() }) });

/** Provider for Bitbucket Cloud. */
export class BitbucketCloud implements PullRequestProvider, ForgeProvider {
  readonly name = 'bitbucket-cloud';
  readonly webhooks = webhooks;

  constructor(
    private readonly integrations: Pick<
      ScmIntegrationRegistry['bitbucketCloud'],
      'byUrl'
    >,
  ) {}

  handles(repositoryUrl: string): boolean {
    return this.integrations.byUrl(repositoryUrl) !== undefined;
  }

  async find(
    call: ForgeCall,
    branches: Pick<NewPullRequest, 'sourceBranch' | 'targetBranch'>,
  ): Promise<PullRequest[]> {
    const { sourceBranch: source, targetBranch: target } = branches;
    const filter = { state: 'all', source, target } as const;
    return listPulls(this.#api(call), filter, MAX_PULLS_OF_BRANCH);
  }

  async findOpen(call: ForgeCall, target: string): Promise<PullRequest[]> {
    const filter = { state: 'open', target } as const;
    return listPulls(this.#api(call), filter, MAX_OPEN_PULLS);
  }

  async open(call: ForgeCall, request: NewPullRequest): Promise<PullRequest> {
    const api = this.#api(call);
    const { sourceBranch: source, targetBranch: target, title } = request;
    // If these branches already have an open pull request, Bitbucket overwrites it
    // instead of reporting an error, so check first.
    const filter = { state: 'open', source, target } as const;
    const [existing] = await listPulls(api, filter, MAX_PULLS_OF_BRANCH);
    if (existing) {
      throw new Error(
        `A pull request from branch "${source}" already exists: ${existing.url}`,
      );
    }
    const body = {
      title,
      description: markersToLinks(request.body),
      source: { branch: { name: source } },
      destination: { branch: { name: target } },
    };
    const opened = await api.ask(
      { method: 'POST', path: '/pullrequests', body },
      { status: 201, schema: pullSchema },
    );
    return toPullRequest(api, opened);
  }

  async get(call: ForgeCall, number: number): Promise<PullRequest> {
    const api = this.#api(call);
    const details = await readPull(api, number);
    const pull = await toPullRequest(api, details);
    return withBranchHead(pull, isFork(details), branch =>
      resolveRef(api, 'branches', branch),
    );
  }

  async edit(
    call: ForgeCall,
    { number, title, body }: Pick<PullRequest, 'number' | 'title' | 'body'>,
  ): Promise<PullRequest> {
    const description = markersToLinks(body);
    return update(this.#api(call), number, () => ({ title, description }));
  }

  async setDraft(
    call: ForgeCall,
    { number, draft }: { number: number; draft: boolean },
  ): Promise<PullRequest> {
    return update(this.#api(call), number, () => ({ draft }));
  }

  async merge(call: ForgeCall, request: MergeRequest): Promise<MergeAnswer> {
    return merge(this.#api(call), request);
  }

  async close(
    call: ForgeCall,
    { number, comment }: CloseRequest,
  ): Promise<PullRequest> {
    const api = this.#api(call);
    const details = await readPull(api, number);
    if (details.state !== 'OPEN') {
      return toPullRequest(api, details);
    }
    const path = `/pullrequests/${number}/comments`;
    const comments = await api.list({ path }, commentSchema, MAX_COMMENTS);
    if (!comments.some(({ content }) => content.raw === comment)) {
      await api.ask(
        { method: 'POST', path, body: { content: { raw: comment } } },
        { status: 201, schema: commentSchema },
      );
    }
    const declined = await api.ask(
      { method: 'POST', path: `/pullrequests/${number}/decline` },
      { status: 200, schema: pullSchema },
    );
    return toPullRequest(api, declined);
  }

  /** @param request - `reviewers` are UUIDs in braces, or account IDs */
  async requestReviews(
    call: ForgeCall,
    { number, reviewers }: { number: number; reviewers: string[] },
  ): Promise<void> {
    await update(this.#api(call), number, ({ reviewers: current = [] }) => ({
      reviewers: [
        ...current,
        ...reviewers
          .filter(id => !current.some(user => Object.values(user).includes(id)))
          .map(id => ({ [id.startsWith('{') ? 'uuid' : 'account_id']: id })),
      ],
    }));
  }

  async statuses(call: ForgeCall, ref: string): Promise<CommitStatuses> {
    return readStatuses(this.#api(call), ref);
  }

  #api(call: ForgeCall): CloudApi {
    const integration = this.integrations.byUrl(call.repository.url);
    return new CloudApi(call, integration?.config);
  }
}

/** Repeats the fields that an update requires, or would otherwise clear. */
async function update(
  api: CloudApi,
  number: number,
  change: (current: CloudPull) => Record<string, unknown>,
): Promise<PullRequest> {
  const current = await readPull(api, number);
  const { title, summary, reviewers, draft } = current;
  const updated = await api.ask(
    {
      method: 'PUT',
      path: `/pullrequests/${number}`,
      body: {
        title,
        description: summary.raw,
        reviewers,
        draft,
        ...change(current),
      },
    },
    { status: 200, schema: pullSchema },
  );
  return toPullRequest(api, updated);
}
