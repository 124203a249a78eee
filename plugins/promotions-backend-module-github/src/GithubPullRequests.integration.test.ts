import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { ForgePauses } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  branchRulesContract,
  pullRequestContract,
  SimulatedForge,
} from '@promotions/testkit/forges';
import {
  SimulatedRepository,
  TestGithub,
  TOKEN,
} from '@promotions/testkit/github';
import { forgeCall } from './__testUtils__/forgeCall';
import { GithubPullRequests } from './GithubPullRequests';

const NOW = new Date('2026-01-02T03:04:05.000Z');
let github: TestGithub;
let repo: SimulatedRepository;
let provider: GithubPullRequests;

function providerFor(...hosts: object[]) {
  return new GithubPullRequests({
    integrations: ScmIntegrations.fromConfig(
      new ConfigReader({ integrations: { github: hosts } }),
    ),
    now: () => NOW,
  });
}

beforeEach(async () => {
  github = await TestGithub.start();
  repo = github.repo;
  await repo.commit({ 'a.txt': 'a: 1\n' });
  await repo.commit(
    { 'a.txt': 'a: 2\n' },
    { branch: 'change/one', from: 'main', message: 'Two' },
  );
  provider = providerFor(github.integration);
});
afterEach(() => github.stop());

const branches = { sourceBranch: 'change/one', targetBranch: 'main' };
const open = (change = {}) =>
  provider.open(forgeCall(github), {
    ...branches,
    title: 'Two',
    body: 'Why',
    ...change,
  });
const merge = async (method: 'merge' | 'squash' | 'rebase' = 'merge') => {
  const { number, head } = await provider.get(forgeCall(github), 1);
  return provider.merge(forgeCall(github), { number, head, method });
};

pullRequestContract(() => {
  const forge: SimulatedForge = {
    commit: files => repo.commit(files),
    head: branch => repo.head(branch),
    file: path => repo.file(path),
    close: number => repo.close(number),
    merge: number => repo.merge(number),
    intercept: () => undefined,
  };
  github.intercept = (moment, request) => forge.intercept(moment, request);
  return {
    forge,
    provider,
    call: forgeCall(github),
    commentsOf: number =>
      repo.pulls[number - 1].comments.map(({ body }) => body),
  };
});

branchRulesContract(() => {
  repo.collaborators = ['ada'];
  return {
    forge: repo,
    provider,
    call: forgeCall(github),
    requireUpToDate: () => Object.assign(repo.protection, { upToDate: true }),
    labelsOf: number => repo.pulls[number - 1].labels,
    reviewersOf: number => repo.pulls[number - 1].reviewers,
  };
});

describe('pull requests on GitHub', () => {
  it("send only GraphQL that GitHub's schema accepts", async () => {
    const { validate } = await import('@octokit/graphql-schema');
    repo.mergeQueue = true;
    const { number } = await open();
    await merge();
    for (const draft of [true, false]) {
      await provider.setDraft(forgeCall(github), { number, draft });
    }

    const queries = [...github.graphqlQueries];
    expect(queries).toHaveLength(5);
    expect(queries.flatMap(query => validate(query))).toEqual([]);
  });

  it('get a comment if a draft disables their auto-merge', async () => {
    const { number } = await open();
    const setDraft = (draft: boolean) =>
      provider.setDraft(forgeCall(github), { number, draft });
    await setDraft(true);
    await setDraft(false);
    expect(repo.pulls[0].comments).toEqual([]);
    repo.pulls[0].autoMerge = true;
    await setDraft(true);
    expect(repo.pulls[0]).toMatchObject({
      autoMerge: false,
      comments: [{ body: expect.stringContaining('disables auto-merge') }],
    });
  });

  it('are handled for configured hosts', () => {
    expect(provider.handles(github.cloneUrl)).toBe(true);
    // Every Backstage has an integration for github.com.
    expect(provider.handles('https://github.com/acme/deploy')).toBe(true);
    expect(provider.handles('https://git.example.com/a/b.git')).toBe(false);
  });

  it("are requested from the integration's API", async () => {
    const call = forgeCall(github);
    await provider.find(call, branches);
    expect(call.sent).toMatchObject([
      {
        url: expect.stringMatching(
          `^${github.apiBaseUrl}/repos/git/deploy/pulls\\?`,
        ),
        forge: { repository: call.repository.url },
        headers: { authorization: `Bearer ${TOKEN}` },
      },
    ]);
  });

  it.each(['merge', 'squash', 'rebase'] as const)(
    'are merged by %s, and the commit is returned',
    async method => {
      await open();
      await repo.commit({ 'b.txt': 'other\n' });
      const outcome = await merge(method);
      const head = await repo.head('main');
      expect(outcome).toEqual({ state: 'merged', mergeCommit: head });
      expect(await repo.file('a.txt')).toContain('a: 2');
      expect(await repo.file('b.txt')).toContain('other');
      const merged = await provider.get(forgeCall(github), 1);
      expect(merged).toMatchObject({ state: 'merged', mergeCommit: head });
      // Retry, as after a crash.
      expect(await merge(method)).toEqual(outcome);
      expect(await repo.head('main')).toBe(head);
    },
  );
});

describe('a pull request is not merged', () => {
  beforeEach(() => open());

  it('if the repository does not allow the method', async () => {
    repo.mergeMethods = ['squash'];
    expect(await merge('rebase')).toMatchObject({
      state: 'impossible',
      message: expect.stringContaining('Rebase merges are not allowed'),
    });
    expect(await merge('squash')).toMatchObject({ state: 'merged' });
  });

  it('while GitHub computes its mergeability', async () => {
    const { head } = await provider.get(forgeCall(github), 1);
    repo.unknownMergeability = 1;
    const request = { number: 1, head, method: 'merge' as const };
    expect(await provider.merge(forgeCall(github), request)).toMatchObject({
      state: 'waiting',
      retryAfterMs: 3_000,
    });
    expect(await provider.merge(forgeCall(github), request)).toMatchObject({
      state: 'merged',
    });
  });

  it.each([
    ['draft', /is a draft/],
    ['blocked', /requirement of branch "main", such as a review/],
  ])('while it is %s', async (state, message) => {
    repo.mergeableState = state;
    expect(await merge()).toEqual({
      state: 'waiting',
      message: expect.stringMatching(message),
    });
  });

  it.each(['blocked', 'unstable'])(
    'while checks are pending and it is %s',
    async state => {
      repo.mergeableState = state;
      repo.checkRuns = [
        { name: 'build', status: 'in_progress', conclusion: null },
        { name: 'lint', status: 'completed', conclusion: 'success' },
      ];
      repo.statuses = [{ context: 'ci/deploy', state: 'pending' }];
      expect(await merge()).toEqual({
        state: 'waiting',
        message: 'Pull request #1 is waiting for build, ci/deploy.',
        unattended: true,
      });
    },
  );

  const failed = () => {
    repo.checkRuns = [
      { name: 'build', status: 'completed', conclusion: 'failure' },
    ];
    repo.statuses = [{ context: 'ci/deploy', state: 'error' }];
  };

  it('if required checks failed, unlike optional ones', async () => {
    failed();
    repo.mergeableState = 'blocked';
    repo.requiredChecks = { protection: ['build'], ruleset: ['ci/deploy'] };
    expect(await merge()).toEqual({
      state: 'impossible',
      message: 'Pull request #1 cannot be merged: build, ci/deploy failed.',
    });
    repo.mergeableState = 'unstable';
    expect(await merge()).toMatchObject({ state: 'merged' });
  });

  it('without a review, regardless of optional checks', async () => {
    failed();
    repo.mergeableState = 'blocked';
    repo.requiredChecks = { protection: ['lint'], ruleset: [] };
    repo.statuses.push({ context: 'lint', state: 'success' });
    expect(await merge()).toEqual({
      state: 'waiting',
      message:
        'Pull request #1 is waiting for a requirement of branch "main", such as a review.',
    });
  });

  it('for a reviewer who requested changes, although no rule requires it', async () => {
    const review = (state: string) => ({ state, user: { login: 'ada' } });
    repo.pulls[0].reviews = ['CHANGES_REQUESTED', 'COMMENTED'].map(review);
    expect(await merge()).toMatchObject({
      state: 'waiting',
      message: 'Pull request #1 is waiting for ada, who requested changes.',
    });
    repo.pulls[0].reviews.push(review('APPROVED'));
    expect(await merge()).toMatchObject({ state: 'merged' });
  });

  it.each([
    ['none', 'User', 'merged'],
    ['read', 'User', 'merged'],
    ['admin', 'User', 'waiting'],
    ['none', 'Bot', 'waiting'],
  ])(
    'for requested changes only with write access: %s, %s',
    async (permission, type, state) => {
      repo.permissions.eve = permission;
      repo.pulls[0].reviews = [
        { state: 'CHANGES_REQUESTED', user: { login: 'eve', type } },
      ];
      expect(await merge()).toMatchObject({ state });
    },
  );

  it("for requested changes if the reviewer's access is unreadable", async () => {
    repo.permissions.eve = 'read';
    repo.pulls[0].reviews = [
      { state: 'CHANGES_REQUESTED', user: { login: 'eve' } },
    ];
    github.intercept = (_moment, route) =>
      route.endsWith('/permission') ? { status: 403 } : undefined;
    expect(await merge()).toMatchObject({ state: 'waiting' });
  });

  it.each([
    [true, undefined],
    [false, true],
  ])(
    'for a person after its checks only if a review is required: %s',
    async (requiresReview, unattended) => {
      repo.requiresReview = requiresReview;
      repo.requiredChecks.protection = ['ci'];
      repo.statuses = [{ context: 'ci', state: 'success' }];
      repo.mergeableState = 'blocked';
      const answer = await merge();
      expect(answer.state === 'waiting' && answer.unattended).toBe(unattended);
      const { validate } = await import('@octokit/graphql-schema');
      expect(
        [...github.graphqlQueries].flatMap(query => validate(query)),
      ).toEqual([]);
    },
  );

  it("for a person if a protected branch shows no rule to an administrator's token", async () => {
    repo.requiresReview = false;
    repo.mayBypass = true;
    repo.requiredChecks.protection = ['ci'];
    repo.statuses = [{ context: 'ci', state: 'success' }];
    repo.mergeableState = 'blocked';
    const answer = await merge();
    expect(answer.state === 'waiting' && answer.unattended).toBeUndefined();
  });

  it('for a person because of one temporary GraphQL error', async () => {
    repo.requiresReview = false;
    repo.requiredChecks.protection = ['ci'];
    repo.statuses = [{ context: 'ci', state: 'success' }];
    repo.mergeableState = 'blocked';
    const body = { errors: [{ message: 'Something went wrong' }] };
    github.intercept = (_, route) =>
      route.endsWith('/graphql') ? { status: 200, body } : undefined;
    await expect(merge()).rejects.toThrow('Something went wrong');
    github.intercept = () => undefined;
    expect(await merge()).toMatchObject({ unattended: true });
  });

  it('with both possible causes if the rules are unreadable', async () => {
    failed();
    repo.mergeableState = 'blocked';
    github.intercept = (_moment, route) =>
      route.includes('/branches/') ? { status: 403 } : undefined;
    expect(await merge()).toMatchObject({
      state: 'waiting',
      message: expect.stringContaining(
        'such as a review. Another possible cause: build, ci/deploy failed.',
      ),
    });
  });

  describe('with a fine-grained token that cannot read checks', () => {
    beforeEach(() => {
      github.intercept = (_moment, route) =>
        route.includes('/check-runs') ? { status: 403 } : undefined;
    });

    it.each([false, true])(
      'and says so if a check is required (bypass: %s)',
      async bypass => {
        failed();
        repo.statuses = [];
        repo.mergeableState = 'blocked';
        repo.requiredChecks = { protection: [], ruleset: ['build'] };
        const call = forgeCall(github);
        const { number, head } = await provider.get(call, 1);
        expect(
          await provider.merge(call, { number, head, method: 'merge', bypass }),
        ).toMatchObject({
          state: 'waiting',
          message: expect.stringContaining(
            'is blocked, possibly by the required checks (build). The credentials cannot read checks.',
          ),
        });
      },
    );

    it('while it is blocked, or a status is pending', async () => {
      repo.mergeableState = 'blocked';
      expect(await merge()).toMatchObject({
        state: 'waiting',
        message: expect.stringContaining('such as a review'),
      });
      repo.mergeableState = 'unstable';
      repo.statuses = [{ context: 'ci/deploy', state: 'pending' }];
      expect(await merge()).toMatchObject({
        state: 'waiting',
        message: expect.stringContaining('ci/deploy'),
      });
    });

    it('unless only optional checks are missing', async () => {
      repo.mergeableState = 'unstable';
      expect(await merge()).toMatchObject({ state: 'merged' });
    });
  });
});

describe('superseding', () => {
  beforeEach(() => open());

  it('lists open pull requests from all pages', async () => {
    const [first] = repo.pulls;
    for (let number = 2; number <= 60; number++) {
      repo.pulls.push({ ...first, number, comments: [] });
    }
    await repo.close(59);
    const found = await provider.findOpen(forgeCall(github), 'main');
    expect(found.map(({ number }) => number)).toEqual([
      60,
      ...Array.from({ length: 58 }, (_, index) => 58 - index),
    ]);
    expect(await provider.findOpen(forgeCall(github), 'other')).toEqual([]);
  });
});

describe('unexpected responses', () => {
  const get = () => provider.get(forgeCall(github), 1);
  const respondWith = (status: number, headers = {}, body: unknown = {}) => {
    github.intercept = () => ({ status, headers, body });
  };

  it.each([
    [403, { 'retry-after': '120' }, {}, 120_000],
    [
      403,
      {
        'x-ratelimit-remaining': '0',
        'x-ratelimit-reset': String(NOW.getTime() / 1000 + 90),
      },
      {},
      90_000,
    ],
    [403, {}, { message: 'You have exceeded a secondary rate limit.' }, 60_000],
    [429, {}, {}, 60_000],
  ])(
    'detects a rate limit: %i %j %j',
    async (status, headers, body, retryAfterMs) => {
      respondWith(status, headers, body);
      await expect(get()).rejects.toMatchObject({
        name: 'ForgeBusyError',
        retryAfterMs,
      });
    },
  );

  it.each([
    ['primary', { 'x-ratelimit-remaining': '0' }, 'open'],
    ['secondary', { 'retry-after': '60' }, 'ForgeBusyError'],
  ])(
    'pauses REST only for a shared limit of GraphQL: %s',
    async (_, headers, expected) => {
      const { head } = await open();
      const call = forgeCall(github);
      Object.assign(call.repository, { pauses: new ForgePauses() });
      const body = { errors: [{ type: 'RATE_LIMITED', message: 'Exceeded' }] };
      github.intercept = (_moment, route) =>
        route.endsWith('/graphql') ? { status: 200, headers, body } : undefined;
      const attempt = () =>
        provider.merge(call, { number: 1, head, method: 'merge' });
      await expect(attempt()).rejects.toThrow('rate limit exceeded');
      github.intercept = () => undefined;
      await expect(attempt()).rejects.toThrow('rate limit exceeded');
      expect(
        await provider.get(call, 1).then(
          it => it.state,
          error => error.name,
        ),
      ).toBe(expected);
    },
  );

  it.each(['RATE_LIMIT', 'RATE_LIMITED'])(
    'waits for the reset after the GraphQL error %s',
    async type => {
      await open();
      const call = forgeCall(github);
      const { fetch } = call.outbound;
      const limited = {
        status: 200,
        headers: {
          'x-ratelimit-remaining': '0',
          'x-ratelimit-reset': String(NOW.getTime() / 1000 + 90),
        },
        body: JSON.stringify({ errors: [{ type, message: 'Limit exceeded' }] }),
      };
      const outbound: typeof call.outbound = {
        ...call.outbound,
        fetch: async (url, options) =>
          url.endsWith('/graphql') ? limited : fetch(url, options),
      };
      const { head } = await get();
      await expect(
        provider.merge(
          { ...call, outbound },
          { number: 1, head, method: 'merge' },
        ),
      ).rejects.toMatchObject({ name: 'ForgeBusyError', retryAfterMs: 90_000 });
    },
  );

  it('treats a list in response to a creation as a moved repository', async () => {
    respondWith(200, {}, []);
    await expect(open()).rejects.toThrow('has moved');
  });

  it('reports why a pull request cannot be opened', async () => {
    await expect(open({ sourceBranch: 'gone' })).rejects.toThrow(
      'GitHub reported: Validation Failed; head is invalid',
    );
    await expect(open({ sourceBranch: 'main' })).rejects.toThrow(
      'No commits between main and main',
    );
  });
});

describe('no request is sent', () => {
  const find = (change: Parameters<typeof forgeCall>[1], by = provider) =>
    by.find(forgeCall(github, change), branches);

  it('for an invalid repository URL', async () => {
    await expect(
      find({ url: `${github.server.baseUrl}/git/group/deploy.git` }),
    ).rejects.toThrow('is not a GitHub repository URL');
  });

  it('without an API URL', async () => {
    const host = 'github.acme.com';
    await expect(
      find({ url: `https://${host}/a/b` }, providerFor({ host })),
    ).rejects.toThrow('set `apiBaseUrl` of its integration');
  });

  it('to an unencrypted API', async () => {
    const host = 'github.acme.com';
    const apiBaseUrl = 'http://github.acme.com/api/v3';
    await expect(
      find({ url: `https://${host}/a/b` }, providerFor({ host, apiBaseUrl })),
    ).rejects.toThrow('is not encrypted');
  });
});
