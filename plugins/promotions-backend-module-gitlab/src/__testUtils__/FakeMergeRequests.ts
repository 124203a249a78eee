import type { MergeRequestSchema } from '@gitbeaker/core';
import { ForgeResponse, git, mergeIn } from '@promotions/testkit/forges';
import { z } from 'zod';
import { GitlabRequest } from '../responses';
import { created, listQuery, ok, pageOf, refuse, Routes } from './responses';
import type { FakeGitlab } from './FakeGitlab';

type Stored = Pick<
  MergeRequestSchema,
  | 'id'
  | 'iid'
  | 'web_url'
  | 'state'
  | 'title'
  | 'description'
  | 'source_branch'
  | 'target_branch'
  | 'source_project_id'
  | 'target_project_id'
  | 'sha'
  | 'squash'
  | 'created_at'
  | 'merge_commit_sha'
  | 'squash_commit_sha'
> & { labels?: string[]; reviewers?: User[] };
type User = { id: number; username: string };

const texts = { title: z.string().max(255), description: z.string() };
const branches = { source_branch: z.string(), target_branch: z.string() };
const createSchema = z.strictObject({ ...texts, ...branches });
const updateSchema = z
  .strictObject({
    ...texts,
    state_event: z.literal('close'),
    add_labels: z.string(),
    reviewer_ids: z.array(z.number()),
  })
  .partial();
const trainSchema = z.strictObject({ sha: z.string(), squash: z.boolean() });
const mergeSchema = trainSchema.extend({
  squash_commit_message: z.string().optional(),
});
const filterSchema = listQuery
  .extend({ ...branches, state: z.enum(['opened', 'all']) })
  .partial({ source_branch: true });

/** The merge requests of the simulated GitLab. Merges use real git. */
export class FakeMergeRequests {
  readonly all: Stored[] = [];
  readonly notes: Array<{ iid: number; body: string }> = [];
  /** The quick actions that GitLab would have run. */
  readonly quickActions: string[] = [];
  readonly project = {
    merge_method: 'merge',
    squash_option: 'default_off',
    only_allow_merge_if_pipeline_succeeds: false,
    merge_trains_enabled: false,
  };
  readonly members: User[] = ['adam', 'ada', 'grace'].map((username, id) => ({
    id,
    username,
  }));
  /** The merge requests on the merge train. */
  readonly train = new Set<number>();
  approvalsLeft = 0;
  mayMerge = true;
  /** Why a push rule or a hook rejects merges. */
  rejection?: string;
  /**
   * Overrides fields of single merge request responses, for states that are not
   * simulated.
   */
  overrides: Partial<GitlabRequest> = {};

  constructor(private readonly gitlab: FakeGitlab) {}

  readonly routes: Routes = {
    'GET /': () => ok(this.project),
    'GET /merge_requests': params => {
      const query = filterSchema.parse(params);
      const found = this.all.filter(
        each =>
          ['all', each.state].includes(query.state) &&
          [undefined, each.source_branch].includes(query.source_branch) &&
          each.target_branch === query.target_branch,
      );
      return ok(pageOf(found, query));
    },
    'POST /merge_requests': params => this.#create(createSchema.parse(params)),
    'GET /merge_requests/:id': async (_, id) =>
      ok(await this.#details(this.all[+id - 1])),
    'PUT /merge_requests/:id': async (params, id) => {
      const { title, description, state_event, add_labels, reviewer_ids } =
        updateSchema.parse(params);
      const request = Object.assign(this.all[+id - 1], {
        ...(title && { title }),
        ...(description && { description: this.#interpret(description) }),
      });
      if (add_labels) {
        request.labels = [
          ...new Set([...(request.labels ?? []), ...add_labels.split(',')]),
        ];
      }
      if (reviewer_ids) {
        request.reviewers = reviewer_ids.map(member => this.members[member]);
      }
      if (state_event && request.state === 'opened') {
        request.state = 'closed';
      }
      return ok(await this.#details(request));
    },
    'PUT /merge_requests/:id/merge': (params, id) =>
      this.#accept(this.all[+id - 1], mergeSchema.parse(params)),
    'PUT /merge_requests/:id/rebase': async (_, id) => {
      await this.rebase(this.all[+id - 1]);
      return { status: 202, body: { rebase_in_progress: true } };
    },
    'GET /merge_trains/merge_requests/:id': (_, id) =>
      this.train.has(+id)
        ? ok({ status: 'fresh' })
        : refuse(404, '404 Merge Train Merge Request Not Found'),
    'POST /merge_trains/merge_requests/:id': (params, id) => {
      const { sha, squash } = trainSchema.parse(params);
      const request = this.all[+id - 1];
      if (sha !== request.sha) {
        return refuse(409, 'SHA does not match HEAD of source branch');
      }
      request.squash ||= squash;
      this.train.add(+id);
      return created([{ status: 'idle' }]);
    },
    'GET /users': params => {
      const query = listQuery.extend({ search: z.string() }).parse(params);
      return ok(
        this.members.filter(user => user.username.includes(query.search)),
      );
    },
    'GET /merge_requests/:id/approvals': () =>
      ok({ approvals_left: this.approvalsLeft }),
    'GET /merge_requests/:id/notes': (params, id) => {
      const notes = this.notes.filter(({ iid }) => iid === +id);
      return ok(pageOf(notes, listQuery.parse(params)));
    },
    'POST /merge_requests/:id/notes': (params, id) => {
      const { body } = z.strictObject({ body: z.string() }).parse(params);
      this.notes.push({ iid: +id, body: this.#interpret(body) });
      return created(this.notes.at(-1));
    },
  };

  async rebase(request: Stored): Promise<void> {
    const { bare } = this.gitlab;
    const {
      sha: head,
      target_branch: base,
      source_branch: source,
      title,
    } = request;
    // A temporary branch receives the commits, because the target must not.
    await git(bare, 'branch', '--force', 'rebasing', base);
    const rebasing = {
      method: 'rebase' as const,
      base: 'rebasing',
      head,
      title,
    };
    request.sha = (await mergeIn(bare, rebasing, true))!;
    await git(bare, 'branch', '--move', '--force', 'rebasing', source);
  }

  async merge(request: Stored, squashMessage = request.title): Promise<void> {
    const { bare } = this.gitlab;
    const { sha, target_branch: base, title } = request;
    request.state = 'locked';
    if (this.#squashes(request)) {
      const parent = await git(bare, 'merge-base', base, sha);
      request.squash_commit_sha = await git(
        bare,
        'commit-tree',
        `${sha}^{tree}`,
        '-p',
        parent,
        '-m',
        squashMessage,
      );
    }
    const head = request.squash_commit_sha ?? sha;
    if (this.project.merge_method === 'ff') {
      const isBehind = (await git(bare, 'rev-list', `${head}..${base}`)) !== '';
      // A train or an automatic rebase does not change the request's `sha`.
      await (isBehind
        ? mergeIn(bare, { method: 'rebase', base, head, title }, true)
        : git(bare, 'push', '.', `${head}:refs/heads/${base}`));
    } else {
      const message = `Merge branch '${request.source_branch}' into '${base}'\n\n${title}\n\nSee merge request acme/shop/deploy!${request.iid}`;
      const merging = { method: 'merge' as const, base, head, title: message };
      request.merge_commit_sha = (await mergeIn(bare, merging, true))!;
    }
    request.state = 'merged';
  }

  async #create(params: z.infer<typeof createSchema>): Promise<ForgeResponse> {
    const sha = (await this.gitlab.head(params.source_branch))!;
    const other = this.all.find(
      each =>
        each.state === 'opened' &&
        each.source_branch === params.source_branch &&
        each.target_branch === params.target_branch,
    );
    if (other) {
      return refuse(409, [
        `Another open merge request already exists for this source branch: !${other.iid}`,
      ]);
    }
    const iid = this.all.length + 1;
    const request: Stored = {
      ...params,
      description: this.#interpret(params.description),
      id: 1000 + iid,
      iid,
      web_url: `${this.gitlab.url}/-/merge_requests/${iid}`,
      state: 'opened',
      source_project_id: 7,
      target_project_id: 7,
      sha,
      squash: false,
      created_at: '2000-01-01T00:00:00Z',
      merge_commit_sha: null,
      squash_commit_sha: null,
    };
    this.all.push(request);
    return created({
      ...request,
      detailed_merge_status: 'preparing',
      prepared_at: null,
    });
  }

  async #accept(
    request: Stored,
    {
      sha,
      squash,
      squash_commit_message: message,
    }: z.infer<typeof mergeSchema>,
  ): Promise<ForgeResponse> {
    if (!this.mayMerge) {
      return refuse(401, '401 Unauthorized');
    }
    if (sha !== request.sha) {
      return refuse(
        409,
        `SHA does not match HEAD of source branch: ${request.sha}`,
      );
    }
    request.squash ||= squash;
    if ((await this.#details(request)).detailed_merge_status !== 'mergeable') {
      return refuse(405, '405 Method Not Allowed');
    }
    this.overrides.merge_error =
      this.#squashes(request) && !request.squash
        ? 'This project requires squashing commits'
        : this.rejection;
    if (this.overrides.merge_error) {
      return refuse(422, 'Branch cannot be merged');
    }
    await this.merge(request, message);
    return ok(await this.#details(request));
  }

  async #details({ ...request }: Stored) {
    const { bare, ci } = this.gitlab;
    const { sha: head, target_branch: base, title } = request;
    const open = request.state === 'opened';
    const behind =
      open && (await git(bare, 'rev-list', `${head}..${base}`)) !== '';
    const conflict =
      behind &&
      !(await mergeIn(bare, { method: 'merge', base, head, title }, false));
    const pipeline = ci.pipelineOf(head);
    const required = this.project.only_allow_merge_if_pipeline_succeeds;
    // In the order in which GitLab checks them.
    const statuses = {
      not_open: !open,
      draft_status: title.startsWith('Draft:'),
      not_approved: this.approvalsLeft > 0,
      conflict,
      need_rebase: behind && this.project.merge_method !== 'merge',
      ci_still_running:
        required &&
        ['pending', 'running', 'manual'].includes(pipeline?.status ?? ''),
      ci_must_pass: required && pipeline?.status !== 'success',
      mergeable: true,
    };
    return {
      ...request,
      detailed_merge_status: Object.entries(statuses).find(([, is]) => is)![0],
      draft: statuses.draft_status,
      merge_user: request.state === 'merged' ? this.members[1] : null,
      has_conflicts: conflict,
      squash_on_merge: this.#squashes(request),
      prepared_at: '2026-01-02T03:04:05.000Z',
      head_pipeline: pipeline,
      user: { can_merge: this.mayMerge },
      ...this.overrides,
    };
  }

  #squashes({ squash }: Stored): boolean {
    const { squash_option: option } = this.project;
    return option === 'always' || (option !== 'never' && squash);
  }

  #interpret(text: string): string {
    return text
      .replaceAll('\r', '')
      .replace(/^\/\w+( .*)?\s*$/gm, command => {
        this.quickActions.push(command);
        return '';
      })
      .trimEnd();
  }
}
