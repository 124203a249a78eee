import { ForgeResponse } from '@promotions/testkit/forges';
import {
  azureDescription,
  basicAuth,
  RestForge,
  Route,
  RouteRequest,
  StoredPull,
  TOKEN,
} from '@promotions/testkit/rest-forge';

const PROJECT_ID = 'a7573007-bbb3-4341-b726-0c4148a07853';
const REPOSITORY = '/git/repositories/shop';
const PULL = `${REPOSITORY}/pullrequests/{number}`;
const AUTHORIZATIONS = [basicAuth('pat'), `Bearer ${TOKEN}`];

const POLICY_TYPES = {
  build: { id: '0609b952-1397-4640-95ec-e00a01b2c241', displayName: 'Build' },
  reviewers: {
    id: 'fa4e907d-c16b-4a4c-9dfa-4906e5d171dd',
    displayName: 'Minimum number of reviewers',
  },
  strategy: {
    id: 'fa4e907d-c16b-4a4c-9dfa-4916e5d171ab',
    displayName: 'Require a merge strategy',
  },
  workItem: {
    id: '40e92b44-2fe1-4dd6-b3d8-74a9c21d0c6e',
    displayName: 'Work item linking',
  },
};

const STATUSES = { open: 'active', merged: 'completed', closed: 'abandoned' };
const BUILD_STATES = {
  pending: 'pending',
  passed: 'succeeded',
  failed: 'failed',
};
const EVALUATIONS = {
  pending: 'running',
  passed: 'approved',
  failed: 'rejected',
};

export function evaluation(
  type: keyof typeof POLICY_TYPES,
  status: string,
  { settings = {}, context = {}, isBlocking = true } = {},
) {
  const configuration = { isBlocking, type: POLICY_TYPES[type], settings };
  return { status, configuration, context };
}

const ok = (body: unknown): ForgeResponse => ({ status: 200, body });
const list = (value: unknown[]) => ok({ count: value.length, value });
const branchOf = (ref: string) => ref.replace('refs/heads/', '');

function page<T>(items: T[], query: URLSearchParams, prefix: string): T[] {
  const skip = Number(query.get(`${prefix}skip`));
  return items.slice(skip, skip + Number(query.get(`${prefix}top`) ?? 101));
}

/**
 * A simulated Azure DevOps. The repository has the name of its project, so its
 * URL can omit the project. docs/contributing/assumptions.md lists the sources.
 */
export class SimulatedAzure extends RestForge {
  /** Evaluations in addition to those of `requires` and `strategies`. */
  evaluations: Array<ReturnType<typeof evaluation>> = [];
  /** If set, a completion does not merge, and leaves this status. */
  stuckAt?: { mergeStatus: string; mergeFailureMessage?: string };
  completions: Array<{ bypassPolicy: boolean }> = [];

  protected readonly clonePath = '/acme/shop/_git/shop';
  protected readonly apiPath = '/acme/shop/_apis';
  protected readonly accepts = { git: AUTHORIZATIONS, api: AUTHORIZATIONS };
  protected readonly description = azureDescription();
  protected readonly undocumented = [];

  protected readonly routes: Route[] = [
    {
      request: `GET ${REPOSITORY}/pullrequests`,
      operation: 'GitApi.getPullRequests',
      respond: ({ query }) => this.#search(query),
    },
    {
      request: `POST ${REPOSITORY}/pullrequests`,
      operation: 'GitApi.createPullRequest',
      respond: ({ body }) => this.#create(body),
    },
    {
      request: `GET ${PULL}`,
      operation: 'GitApi.getPullRequest',
      respond: request => this.#read(this.#pull(request)),
    },
    {
      request: `PATCH ${PULL}`,
      operation: 'GitApi.updatePullRequest',
      respond: request => this.#update(this.#pull(request), request.body),
    },
    {
      request: `GET ${PULL}/threads`,
      operation: 'GitApi.getThreads',
      respond: request =>
        list(
          this.#pull(request).comments.map(content => ({
            comments: [{ content }],
          })),
        ),
    },
    {
      request: `POST ${PULL}/threads`,
      operation: 'GitApi.createThread',
      respond: request => {
        this.#pull(request).comments.push(request.body.comments[0].content);
        return ok(request.body);
      },
    },
    {
      request: `GET ${PULL}/labels`,
      operation: 'GitApi.getPullRequestLabels',
      respond: request =>
        list(this.#pull(request).labels.map(name => ({ name, active: true }))),
    },
    {
      request: `POST ${PULL}/labels`,
      operation: 'GitApi.createPullRequestLabel',
      respond: request => {
        this.#pull(request).labels.push(request.body.name);
        return ok({ ...request.body, active: true });
      },
    },
    {
      request: `GET ${REPOSITORY}/refs`,
      operation: 'GitApi.getRefs',
      respond: ({ query }) => this.#refs(query),
    },
    {
      request: `GET ${REPOSITORY}/commits/{commit}/statuses`,
      operation: 'GitApi.getStatuses',
      respond: ({ params, query }) => {
        const builds = query.get('latestOnly')
          ? this.buildsOf(params.commit)
          : this.builds;
        return list(
          page(builds, query, '').map(({ name, state }) => ({
            state: BUILD_STATES[state],
            context: { name },
            targetUrl: `https://ci.test/${name}`,
          })),
        );
      },
    },
    {
      request: 'GET /policy/evaluations',
      operation: 'PolicyApi.getPolicyEvaluations',
      respond: ({ query }) => {
        const number = query
          .get('artifactId')!
          .replace(`vstfs:///CodeReview/CodeReviewId/${PROJECT_ID}/`, '');
        return query.get('api-version')!.includes('-preview')
          ? list(this.#evaluationsOf(this.pulls[Number(number) - 1]))
          : this.refuse(400, 'The requested version is under preview.');
      },
    },
  ];

  async reset() {
    this.evaluations = [];
    this.stuckAt = undefined;
    this.completions = [];
    await super.reset();
  }

  webhook(pull?: StoredPull) {
    const remoteUrl = `https://acme@${this.host}/acme/_git/shop`;
    const resource = { repository: { remoteUrl }, pullRequestId: pull?.number };
    const eventType = pull ? 'git.pullrequest.updated' : 'git.push';
    return { eventPayload: { eventType, resource } };
  }

  protected refuse(status: number, message: string, typeKey?: string) {
    return { status, body: { message, typeKey } };
  }

  #pull({ params }: RouteRequest): StoredPull {
    return this.pulls[Number(params.number) - 1];
  }

  #json(pull: StoredPull) {
    return {
      pullRequestId: pull.number,
      status: STATUSES[pull.state],
      title: pull.title,
      description: pull.description,
      sourceRefName: `refs/heads/${pull.source}`,
      targetRefName: `refs/heads/${pull.target}`,
      isDraft: pull.isDraft ?? false,
      reviewers: pull.needsChanges ? [{ displayName: 'ada', vote: -5 }] : [],
      closedBy: pull.state === 'open' ? undefined : { displayName: 'ada' },
      forkSource: pull.isFork
        ? { name: `refs/heads/${pull.source}` }
        : undefined,
      mergeStatus: 'succeeded',
      lastMergeSourceCommit: { commitId: pull.head },
      lastMergeCommit: { commitId: pull.mergeCommit ?? 'f'.repeat(40) },
      repository: { name: 'shop', project: { id: PROJECT_ID } },
    };
  }

  async #read(pull: StoredPull) {
    const isOpen = pull.state === 'open';
    return ok({
      ...this.#json(pull),
      ...(isOpen && this.completions.length > 0 && this.stuckAt),
      ...(isOpen &&
        (await this.conflicts(pull)) && { mergeStatus: 'conflicts' }),
    });
  }

  #search(query: URLSearchParams) {
    const matches = (key: string, value: string, fallback = value) =>
      ['all', value].includes(query.get(`searchCriteria.${key}`) ?? fallback);
    const found = this.pulls
      .map(pull => this.#json(pull))
      .filter(
        pull =>
          matches('status', pull.status, 'active') &&
          matches('sourceRefName', pull.sourceRefName) &&
          matches('targetRefName', pull.targetRefName),
      )
      .map(pull => ({ ...pull, description: pull.description.slice(0, 400) }));
    return list(page(found.reverse(), query, '$'));
  }

  async #create({ title, description, ...refs }: RouteRequest['body']) {
    const source = branchOf(refs.sourceRefName);
    const target = branchOf(refs.targetRefName);
    if (description.length > 4_000) {
      return this.refuse(400, 'A description must not exceed 4000 characters.');
    }
    if (this.findOpen(source, target)) {
      return this.refuse(
        409,
        'TF401179: An active pull request for the source and target branch already exists.',
      );
    }
    const pull = await this.addPull({ title, description, source, target });
    return {
      status: 201,
      body: { ...this.#json(pull), mergeStatus: 'queued' },
    };
  }

  async #update(pull: StoredPull, { status, ...body }: RouteRequest['body']) {
    if (status === 'completed') {
      return this.#complete(pull, body);
    }
    Object.assign(pull, body, status === 'abandoned' && { state: 'closed' });
    return ok(this.#json(pull));
  }

  async #complete(pull: StoredPull, body: RouteRequest['body']) {
    const { completionOptions: options, lastMergeSourceCommit } = body;
    await this.beforeMerge?.();
    if (lastMergeSourceCommit.commitId !== (await this.head(pull.source))) {
      return this.refuse(
        409,
        'TF401192: The source branch has been modified since the last merge attempt.',
        'GitPullRequestStaleException',
      );
    }
    const isBlocked = this.#evaluationsOf(pull).some(
      ({ status, configuration: { isBlocking, type } }) =>
        type === POLICY_TYPES.strategy
          ? !this.strategies!.includes(options.mergeStrategy)
          : isBlocking && status !== 'approved',
    );
    if (isBlocked && !options.bypassPolicy) {
      return this.refuse(
        403,
        'The pull request needs a minimum number of approvals.',
        'GitPullRequestUpdateRejectedByPolicyException',
      );
    }
    this.completions.push(options);
    const queued = ok({ ...this.#json(pull), mergeStatus: 'queued' });
    if (!this.stuckAt) {
      const method = options.mergeStrategy === 'squash' ? 'squash' : 'merge';
      await this.merge(pull.number, method, options.mergeCommitMessage);
    }
    return queued;
  }

  #evaluationsOf(pull: StoredPull) {
    const { requires, strategies } = this;
    const build = this.requiredBuild(pull);
    const allowed = (strategies ?? []).map(name => [
      `allow${name[0].toUpperCase()}${name.slice(1)}`,
      true,
    ]);
    return [
      (build || requires.build) &&
        evaluation('build', build ? EVALUATIONS[build] : 'queued', {
          settings: { displayName: null },
          context: { buildDefinitionName: 'ci' },
          isBlocking: requires.build ?? false,
        }),
      requires.approval && evaluation('reviewers', 'queued'),
      strategies &&
        evaluation('strategy', 'rejected', {
          settings: Object.fromEntries(allowed),
        }),
      ...this.evaluations,
    ].flatMap(each => each || []);
  }

  async #refs(query: URLSearchParams) {
    const format = '--format=%(refname) %(objectname) %(*objectname)';
    const refs = (await this.git('for-each-ref', format))
      .split('\n')
      .map(line => line.split(' '))
      .filter(([name]) => name.startsWith(`refs/${query.get('filter')}`));
    return list(
      refs.map(([name, objectId, peeled]) => ({
        name,
        objectId,
        ...(peeled && query.get('peelTags') && { peeledObjectId: peeled }),
      })),
    );
  }
}
