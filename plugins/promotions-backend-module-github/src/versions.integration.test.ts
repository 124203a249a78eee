import { Board } from '@promotions/backstage-plugin-promotions-common';
import { SimulatedRepository, TestGithub } from '@promotions/testkit/github';
import { until } from '@promotions/testkit/engine';
import { GithubBackend, startGithubBackend } from './__testUtils__/Backend';

let github: TestGithub;
let repo: SimulatedRepository;
let backend: GithubBackend;

beforeEach(async () => {
  github = await TestGithub.start();
  repo = github.repo;
});
afterEach(async () => {
  await backend?.stop();
  await github.stop();
});

/** Pushes several tags at once. */
async function tag(commits: Record<string, string>): Promise<void> {
  await repo.git(
    'push',
    '--quiet',
    '.',
    ...Object.entries(commits).map(([name, at]) => `${at}:refs/tags/${name}`),
  );
}

/** The versions in board order. */
const versions = ({ freight }: Board) =>
  freight.map(({ artifacts: [artifact] }) =>
    artifact.kind === 'commit' ? artifact.tag : artifact.kind,
  );

it('tags become freight, a policy promotes the newest, and the board explains missing freight', async () => {
  const url = github.cloneUrl;
  const commits = [];
  for (const version of ['1', '2', '3', '4']) {
    commits.push(await repo.commit({ 'values.yaml': `tag: '${version}'\n` }));
  }
  await repo.commit({
    'promotions.yaml': `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  origins:
    - name: app
      subscriptions:
        - git: { url: '${url}', tags: { constraint: '>=1.0.0-0' } }
  stages:
    - name: dev
      promotion:
        strategy: commit
        repository: '${url}'
        branch: env/dev
        update: { path: values.yaml, set: { tag: '\${{ freight.version }}' } }
`,
  });
  await repo.commit(
    { 'values.yaml': 'tag: none\n' },
    { branch: 'env/dev', from: 'main' },
  );
  backend = await startGithubBackend(github, {
    promotions: {
      discovery: { interval: '1s' },
      policies: [{ name: 'all', stages: ['dev'], autoPromotion: true }],
    },
  });
  const id = (await backend.pipeline()).id;
  const board = (is: (board: Board) => boolean) =>
    until(async () => {
      const found = await backend.client.getBoard(id);
      return is(found) && found;
    });
  const deployed = async (version: string) =>
    until(async () =>
      (await repo.file('values.yaml', 'env/dev')).includes(version),
    );

  const { originNotes } = await board(found => Boolean(found.originNotes));
  expect(originNotes).toEqual([
    {
      origin: 'app',
      message: 'The repository has no tags yet.',
      failed: false,
    },
  ]);

  const [oldest, second, third, newest] = commits;
  await tag({ 'v1.1.0-rc.10': third, 'v1.1.0-rc.9': second, nightly: newest });
  const first = await board(({ freight }) => freight.length === 2);
  expect(versions(first)).toEqual(['v1.1.0-rc.10', 'v1.1.0-rc.9']);
  expect(first.originNotes).toBeUndefined();
  await deployed('v1.1.0-rc.10');

  await tag({ 'v1.1.0+p2': newest });
  await board(({ freight }) => freight.length === 3);
  await deployed('v1.1.0+p2');

  // A fix for an old release line.
  await tag({ 'v1.0.1': oldest });
  const last = await board(({ freight }) => freight.length === 4);
  expect(versions(last)).toEqual([
    'v1.1.0+p2',
    'v1.1.0-rc.10',
    'v1.1.0-rc.9',
    'v1.0.1',
  ]);
  const { items } = await backend.client.listPromotions(id);
  expect(items.map(({ phase }) => phase)).toEqual(['Succeeded', 'Succeeded']);
});
