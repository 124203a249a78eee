import { SimulatedRepository, TestGithub } from '@promotions/testkit/github';
import { Registered } from './__testUtils__/Registered';

let github: TestGithub;
let repo: SimulatedRepository;
let steps: Registered;

beforeEach(async () => {
  github = await TestGithub.start();
  repo = github.repo;
  await repo.commit({ 'a.txt': 'a: 1\n' });
  await repo.commit({ 'a.txt': 'a: 2\n' }, { branch: 'change', from: 'main' });
  steps = await Registered.on(github);
});
afterEach(() => github.stop());

const run: Registered['run'] = (uses, config, parts) =>
  steps.run(uses, config, parts);

const open = (config = {}, parts = {}) =>
  run(
    'git-open-pr',
    { sourceBranch: 'change', targetBranch: 'main', title: 'Two', ...config },
    parts,
  );
const posts = () =>
  github.requests.filter(route => route === 'POST /repos/git/deploy/pulls');

describe('git-open-pr', () => {
  it('opens one pull request across retries', async () => {
    const first = await open();
    expect(first).toMatchObject({
      status: 'Succeeded',
      message: 'Pull request #1 is open.',
      output: { number: 1, id: 'PR_1' },
      conditions: [{ type: 'PullRequestOpen', status: 'True', reason: 'Open' }],
    });
    expect(await open()).toEqual(first);
    expect(posts()).toHaveLength(1);
  });

  it('finds its own pull request after it was merged or closed', async () => {
    await open();
    await repo.merge(1);
    expect(await open()).toMatchObject({
      output: { number: 1 },
      conditions: [{ status: 'False', reason: 'Merged' }],
    });
    expect(posts()).toHaveLength(1);
  });

  it('finds it if the response was lost', async () => {
    github.intercept = (moment, route) =>
      moment === 'after' && route.startsWith('POST') ? 'cut' : undefined;
    expect(await open()).toMatchObject({ output: { number: 1 } });
    expect(repo.pulls).toHaveLength(1);
  });

  it("reuses a user's open pull request for the branches, but not a closed one", async () => {
    await open();
    repo.pulls[0].body = 'By hand';
    expect(await open()).toMatchObject({ output: { number: 1 } });
    await repo.close(1);
    expect(await open()).toMatchObject({ output: { number: 2 } });
  });

  it('uses the configured body', async () => {
    await open({ body: 'Why it is.' }, { idempotencyKey: 'p1/step' });
    expect(repo.pulls[0].body).toMatch(
      /^Why it is\.\n\n<!-- Promotion-Step: p1\/step -->\n<!-- Promotion-Place: \w+ -->\n$/,
    );
  });

  it('opens nothing after the worker lost its lease', async () => {
    const beforeEffect = async () => {
      throw new Error('Lease lost.');
    };
    await expect(open({}, { beforeEffect })).rejects.toThrow('Lease lost');
    expect(posts()).toEqual([]);
  });

  it('retries after a rate limit', async () => {
    github.intercept = () => ({ status: 429, headers: { 'retry-after': '9' } });
    expect(await open()).toMatchObject({
      status: 'Running',
      retryAfterMs: 9_000,
    });
  });

  it('reports the condition for its target', async () => {
    const target = { name: 'eu', labels: {} };
    expect(await open({}, { target })).toMatchObject({
      conditions: [{ target: 'eu' }],
    });
  });
});

describe('git-wait-for-pr', () => {
  const wait = (config = {}) =>
    run('git-wait-for-pr', { number: 1, ...config });

  beforeEach(() => open());

  it('polls at the interval while the pull request is open', async () => {
    expect(await wait()).toMatchObject({
      status: 'Running',
      retryAfterMs: 30_000,
      output: { number: 1, url: repo.pullUrl(1), commit: '' },
      conditions: [{ status: 'True' }],
    });
    expect(await wait({ interval: '5m' })).toMatchObject({
      retryAfterMs: 300_000,
    });
  });

  it('outputs the merge commit', async () => {
    await repo.merge(1, 'squash');
    expect(await wait()).toMatchObject({
      status: 'Succeeded',
      output: { number: 1, commit: await repo.head('main') },
      conditions: [{ status: 'False', reason: 'Merged' }],
      left: [
        {
          revision: await repo.head('main'),
          repository: github.cloneUrl,
          branch: 'main',
        },
      ],
    });
  });

  it('fails terminally when the pull request is closed', async () => {
    await repo.close(1);
    expect(await wait()).toMatchObject({
      status: 'Failed',
      terminal: true,
      conditions: [{ status: 'False', reason: 'Closed' }],
    });
  });
});

describe('the condition source git-pull-request', () => {
  const probe = async () => {
    const [source] = steps.sources;
    const { outbound, ...context } = steps.context('git-wait-for-pr', {
      number: 1,
    });
    const { repository, number } = context.config as Record<string, unknown>;
    return source.probe({
      ...context,
      outbound,
      config: source.schema.parse({ repository, number }),
    });
  };

  beforeEach(() => open());

  it('reports the state and the merge commit', async () => {
    expect(await probe()).toMatchObject({ status: 'True', reason: 'Open' });
    await repo.merge(1);
    expect(await probe()).toMatchObject({
      status: 'False',
      reason: 'Merged',
      left: [{ revision: await repo.head('main'), branch: 'main' }],
    });
  });
});

describe('git-merge-pr', () => {
  const merge = (config = {}, parts = {}) =>
    run('git-merge-pr', { number: 1, ...config }, parts);

  beforeEach(() => open());

  it('merges idempotently', async () => {
    const commit = await repo.head('change');
    const merged = await merge({ commit, method: 'squash' });
    expect(merged).toMatchObject({
      status: 'Succeeded',
      output: { commit: await repo.head('main') },
      conditions: [{ status: 'False', reason: 'Merged' }],
      left: [{ revision: await repo.head('main'), branch: 'main' }],
    });
    expect(await merge({ commit })).toEqual(merged);
  });

  it('detects the merge if the response was lost', async () => {
    github.intercept = (moment, route) =>
      moment === 'after' && route.startsWith('PUT') ? 'cut' : undefined;
    await expect(merge()).rejects.toThrow();
    expect(await merge()).toMatchObject({
      status: 'Succeeded',
      output: { commit: await repo.head('main') },
    });
  });

  it('does not merge an unexpected head commit', async () => {
    const commit = await repo.head('change');
    await repo.commit({ 'b.txt': 'mine\n' }, { branch: 'change' });
    expect(await merge({ commit })).toMatchObject({
      status: 'Failed',
      terminal: true,
      message: expect.stringContaining('Check what was pushed'),
    });
  });

  it('waits and reports the reason', async () => {
    repo.mergeableState = 'blocked';
    expect(await merge({ interval: '1m' })).toMatchObject({
      status: 'Running',
      retryAfterMs: 60_000,
      message: expect.stringContaining('such as a review'),
      conditions: [
        { status: 'True', message: expect.stringContaining('review') },
      ],
    });
  });

  it('fails terminally if the merge is impossible', async () => {
    await repo.commit({ 'a.txt': 'a: 3\n' });
    expect(await merge()).toMatchObject({ status: 'Failed', terminal: true });
    await repo.close(1);
    expect(await merge()).toMatchObject({ status: 'Failed', terminal: true });
  });

  it('merges nothing after the worker lost its lease', async () => {
    const beforeEffect = async () => {
      throw new Error('Lease lost.');
    };
    await expect(merge({}, { beforeEffect })).rejects.toThrow('Lease lost');
    expect(repo.pulls[0].state).toBe('open');
  });
});
