import {
  CloseRequest,
  ForgeCall,
  MergeAnswer,
  MergeRequest,
  NewPullRequest,
  PullRequest,
  PullRequestProvider,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  commentOnce,
  withUnknownBranch,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { requestSchema, toPullRequest, userSchema } from './responses';
import { findCommit, withMergedCommit } from './commits';
import { Gitlab } from './Gitlab';
import { merge, readRequest } from './merge';
import { withoutQuickActions } from './quickActions';

/** Pagination limit for listing merge requests. */
const PAGE_LIMIT = { pages: 10, perPage: 50 };

/** Pull request provider for GitLab merge requests. */
export class GitlabMergeRequests implements PullRequestProvider {
  readonly name = 'gitlab';

  constructor(private readonly gitlab: Gitlab) {}

  handles(repositoryUrl: string): boolean {
    return this.gitlab.handles(repositoryUrl);
  }

  async find(
    call: ForgeCall,
    branches: Pick<NewPullRequest, 'sourceBranch' | 'targetBranch'>,
  ): Promise<PullRequest[]> {
    return this.#list(call, {
      state: 'all',
      source_branch: branches.sourceBranch,
      target_branch: branches.targetBranch,
    });
  }

  async findOpen(call: ForgeCall, branch: string): Promise<PullRequest[]> {
    return this.#list(call, { state: 'opened', target_branch: branch });
  }

  async open(call: ForgeCall, request: NewPullRequest): Promise<PullRequest> {
    const { sourceBranch, targetBranch, title, body } = request;
    const api = this.gitlab.api(call);
    // Some GitLab versions skip this check and create an unmergeable merge
    // request.
    for (const branch of [sourceBranch, targetBranch]) {
      if (!(await findCommit(api, branch))) {
        throw withUnknownBranch(
          new TerminalError(
            `${call.repository.url} has no branch "${branch}". Push it first, or check its name.`,
          ),
        );
      }
    }
    const opened = await api.ask(
      {
        method: 'POST',
        path: '/merge_requests',
        body: {
          source_branch: sourceBranch,
          target_branch: targetBranch,
          title,
          description: withoutQuickActions(body),
        },
      },
      { status: 201, schema: requestSchema },
    );
    return toPullRequest(opened);
  }

  async get(call: ForgeCall, number: number): Promise<PullRequest> {
    const found = await readRequest(this.gitlab.api(call), number);
    // The steps would mistake the missing head for an unexpected push.
    if (found.state === 'opened' && !found.sha) {
      throw new Error(
        `Merge request !${number} has no head commit yet. Check that branch "${found.source_branch}" exists.`,
      );
    }
    return toPullRequest(found);
  }

  async merge(call: ForgeCall, request: MergeRequest): Promise<MergeAnswer> {
    return merge(this.gitlab.api(call), request);
  }

  async updateBranch(
    call: ForgeCall,
    { number, head }: Pick<MergeRequest, 'number' | 'head'>,
  ): Promise<void> {
    const api = this.gitlab.api(call);
    // The endpoint does not take the expected head.
    if ((await readRequest(api, number)).sha !== head) {
      return;
    }
    const response = await api.send({
      method: 'PUT',
      path: `/merge_requests/${number}/rebase`,
    });
    // 409 means that a rebase is already in progress.
    if (![202, 409].includes(response.status)) {
      throw api.refusal(response);
    }
  }

  async addLabels(
    call: ForgeCall,
    { number, labels }: { number: number; labels: string[] },
  ): Promise<void> {
    await this.#change(call, number, { add_labels: labels.join(',') });
  }

  async requestReviews(
    call: ForgeCall,
    { number, reviewers }: { number: number; reviewers: string[] },
  ): Promise<void> {
    const api = this.gitlab.api(call);
    const existing = (await readRequest(api, number)).reviewers ?? [];
    const ids = new Set(existing.map(({ id }) => id));
    const unknown: string[] = [];
    for (const name of reviewers) {
      const users = await api.ask(
        { path: '/users', query: { search: name, per_page: '100' } },
        { status: 200, schema: userSchema.array() },
      );
      const user = users.find(
        ({ username }) => username.toLowerCase() === name.toLowerCase(),
      );
      if (user) {
        ids.add(user.id);
      } else {
        unknown.push(name);
      }
    }
    if (ids.size > existing.length) {
      await this.#change(call, number, { reviewer_ids: [...ids] });
    }
    if (unknown.length > 0) {
      throw new TerminalError(
        `The project has no member ${unknown.join(
          ', ',
        )}. On GitLab, reviewers must be users.`,
      );
    }
  }

  async close(
    call: ForgeCall,
    { number, comment }: CloseRequest,
  ): Promise<PullRequest> {
    const api = this.gitlab.api(call);
    const request = await readRequest(api, number);
    if (request.state === 'locked') {
      throw new Error(
        `Merge request !${number} is being merged. Try again later.`,
      );
    }
    if (request.state !== 'opened') {
      return toPullRequest(request);
    }
    const path = `/merge_requests/${number}/notes`;
    const query = { sort: 'desc', per_page: '100' };
    await commentOnce(api, { path, query }, withoutQuickActions(comment));
    return this.#change(call, number, { state_event: 'close' });
  }

  async edit(
    call: ForgeCall,
    { number, title, body }: Pick<PullRequest, 'number' | 'title' | 'body'>,
  ): Promise<PullRequest> {
    const description = withoutQuickActions(body);
    return this.#change(call, number, { title, description });
  }

  async setDraft(
    call: ForgeCall,
    { number, draft }: { number: number; draft: boolean },
  ): Promise<PullRequest> {
    const { title } = await readRequest(this.gitlab.api(call), number);
    return this.#change(call, number, {
      title: (draft ? 'Draft: ' : '') + title.replace(/^Draft: /, ''),
    });
  }

  async #list(
    call: ForgeCall,
    filter: Record<string, string>,
  ): Promise<PullRequest[]> {
    const api = this.gitlab.api(call);
    const query = { ...filter, order_by: 'created_at', sort: 'desc' };
    const found = await api.pages(
      { path: '/merge_requests', query },
      requestSchema.array(),
      PAGE_LIMIT,
    );
    // Exclude forks, whose branches can have any name.
    const [newest, ...older] = found.filter(
      each => each.source_project_id === each.target_project_id,
    );
    // Only the newest merge request needs its merged commit, because the steps never
    // resume an older one.
    return newest
      ? [await withMergedCommit(api, newest), ...older].map(toPullRequest)
      : [];
  }

  async #change(
    call: ForgeCall,
    number: number,
    body: Record<string, unknown>,
  ): Promise<PullRequest> {
    const api = this.gitlab.api(call);
    const changed = await api.ask(
      { method: 'PUT', path: `/merge_requests/${number}`, body },
      { status: 200, schema: requestSchema },
    );
    return toPullRequest(changed);
  }
}
