import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import {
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

describe('pull requests on GitHub', () => {
  it('are for the hosts that administrators have configured', () => {
    expect(provider.handles(github.cloneUrl)).toBe(true);
    // That one is known to every Backstage.
    expect(provider.handles('https://github.com/acme/deploy')).toBe(true);
    expect(provider.handles('https://git.example.com/a/b.git')).toBe(false);
  });

  it('are asked for at the API of the integration, for their repository', async () => {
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
    'are merged by %s, and the commit is told',
    async method => {
      await open();
      await repo.commit({ 'b.txt': 'other\n' });
      const answer = await merge(method);
      const head = await repo.head('main');
      expect(answer).toEqual({ state: 'merged', mergeCommit: head });
      expect(await repo.file('a.txt')).toContain('a: 2');
      expect(await repo.file('b.txt')).toContain('other');
      const merged = await provider.get(forgeCall(github), 1);
      expect(merged).toMatchObject({ state: 'merged', mergeCommit: head });
      // Once more, as after a crash.
      expect(await merge(method)).toEqual(answer);
      expect(await repo.head('main')).toBe(head);
    },
  );
});

describe('a pull request is not merged', () => {
  beforeEach(() => open());

  it('where the repository does not allow the method', async () => {
    repo.mergeMethods = ['squash'];
    expect(await merge('rebase')).toMatchObject({
      state: 'impossible',
      message: expect.stringContaining('rebase merges are not allowed'),
    });
    expect(await merge('squash')).toMatchObject({ state: 'merged' });
  });

  it('while GitHub does not know yet whether it can be', async () => {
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
    ['behind', /is behind branch "main"/],
    ['draft', /is a draft/],
    ['blocked', /rules of branch "main" require, such as a review/],
  ])('while it is %s', async (state, message) => {
    repo.mergeableState = state;
    expect(await merge()).toEqual({
      state: 'waiting',
      message: expect.stringMatching(message),
    });
  });

  it.each(['blocked', 'unstable'])(
    'while checks are pending, where it is %s',
    async state => {
      repo.mergeableState = state;
      repo.checkRuns = [
        { name: 'build', status: 'in_progress', conclusion: null },
        { name: 'lint', status: 'completed', conclusion: 'success' },
      ];
      repo.statuses = [{ context: 'ci/deploy', state: 'pending' }];
      expect(await merge()).toEqual({
        state: 'waiting',
        message: 'Pull request #1 waits for build, ci/deploy.',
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

  it('where checks failed that the rules ask for, but where they do not ask', async () => {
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

  it('for want of a review, whatever has become of checks that nobody asks for', async () => {
    failed();
    repo.mergeableState = 'blocked';
    repo.requiredChecks = { protection: ['lint'], ruleset: [] };
    expect(await merge()).toEqual({
      state: 'waiting',
      message:
        'Pull request #1 waits for what the rules of branch "main" require, such as a review.',
    });
  });

  it('for one reason or the other, where the rules cannot be read', async () => {
    failed();
    repo.mergeableState = 'blocked';
    github.intercept = (_moment, asked) =>
      asked.includes('/branches/') ? { status: 403 } : undefined;
    expect(await merge()).toMatchObject({
      state: 'waiting',
      message: expect.stringContaining(
        'such as a review. It may also be that build, ci/deploy failed.',
      ),
    });
  });

  it('where the branch has a merge queue, until people have added it there', async () => {
    repo.mergeQueue = true;
    expect(await merge()).toEqual({
      state: 'waiting',
      message:
        'Pull request #1 must go through the merge queue of branch "main". Add it to the queue.',
    });
  });

  describe('with a fine-grained token, which may read no checks', () => {
    beforeEach(() => {
      github.intercept = (_moment, asked) =>
        asked.includes('/check-runs') ? { status: 403 } : undefined;
    });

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

    it('but not for what GitHub does not ask for', async () => {
      repo.mergeableState = 'unstable';
      expect(await merge()).toMatchObject({ state: 'merged' });
    });
  });
});

describe('superseding', () => {
  beforeEach(() => open());

  it('finds what is open, on as many pages as there are', async () => {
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

describe('what GitHub answers otherwise', () => {
  const get = () => provider.get(forgeCall(github), 1);
  const answering = (status: number, headers = {}, body: unknown = {}) => {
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
    'asks to come back later: %i %j %j',
    async (status, headers, body, retryAfterMs) => {
      answering(status, headers, body);
      await expect(get()).rejects.toMatchObject({
        name: 'ForgeBusyError',
        retryAfterMs,
      });
    },
  );

  it('is no request opened, where it lists them instead', async () => {
    answering(200, {}, []);
    await expect(open()).rejects.toThrow('has moved');
  });

  it('says why a request cannot be opened', async () => {
    await expect(open({ sourceBranch: 'gone' })).rejects.toThrow(
      'GitHub says: Validation Failed; head is invalid',
    );
    await expect(open({ sourceBranch: 'main' })).rejects.toThrow(
      'No commits between main and main',
    );
  });
});

describe('a repository is not asked', () => {
  const find = (change: Parameters<typeof forgeCall>[1], by = provider) =>
    by.find(forgeCall(github, change), branches);

  it('whose address is not one of GitHub', async () => {
    await expect(
      find({ url: `${github.server.baseUrl}/git/group/deploy.git` }),
    ).rejects.toThrow('is not the address of a repository on GitHub');
  });

  it('whose API is not known', async () => {
    const host = 'github.acme.com';
    await expect(
      find({ url: `https://${host}/a/b` }, providerFor({ host })),
    ).rejects.toThrow('set `apiBaseUrl` of its integration');
  });

  it('whose credentials would leave encryption behind', async () => {
    const host = 'github.acme.com';
    const apiBaseUrl = 'http://github.acme.com/api/v3';
    await expect(
      find({ url: `https://${host}/a/b` }, providerFor({ host, apiBaseUrl })),
    ).rejects.toThrow('is configured without encryption');
  });
});
