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
} from '@promotions/backstage-plugin-promotions-node';
import { commentOnce } from '@promotions/backstage-plugin-promotions-node/internal';
import { Conflicts } from './Conflicts';
import { GiteaApi } from './GiteaApi';
import { merge, updateBranch } from './merge';
import { findPulls, listPulls, readPull, withFinalHead } from './pulls';
import { DRAFT_PREFIX, pullSchema, toPullRequest } from './responses';
import { allowedMethods, readSettings } from './rules';
import { addLabels, requestReviews } from './triage';

/** Pull request provider for the REST API of Gitea and Forgejo. */
export class GiteaPullRequests implements PullRequestProvider {
  readonly name = 'gitea';
  readonly #conflicts: Conflicts;

  constructor(
    private readonly options: {
      integrations: ScmIntegrationRegistry;
      now: () => Date;
    },
  ) {
    this.#conflicts = new Conflicts(options.now);
  }

  handles(repositoryUrl: string): boolean {
    return this.options.integrations.gitea.byUrl(repositoryUrl) !== undefined;
  }

  async find(
    call: ForgeCall,
    branches: Pick<NewPullRequest, 'sourceBranch' | 'targetBranch'>,
  ): Promise<PullRequest[]> {
    const { sourceBranch, targetBranch } = branches;
    const found = await findPulls(this.#api(call), sourceBranch, targetBranch);
    return found.map(toPullRequest);
  }

  async findOpen(call: ForgeCall, base: string): Promise<PullRequest[]> {
    const found = await listPulls(this.#api(call), { state: 'open', base });
    return found.map(toPullRequest);
  }

  async open(call: ForgeCall, request: NewPullRequest): Promise<PullRequest> {
    const { sourceBranch: head, targetBranch: base, title, body } = request;
    const opened = await this.#api(call).ask(
      { method: 'POST', path: '/pulls', body: { title, body, head, base } },
      { status: 201, schema: pullSchema },
    );
    return toPullRequest(opened);
  }

  async get(call: ForgeCall, number: number): Promise<PullRequest> {
    const api = this.#api(call);
    return toPullRequest(await withFinalHead(api, await readPull(api, number)));
  }

  async merge(call: ForgeCall, request: MergeRequest): Promise<MergeAnswer> {
    return merge(this.#api(call), request, this.#conflicts);
  }

  async close(
    call: ForgeCall,
    { number, comment }: CloseRequest,
  ): Promise<PullRequest> {
    const api = this.#api(call);
    const request = await this.get(call, number);
    if (request.state !== 'open') {
      return request;
    }
    await commentOnce(api, { path: `/issues/${number}/comments` }, comment);
    return this.#change(call, number, { state: 'closed' });
  }

  async edit(
    call: ForgeCall,
    { number, title, body }: Pick<PullRequest, 'number' | 'title' | 'body'>,
  ): Promise<PullRequest> {
    return this.#change(call, number, { title, body });
  }

  async setDraft(
    call: ForgeCall,
    { number, draft }: { number: number; draft: boolean },
  ): Promise<PullRequest> {
    const { title } = await readPull(this.#api(call), number);
    const prefix = draft ? DRAFT_PREFIX : '';
    return this.#change(call, number, {
      title: prefix + title.replace(new RegExp(`^${DRAFT_PREFIX}`), ''),
    });
  }

  async mergeMethods(call: ForgeCall): Promise<MergeMethod[]> {
    return allowedMethods(await readSettings(this.#api(call)));
  }

  async updateBranch(
    call: ForgeCall,
    request: Pick<MergeRequest, 'number' | 'head' | 'method'>,
  ): Promise<void> {
    await updateBranch(this.#api(call), request);
  }

  async addLabels(
    call: ForgeCall,
    { number, labels }: { number: number; labels: string[] },
  ): Promise<void> {
    await addLabels(this.#api(call), number, labels);
  }

  async requestReviews(
    call: ForgeCall,
    { number, reviewers }: { number: number; reviewers: string[] },
  ): Promise<void> {
    await requestReviews(this.#api(call), number, reviewers);
  }

  async #change(
    call: ForgeCall,
    number: number,
    body: Record<string, string>,
  ): Promise<PullRequest> {
    const changed = await this.#api(call).ask(
      { method: 'PATCH', path: `/pulls/${number}`, body },
      { status: 201, schema: pullSchema },
    );
    return toPullRequest(changed);
  }

  #api(call: ForgeCall): GiteaApi {
    return GiteaApi.of(call, this.options);
  }
}
