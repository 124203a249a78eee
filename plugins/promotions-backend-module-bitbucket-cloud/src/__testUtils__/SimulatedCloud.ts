import { BitbucketCloudIntegration } from '@backstage/integration';
import { ForgeResponse } from '@promotions/testkit/forges';
import {
  basicAuth,
  bitbucketDescription,
  RestForge,
  Route,
  RouteRequest,
  StoredPull,
  TOKEN,
} from '@promotions/testkit/rest-forge';
import { BitbucketCloud } from '../BitbucketCloud';

export const GIT_USER = 'x-bitbucket-api-token-auth';
export const ADA = { uuid: '{0c1f-ada}', account_id: '557058:ada' };
const EMAIL = 'bot@example.com';

const REPOSITORY = '/repositories/{workspace}/{repo_slug}';
const PULL = `${REPOSITORY}/pullrequests/{pull_request_id}`;

const STATES = { open: 'OPEN', merged: 'MERGED', closed: 'DECLINED' };
const BUILD_STATES = {
  pending: 'INPROGRESS',
  passed: 'SUCCESSFUL',
  failed: 'FAILED',
};
const STRATEGIES = ['merge_commit', 'squash', 'fast_forward'];

const ok = (body: unknown): ForgeResponse => ({ status: 200, body });

/**
 * A simulated Bitbucket Cloud. docs/contributing/assumptions.md lists the
 * sources.
 */
export class SimulatedCloud extends RestForge {
  /** Whether failed merge checks block a merge, as in the Premium plan. */
  enforces = true;
  /** Makes a merge respond with 202 instead of merging. */
  defers?: 'task' | 'queue';
  isQueued = false;
  /** Checks in addition to those of `requires`. */
  checks: object[] = [];

  protected readonly clonePath = '/acme/deploy.git';
  protected readonly apiPath = '/2.0';
  protected readonly accepts = {
    git: [basicAuth(GIT_USER)],
    api: [basicAuth(EMAIL)],
  };
  protected readonly description = bitbucketDescription('cloud');
  protected readonly undocumented = [
    // Described only in the introduction of the reference, for all operations.
    /: query\.(pagelen|page|q|sort|fields) is not declared/,
    // Described only in the text of the operation.
    /: request\.description is not declared/,
    /\.reviewers\[]\.account_id is not declared/,
    // Newer than the types.
    /mergeability\/checks: the operation is not declared/,
    /merge: status 400 is not declared/,
    // The types lack `null`.
    /\.merge_commit cannot be null/,
  ];

  protected readonly routes: Route[] = [
    {
      request: `GET ${REPOSITORY}/pullrequests`,
      respond: ({ query }) => this.#search(query),
    },
    {
      request: `POST ${REPOSITORY}/pullrequests`,
      respond: ({ body }) => this.#create(body),
    },
    {
      request: `GET ${PULL}`,
      respond: request =>
        ok(this.#json(this.#pull(request), request.query.get('fields'))),
    },
    {
      request: `PUT ${PULL}`,
      respond: request => this.#update(this.#pull(request), request.body),
    },
    {
      request: `GET ${PULL}/mergeability/checks`,
      respond: async request =>
        ok({ values: await this.#checksOf(this.#pull(request)) }),
    },
    {
      request: `POST ${PULL}/merge`,
      respond: request => this.#merge(this.#pull(request), request.body),
    },
    {
      request: `POST ${PULL}/decline`,
      respond: request =>
        ok(this.#json(Object.assign(this.#pull(request), { state: 'closed' }))),
    },
    {
      request: `GET ${PULL}/comments`,
      respond: request =>
        this.#page(
          this.#pull(request).comments.map(raw => ({ content: { raw } })),
          request.query,
        ),
    },
    {
      request: `POST ${PULL}/comments`,
      respond: request => {
        this.#pull(request).comments.push(request.body.content.raw);
        return { status: 201, body: request.body };
      },
    },
    {
      request: `GET ${REPOSITORY}/commit/{commit}`,
      respond: ({ params }) => this.#commit(params.commit, hash => ({ hash })),
    },
    {
      request: `GET ${REPOSITORY}/commit/{commit}/statuses`,
      respond: ({ params, query }) =>
        this.#page(
          this.buildsOf(params.commit).map(({ name, state }) => ({
            key: name,
            name: `Pipeline #7 for ${name}`,
            state: BUILD_STATES[state],
            url: `https://ci.test/${name}`,
          })),
          query,
        ),
    },
    ...Object.entries({ branches: 'heads', tags: 'tags' }).map(
      ([kind, folder]): Route => ({
        request: `GET ${REPOSITORY}/refs/${kind}/{name}`,
        respond: ({ params: { name } }) =>
          this.#commit(`refs/${folder}/${name}`, hash => ({
            name,
            target: { hash },
          })),
      }),
    ),
  ];

  async reset() {
    this.enforces = true;
    this.defers = undefined;
    this.isQueued = false;
    this.checks = [];
    await super.reset();
  }

  /** Backstage's configuration allows no other host than bitbucket.org. */
  provider(): BitbucketCloud {
    return new BitbucketCloud({
      byUrl: () =>
        new BitbucketCloudIntegration({
          host: this.host,
          apiBaseUrl: this.origin + this.apiPath,
          username: EMAIL,
          token: TOKEN,
        }),
    });
  }

  webhook(pull?: StoredPull) {
    return {
      key: pull ? 'pullrequest:approved' : 'repo:push',
      eventPayload: {
        repository: { links: { html: { href: `${this.origin}/acme/deploy` } } },
        pullrequest: pull && this.#json(pull),
      },
    };
  }

  protected refuse(status: number, message: string) {
    return { status, body: { type: 'error', error: { message } } };
  }

  #pull({ params }: RouteRequest): StoredPull {
    return this.pulls[Number(params.pull_request_id) - 1];
  }

  #json(pull: StoredPull, fields?: string | null) {
    const short = (hash: string) => ({ hash: hash.slice(0, 12) });
    const href = `${this.origin}/acme/deploy/pull-requests/${pull.number}`;
    const strategies = fields === '+destination.branch.merge_strategies' && {
      merge_strategies: this.strategies ?? STRATEGIES,
    };
    return {
      type: 'pullrequest',
      id: pull.number,
      state: STATES[pull.state],
      title: pull.title,
      summary: { raw: pull.description, markup: 'markdown' },
      draft: pull.isDraft ?? false,
      queued: this.isQueued,
      participants: pull.needsChanges
        ? [
            {
              type: 'participant',
              state: 'changes_requested',
              user: { display_name: 'ada' },
            },
          ]
        : [],
      source: {
        branch: { name: pull.source },
        commit: short(pull.head),
        repository: { full_name: pull.isFork ? 'ada/deploy' : 'acme/deploy' },
      },
      destination: {
        branch: { name: pull.target, ...strategies },
        repository: { full_name: 'acme/deploy' },
      },
      merge_commit: pull.mergeCommit ? short(pull.mergeCommit) : null,
      ...(pull.state !== 'open' && {
        closed_by: { type: 'account', display_name: 'ada' },
      }),
      reviewers: pull.reviewers.map(() => ADA),
      links: { html: { href } },
    };
  }

  #page(items: unknown[], query: URLSearchParams) {
    const page = Number(query.get('page') ?? 1);
    const pagelen = Number(query.get('pagelen') ?? 10);
    const next = new URLSearchParams(query);
    next.set('page', `${page + 1}`);
    return pagelen > 50
      ? this.refuse(400, 'Invalid pagelen')
      : ok({
          values: items.slice((page - 1) * pagelen, page * pagelen),
          ...(items.length > page * pagelen && {
            next: `${this.origin}/2.0/list?${next}`,
          }),
        });
  }

  async #commit(ref: string, toBody: (hash: string) => object) {
    const hash = await this.resolve(ref);
    return hash ? ok(toBody(hash)) : this.refuse(404, `${ref} not found`);
  }

  #search(query: URLSearchParams) {
    const conditions = query.get('q')!.split(' AND ');
    const found = this.pulls.filter(({ state, source, target }) => {
      const facts = [
        `state = "${STATES[state]}"`,
        `source.branch.name = "${source}"`,
        `destination.branch.name = "${target}"`,
      ];
      return conditions.every(each => facts.some(fact => each.includes(fact)));
    });
    const sorted = query.get('sort') === '-id' ? found.reverse() : found;
    return this.#page(
      sorted.map(pull => this.#json(pull)),
      query,
    );
  }

  async #create({ title, description, ...ends }: RouteRequest['body']) {
    const source = ends.source.branch.name;
    const target = ends.destination.branch.name;
    const fields = { title, description, source, target };
    const pull = this.findOpen(source, target) ?? (await this.addPull(fields));
    return { status: 201, body: this.#json(Object.assign(pull, fields)) };
  }

  #update(
    pull: StoredPull,
    { reviewers = [], draft: isDraft, ...texts }: RouteRequest['body'],
  ) {
    const isAda = (user: typeof ADA) =>
      user.uuid === ADA.uuid || user.account_id === ADA.account_id;
    if (!reviewers.every(isAda)) {
      return this.refuse(400, 'reviewers: Malformed reviewers list');
    }
    Object.assign(pull, texts, {
      isDraft,
      reviewers: reviewers.map(() => 'ada'),
    });
    return ok(this.#json(pull));
  }

  async #checksOf(pull: StoredPull) {
    const { requires, enforces } = this;
    const conflicts = await this.conflicts(pull);
    const standard = (kind: string, passes: boolean) => ({
      type: 'standard_merge_check',
      status: passes ? 'PASSED' : 'FAILED',
      required: enforces,
      blocking: enforces && !passes,
      check: { kind },
    });
    const build = this.requiredBuild(pull);
    return [
      {
        type: 'git_mergeability_check',
        status: conflicts ? 'FAILED' : 'PASSED',
        required: true,
        blocking: conflicts,
        reason: conflicts ? 'conflicts' : 'clean',
      },
      standard('minimum_approvals', !requires.approval),
      ...(requires.build
        ? [
            standard('minimum_successful_builds', build === 'passed'),
            standard('failed_builds', build !== 'failed'),
          ]
        : []),
      ...this.checks,
    ];
  }

  async #merge(pull: StoredPull, body: RouteRequest['body']) {
    const strategy = body.merge_strategy;
    await this.beforeMerge?.();
    if (await this.conflicts(pull)) {
      return this.refuse(
        400,
        "You can't merge until you resolve all merge conflicts.",
      );
    }
    if (this.enforces && this.requires.approval) {
      return this.refuse(400, '1 failed merge check');
    }
    if (strategy === 'fast_forward' && (await this.isBehind(pull))) {
      return this.refuse(
        400,
        'Unable to fast forward due to changes in the destination branch.',
      );
    }
    if (this.defers) {
      this.isQueued = this.defers === 'queue';
      return { status: 202 };
    }
    await this.merge(pull.number, strategy === 'squash' ? 'squash' : 'merge');
    return ok(this.#json(pull));
  }
}
