import { SimulatedRepository, TestGithub } from '@promotions/testkit/github';
import { Registered } from './__testUtils__/Registered';

let github: TestGithub;
let repo: SimulatedRepository;
let steps: Registered;

beforeEach(async () => {
  github = await TestGithub.start();
  repo = github.repo;
  await repo.commit({ 'a.txt': 'a: 1\n' });
  steps = await Registered.on(github);
});
afterEach(() => github.stop());

const artifact = (version: string) => ({
  kind: 'generic',
  name: 'app',
  version,
});

/**
 * Opens a pull request for a version, in its own promotion and on its own
 * branch.
 */
async function propose(
  version: string,
  change: {
    target?: string;
    origin?: string;
    stage?: string;
    formerNames?: string[];
    promotion?: string;
    branch?: string;
    alias?: string;
    body?: string;
  } = {},
) {
  const { target, origin = 'app', stage = 'prod', body } = change;
  const { promotion = `p-${version}`, alias = 'open' } = change;
  const { branch = `${promotion}-${alias}-${target}` } = change;
  const from = (await repo.head(branch)) ? branch : 'main';
  await repo.commit({ 'a.txt': `a: ${version}\n` }, { branch, from });
  return steps.run(
    'git-open-pr',
    { sourceBranch: branch, targetBranch: 'main', title: version, body },
    {
      alias,
      promotion: { id: promotion, freight: [version] },
      stage: { name: stage, formerNames: change.formerNames },
      ...(target && { target: { name: target, labels: {} } }),
      freight: [
        {
          id: version,
          origin,
          alias: `v${version}`,
          artifacts: [artifact(version)],
        },
      ],
    },
  );
}

const states = () => repo.pulls.map(({ state }) => state).join(' ');

describe('a newer version', () => {
  it('closes the older pull request with a link to the new one', async () => {
    await propose('1.0.0');
    await propose('2.0.0');
    expect(states()).toBe('closed open');
    expect(repo.pulls[0].comments.map(({ body }) => body)).toEqual([
      `Superseded by [#2](${github.server.baseUrl}/git/deploy/pull/2), which promotes 2.0.0 (v2.0.0) to prod.`,
    ]);
  });

  it('retries closing without repeating the comment', async () => {
    await propose('1.0.0');
    github.intercept = (moment, route) =>
      moment === 'before' && route.startsWith('PATCH') ? 'cut' : undefined;
    expect(await propose('2.0.0')).toMatchObject({ status: 'Running' });
    github.intercept = () => undefined;
    await propose('2.0.0');
    expect(states()).toBe('closed open');
    expect(repo.pulls[0].comments).toHaveLength(1);
  });

  it('ignores pull requests for other stages, targets and origins', async () => {
    await propose('1.0.0', { stage: 'staging' });
    await propose('1.0.0', { target: 'eu' });
    await propose('1.0.0', { target: 'us' });
    await propose('1.0.0', { origin: 'config', promotion: 'p-config' });
    await propose('2.0.0', { target: 'eu' });
    expect(states()).toBe('open closed open open open');
  });

  it('closes a pull request from before the stage was renamed', async () => {
    await propose('1.0.0');
    await propose('2.0.0', { stage: 'live', formerNames: ['prod'] });
    expect(states()).toBe('closed open');
  });

  it('ignores other pull requests of the same promotion', async () => {
    await propose('2.0.0', { alias: 'config' });
    await propose('2.0.0', { alias: 'image' });
    expect(states()).toBe('open open');
  });

  it("never closes a user's pull request, even with a copied body", async () => {
    await propose('1.0.0');
    await repo.commit({ 'b.txt': 'b' }, { branch: 'mine', from: 'main' });
    repo.pulls.push({
      ...repo.pulls[0],
      number: 2,
      head: 'mine',
      comments: [],
    });
    await propose('2.0.0');
    expect(states()).toBe('closed open open');
  });

  it('continues if the credentials cannot close it', async () => {
    await propose('1.0.0');
    github.intercept = (_moment, route) =>
      route.endsWith('/comments') ? { status: 403 } : undefined;
    expect(await propose('2.0.0')).toMatchObject({ output: { number: 2 } });
    expect(states()).toBe('open open');
  });

  it('undoes the draft that a block has set on a reused pull request', async () => {
    await propose('1.0.0', { branch: 'release' });
    const [pull] = repo.pulls;
    pull.draft = true;
    pull.body = `<!-- Promotion-Blocked: draft -->\n\n${pull.body}`;
    await propose('2.0.0', { branch: 'release' });
    expect(repo.pulls).toMatchObject([{ title: '2.0.0', draft: false }]);
  });

  it('reuses the pull request of the same branch', async () => {
    await propose('1.0.0', { branch: 'release' });
    const second = await propose('2.0.0', { branch: 'release' });
    expect(second).toMatchObject({ output: { number: 1 } });
    expect(repo.pulls).toMatchObject([
      {
        title: '2.0.0',
        state: 'open',
        body: expect.stringContaining('Promotes 2.0.0 (v2.0.0) to prod'),
      },
    ]);
  });
});
