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
  bitbucketServerBaseUrl,
  markersToLinks,
  withBranchHead,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { newestCommit } from './commits';
import { merge, rebase } from './merge';
import {
  isFork,
  listPulls,
  pullPath,
  pullSchema,
  readPull,
  toPullRequest,
} from './pulls';
import { ServerApi } from './ServerApi';
import { readStatuses } from './statuses';
import { createWebhooks } from './webhooks';

/** Provider for Bitbucket Data Center, formerly Bitbucket Server. */
export class BitbucketServer implements PullRequestProvider, ForgeProvider {
  readonly name = 'bitbucket-server';
  readonly maxBodyLength = 30_000;
  readonly webhooks: ReturnType<typeof createWebhooks>;

  constructor(
    private readonly integrations: ScmIntegrationRegistry['bitbucketServer'],
  ) {
    this.webhooks = createWebhooks(
      integrations.list().map(({ config }) => bitbucketServerBaseUrl(config)),
    );
  }

  handles(repositoryUrl: string): boolean {
    return this.integrations.byUrl(repositoryUrl) !== undefined;
  }

  async find(
    call: ForgeCall,
    branches: Pick<NewPullRequest, 'sourceBranch' | 'targetBranch'>,
  ): Promise<PullRequest[]> {
    const { sourceBranch: source, targetBranch: target } = branches;
    return listPulls(this.#api(call), { state: 'ALL', source, target });
  }

  async findOpen(call: ForgeCall, target: string): Promise<PullRequest[]> {
    return listPulls(this.#api(call), { state: 'OPEN', target });
  }

  async open(call: ForgeCall, request: NewPullRequest): Promise<PullRequest> {
    const api = this.#api(call);
    const body = {
      title: request.title,
      description: markersToLinks(request.body),
      fromRef: { id: `refs/heads/${request.sourceBranch}` },
      toRef: { id: `refs/heads/${request.targetBranch}` },
    };
    const opened = await api.ask(
      { method: 'POST', path: `${api.pathIn('api')}/pull-requests`, body },
      { status: 201, schema: pullSchema },
    );
    return toPullRequest(opened);
  }

  async get(call: ForgeCall, number: number): Promise<PullRequest> {
    const api = this.#api(call);
    const details = await readPull(api, number);
    const pull = toPullRequest(details);
    return withBranchHead(pull, isFork(details), branch =>
      newestCommit(api, { until: `refs/heads/${branch}` }),
    );
  }

  async edit(
    call: ForgeCall,
    { number, title, body }: Pick<PullRequest, 'number' | 'title' | 'body'>,
  ): Promise<PullRequest> {
    const description = markersToLinks(body);
    return update(this.#api(call), number, { title, description });
  }

  async setDraft(
    call: ForgeCall,
    { number, draft }: { number: number; draft: boolean },
  ): Promise<PullRequest> {
    return update(this.#api(call), number, { draft });
  }

  async merge(call: ForgeCall, request: MergeRequest): Promise<MergeAnswer> {
    return merge(this.#api(call), request);
  }

  async updateBranch(
    call: ForgeCall,
    request: Pick<MergeRequest, 'number' | 'head'>,
  ): Promise<void> {
    await rebase(this.#api(call), request);
  }

  async close(
    call: ForgeCall,
    { number, comment }: CloseRequest,
  ): Promise<PullRequest> {
    const api = this.#api(call);
    const details = await readPull(api, number);
    const { state, version } = details;
    if (state !== 'OPEN') {
      return toPullRequest(details);
    }
    const declined = await api.ask(
      {
        method: 'POST',
        path: `${pullPath(api, number)}/decline`,
        query: { version: `${version}` },
        body: { version, comment },
      },
      { status: 200, schema: pullSchema },
    );
    return toPullRequest(declined);
  }

  async requestReviews(
    call: ForgeCall,
    { number, reviewers }: { number: number; reviewers: string[] },
  ): Promise<void> {
    const api = this.#api(call);
    const { reviewers: current } = await readPull(api, number);
    for (const name of reviewers) {
      if (!current.some(({ user }) => user.name === name)) {
        await api.ask(
          {
            method: 'POST',
            path: `${pullPath(api, number)}/participants`,
            body: { user: { name }, role: 'REVIEWER' },
          },
          { status: 200, schema: z.unknown() },
        );
      }
    }
  }

  async statuses(call: ForgeCall, ref: string): Promise<CommitStatuses> {
    return readStatuses(this.#api(call), ref);
  }

  #api(call: ForgeCall): ServerApi {
    const integration = this.integrations.byUrl(call.repository.url);
    return new ServerApi(call, integration?.config);
  }
}

/** Repeats the fields that an update requires, or would otherwise clear. */
async function update(
  api: ServerApi,
  number: number,
  change: Record<string, string | boolean>,
): Promise<PullRequest> {
  const { version, reviewers, title, description, draft } = await readPull(
    api,
    number,
  );
  const updated = await api.ask(
    {
      method: 'PUT',
      path: pullPath(api, number),
      body: {
        version,
        reviewers: reviewers.map(({ user }) => ({ user })),
        title,
        description,
        draft,
        ...change,
      },
    },
    { status: 200, schema: pullSchema },
  );
  return toPullRequest(updated);
}
