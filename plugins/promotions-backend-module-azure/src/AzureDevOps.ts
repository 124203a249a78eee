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
import { withBranchHead } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { AzureApi } from './AzureApi';
import { merge } from './merge';
import {
  expectedPull,
  listPulls,
  pullPath,
  readPull,
  toDescription,
  toPullRequest,
} from './pulls';
import { resolveRef } from './refs';
import { readStatuses } from './statuses';
import { webhooks } from './webhooks';

const threadSchema = z.object({
  comments: z.array(z.object({ content: z.string().optional() })).default([]),
});

const labelSchema = z.object({ name: z.string() });

/** Provider for Azure DevOps Services and Server. */
export class AzureDevOps implements PullRequestProvider, ForgeProvider {
  readonly name = 'azure';
  readonly maxBodyLength = 4_000;
  readonly webhooks = webhooks;

  constructor(private readonly integrations: ScmIntegrationRegistry['azure']) {}

  handles(repositoryUrl: string): boolean {
    return this.integrations.byUrl(repositoryUrl) !== undefined;
  }

  async find(
    call: ForgeCall,
    branches: Pick<NewPullRequest, 'sourceBranch' | 'targetBranch'>,
  ): Promise<PullRequest[]> {
    const { sourceBranch: source, targetBranch: target } = branches;
    return listPulls(new AzureApi(call), { status: 'all', source, target });
  }

  async findOpen(call: ForgeCall, target: string): Promise<PullRequest[]> {
    return listPulls(new AzureApi(call), { status: 'active', target });
  }

  async open(call: ForgeCall, request: NewPullRequest): Promise<PullRequest> {
    const api = new AzureApi(call);
    const body = {
      sourceRefName: `refs/heads/${request.sourceBranch}`,
      targetRefName: `refs/heads/${request.targetBranch}`,
      title: request.title,
      description: toDescription(request.body),
    };
    const opened = await api.ask(
      { method: 'POST', path: `${api.repository}/pullrequests`, body },
      expectedPull,
    );
    return toPullRequest(api, opened);
  }

  async get(call: ForgeCall, number: number): Promise<PullRequest> {
    const api = new AzureApi(call);
    const details = await readPull(api, number);
    const pull = toPullRequest(api, details);
    return withBranchHead(pull, Boolean(details.forkSource), branch =>
      resolveRef(api, `heads/${branch}`),
    );
  }

  async edit(
    call: ForgeCall,
    { number, title, body }: Pick<PullRequest, 'number' | 'title' | 'body'>,
  ): Promise<PullRequest> {
    const description = toDescription(body);
    return update(new AzureApi(call), number, { title, description });
  }

  async setDraft(
    call: ForgeCall,
    { number, draft }: { number: number; draft: boolean },
  ): Promise<PullRequest> {
    return update(new AzureApi(call), number, { isDraft: draft });
  }

  async merge(call: ForgeCall, request: MergeRequest): Promise<MergeAnswer> {
    return merge(new AzureApi(call), request);
  }

  async close(
    call: ForgeCall,
    { number, comment }: CloseRequest,
  ): Promise<PullRequest> {
    const api = new AzureApi(call);
    const pull = toPullRequest(api, await readPull(api, number));
    if (pull.state !== 'open') {
      return pull;
    }
    const path = `${pullPath(api, number)}/threads`;
    const threads = await api.items({ path }, threadSchema);
    if (!threads.some(({ comments }) => comments[0]?.content === comment)) {
      const comments = [{ content: comment, commentType: 'text' }];
      await api.ask(
        { method: 'POST', path, body: { comments, status: 'active' } },
        { status: 200, schema: threadSchema },
      );
    }
    return update(api, number, { status: 'abandoned' });
  }

  async addLabels(
    call: ForgeCall,
    { number, labels }: { number: number; labels: string[] },
  ): Promise<void> {
    const api = new AzureApi(call);
    const path = `${pullPath(api, number)}/labels`;
    const existing = await api.items({ path }, labelSchema);
    for (const name of labels) {
      if (!existing.some(label => label.name === name)) {
        await api.ask(
          { method: 'POST', path, body: { name } },
          { status: 200, schema: labelSchema },
        );
      }
    }
  }

  async statuses(call: ForgeCall, ref: string): Promise<CommitStatuses> {
    return readStatuses(new AzureApi(call), ref);
  }
}

async function update(
  api: AzureApi,
  number: number,
  body: Record<string, string | boolean>,
): Promise<PullRequest> {
  const updated = await api.ask(
    { method: 'PATCH', path: pullPath(api, number), body },
    expectedPull,
  );
  return toPullRequest(api, updated);
}
