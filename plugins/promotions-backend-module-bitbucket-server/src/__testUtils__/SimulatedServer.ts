import { ForgeResponse, mergeIn } from '@promotions/testkit/forges';
import {
  basicAuth,
  bitbucketDescription,
  RestForge,
  Route,
  RouteRequest,
  StoredPull,
  TOKEN,
} from '@promotions/testkit/rest-forge';

const IN_REPOSITORY = 'latest/projects/{projectKey}/repos/{repositorySlug}';
const REPOSITORY = `/api/${IN_REPOSITORY}`;
const PULL = `${REPOSITORY}/pull-requests/{pullRequestId}`;
const AUTHORIZATIONS = [`Bearer ${TOKEN}`, basicAuth('bot')];

const STATES = { open: 'OPEN', merged: 'MERGED', closed: 'DECLINED' };
const BUILD_STATES = {
  pending: 'INPROGRESS',
  passed: 'SUCCESSFUL',
  failed: 'FAILED',
};
const STRATEGIES = ['no-ff', 'ff-only', 'squash'];

const ok = (body: unknown): ForgeResponse => ({ status: 200, body });

/** Returns fewer items than requested, as an administrator can configure. */
function page(items: unknown[], query: URLSearchParams) {
  const start = Number(query.get('start'));
  const end = start + Math.min(Number(query.get('limit') ?? 25), 40);
  const isLastPage = end >= items.length;
  return ok({
    values: items.slice(start, end),
    isLastPage,
    ...(!isLastPage && { nextPageStart: end }),
  });
}

/**
 * A simulated Bitbucket Data Center under the path `/bitbucket`.
 * docs/contributing/assumptions.md lists the sources.
 */
export class SimulatedServer extends RestForge {
  /** Vetoes in addition to those of `requires`. */
  vetoes: Array<{ summaryMessage: string; detailedMessage: string }> = [];

  protected readonly clonePath = '/bitbucket/scm/acme/deploy.git';
  protected readonly apiPath = '/bitbucket/rest';
  protected readonly accepts = { git: AUTHORIZATIONS, api: AUTHORIZATIONS };
  protected readonly description = bitbucketDescription('server');
  protected readonly undocumented = [
    // The description has only the fields that all activities share.
    /activities: response\.values\[]\.commit is not declared/,
    // As in the payload of the webhook `pr:merged`.
    /: response(\.values\[])?\.properties is not declared/,
  ];

  protected readonly routes: Route[] = [
    {
      request: `GET ${REPOSITORY}/pull-requests`,
      respond: ({ query }) => this.#search(query),
    },
    {
      request: `POST ${REPOSITORY}/pull-requests`,
      respond: ({ body }) => this.#create(body),
    },
    {
      request: `GET ${PULL}`,
      respond: request =>
        ok({ ...this.#json(this.#pull(request)), properties: undefined }),
    },
    this.#write(
      `PUT ${PULL}`,
      (pull, { title, description, draft: isDraft, reviewers = [] }) => {
        const names = reviewers.map(({ user }: any) => user.name);
        Object.assign(pull, { title, description, isDraft, reviewers: names });
        return ok(this.#json(pull));
      },
    ),
    this.#write(`POST ${PULL}/decline`, (pull, { comment }) => {
      pull.state = 'closed';
      pull.comments.push(comment);
      return ok(this.#json(pull));
    }),
    this.#write(`POST ${PULL}/merge`, (pull, { strategyId }) =>
      this.#merge(pull, strategyId),
    ),
    this.#write(
      `POST /git/${IN_REPOSITORY}/pull-requests/{pullRequestId}/rebase`,
      pull => this.#rebase(pull),
    ),
    {
      request: `GET ${PULL}/merge`,
      respond: async request =>
        ok({
          conflicted: await this.conflicts(this.#pull(request)),
          vetoes: this.#vetoesOf(this.#pull(request)),
        }),
    },
    {
      request: `GET ${PULL}/activities`,
      respond: request => {
        const commit = { id: this.#pull(request).mergeCommit };
        const activities = [
          { action: 'MERGED', commit, user: { name: 'ada' } },
          { action: 'OPENED' },
        ];
        return page(activities, request.query);
      },
    },
    {
      request: `POST ${PULL}/participants`,
      respond: request => {
        const { name } = request.body.user;
        if (name !== 'ada') {
          return this.refuse(404, `User ${name} does not exist.`);
        }
        this.#pull(request).reviewers.push(name);
        return ok(request.body);
      },
    },
    {
      request: `GET ${REPOSITORY}/settings/pull-requests`,
      respond: () => {
        const strategies = STRATEGIES.map(id => ({
          id,
          enabled: this.strategies?.includes(id) ?? true,
        }));
        return ok({ mergeConfig: { strategies } });
      },
    },
    {
      request: `GET /required-builds/${IN_REPOSITORY}/conditions`,
      respond: ({ query }) =>
        page(this.requires.build ? [{ buildParentKeys: ['ci'] }] : [], query),
    },
    {
      request: `GET ${REPOSITORY}/commits`,
      respond: ({ query }) => this.#commits(query),
    },
    {
      request: 'GET /build-status/latest/commits/{commitId}',
      respond: ({ params, query }) => {
        const statuses = this.builds
          .filter(({ commit }) => commit === params.commitId)
          .map(({ name, state }) => ({
            key: `${name}/job`,
            parent: name,
            state: BUILD_STATES[state],
            url: `https://ci.test/${name}`,
          }));
        return page(statuses.reverse().slice(0, 100), query);
      },
    },
  ];

  async reset() {
    this.vetoes = [];
    await super.reset();
  }

  webhook(pull?: StoredPull) {
    const json = pull && this.#json(pull);
    const repository = { slug: 'deploy', project: { key: 'ACME' } };
    return json
      ? { key: 'pr:reviewer:approved', eventPayload: { pullRequest: json } }
      : { key: 'repo:refs_changed', eventPayload: { repository } };
  }

  protected refuse(status: number, message: string, exception?: string) {
    const exceptionName =
      exception && `com.atlassian.bitbucket.pull.${exception}Exception`;
    return { status, body: { errors: [{ message, exceptionName }] } };
  }

  #pull({ params }: RouteRequest): StoredPull {
    return this.pulls[Number(params.pullRequestId) - 1];
  }

  /** A route that requires the current version of the pull request. */
  #write(
    request: string,
    change: (
      pull: StoredPull,
      body: RouteRequest['body'],
    ) => ForgeResponse | Promise<ForgeResponse>,
  ): Route {
    return {
      request,
      respond: async received => {
        const pull = this.#pull(received);
        await this.followPushes();
        if (received.body.version !== pull.version) {
          const message = 'The pull request is out of date.';
          return this.refuse(409, message, 'PullRequestOutOfDate');
        }
        pull.version++;
        return change(pull, received.body);
      },
    };
  }

  #json(pull: StoredPull) {
    const ref = (branch: string, latestCommit: string, id: number) => ({
      id: `refs/heads/${branch}`,
      displayId: branch,
      latestCommit,
      repository: { id, slug: 'deploy', project: { key: 'ACME' } },
    });
    const href = `${this.origin}/bitbucket/projects/ACME/repos/deploy/pull-requests/${pull.number}`;
    return {
      id: pull.number,
      version: pull.version,
      state: STATES[pull.state],
      title: pull.title,
      description: pull.description || undefined,
      draft: pull.isDraft ?? false,
      fromRef: ref(pull.source, pull.head, pull.isFork ? 2 : 1),
      toRef: ref(pull.target, 'f'.repeat(40), 1),
      reviewers: pull.needsChanges
        ? [{ user: { name: 'ada' }, status: 'NEEDS_WORK' }]
        : pull.reviewers.map(name => ({ user: { name } })),
      properties: pull.mergeCommit && { mergeCommit: { id: pull.mergeCommit } },
      links: { self: [{ href }] },
    };
  }

  #search(query: URLSearchParams) {
    const side = query.get('direction') === 'OUTGOING' ? 'fromRef' : 'toRef';
    const found = this.pulls
      .map(pull => this.#json(pull))
      .filter(
        pull =>
          pull[side].id === query.get('at') &&
          ['ALL', pull.state].includes(query.get('state') ?? 'OPEN'),
      );
    return page(found.reverse(), query);
  }

  async #create({ title, description, fromRef, toRef }: RouteRequest['body']) {
    const source = fromRef.id.replace('refs/heads/', '');
    const target = toRef.id.replace('refs/heads/', '');
    if (description.length > 32_768) {
      return this.refuse(400, 'The description is too long.');
    }
    if (this.findOpen(source, target)) {
      return this.refuse(
        409,
        'Only one pull request may be open for a given source and target branch',
        'DuplicatePullRequest',
      );
    }
    const pull = await this.addPull({ title, description, source, target });
    return { status: 201, body: this.#json(pull) };
  }

  #vetoesOf(pull: StoredPull) {
    const { approval, build } = this.requires;
    const summaries = [
      approval && 'Requires approvals',
      build &&
        this.requiredBuild(pull) !== 'passed' &&
        'Not all required builds are successful yet',
    ].flatMap(each => each || []);
    return [
      ...summaries.map(summaryMessage => ({ summaryMessage })),
      ...this.vetoes,
    ];
  }

  async #merge(pull: StoredPull, strategy: string) {
    await this.beforeMerge?.();
    if (
      this.#vetoesOf(pull).length > 0 ||
      (strategy === 'ff-only' && (await this.isBehind(pull)))
    ) {
      const message = 'Merging the pull request has been vetoed.';
      return this.refuse(409, message, 'PullRequestMergeVetoed');
    }
    await this.merge(pull.number, strategy === 'squash' ? 'squash' : 'merge');
    return ok(this.#json(pull));
  }

  async #rebase({ source, target, head, title }: StoredPull) {
    const base = `rebased-${head}`;
    await this.git('branch', '--force', base, target);
    const options = { method: 'rebase', base, head, title } as const;
    if (!(await mergeIn(this.bare, options, true))) {
      return this.refuse(409, 'The rebase encountered conflicts.');
    }
    await this.git('branch', '--force', source, base);
    return ok({ refChange: { refId: `refs/heads/${source}` } });
  }

  async #commits(query: URLSearchParams) {
    const id = await this.resolve(query.get('until')!);
    if (!id) {
      return this.refuse(404, 'The commit does not exist.');
    }
    const since = query.get('since');
    const isNew = !since || (await this.git('rev-list', id, `^${since}`));
    return page(isNew ? [{ id }] : [], query);
  }
}
