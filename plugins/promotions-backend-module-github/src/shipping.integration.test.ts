import { createMockDirectory } from '@backstage/backend-test-utils';
import { mergeIn } from '@promotions/testkit/forges';
import { SimulatedRepository, TestGithub } from '@promotions/testkit/github';
import { readdirSync } from 'node:fs';
import { until } from '@promotions/testkit/engine';
import { GithubBackend, startGithubBackend } from './__testUtils__/Backend';

const SECRET = 'a-password-of-the-shop';
const directory = createMockDirectory();
let github: TestGithub;
let repo: SimulatedRepository;
let backend: GithubBackend;
let id: string;

/** The pipeline deploys commits of the repository that contains it. */
const documentOf = (url: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  origins: [{ name: app }]
  stages:
    - name: prod
      promotion:
        steps:
          - uses: git-clone
            with: { url: '${url}', branch: env/prod }
          - uses: file-write
            with:
              path: VERSION
              content: "\${{ freight.commits.app.id }}\\n"
          - uses: file-write
            with: { path: new/token, content: "\${{ secrets.shop }}\\n" }
          - uses: git-commit
            with: { message: 'Deploy' }
          - id: publish
            uses: git-push
`;

beforeEach(async () => {
  github = await TestGithub.start();
  repo = github.repo;
  const url = github.cloneUrl;
  await repo.commit({ 'promotions.yaml': documentOf(url) });
  await repo.commit(
    { VERSION: 'none\n' },
    { branch: 'env/prod', from: 'main' },
  );
  backend = await startGithubBackend(github, {
    promotions: {
      workingDirectory: directory.path,
      secrets: { shop: SECRET },
      grants: [
        {
          name: 'deployments',
          secrets: ['shop'],
          repositories: [github.grant],
        },
      ],
    },
  });
  id = (await backend.pipeline()).id;
});
afterEach(async () => {
  await backend?.stop();
  await github.stop();
});

const freightOf = async (commit: string, allowMissing?: true) => {
  const repository = github.cloneUrl;
  const artifact = { kind: 'commit' as const, name: 'app', repository, commit };
  const { id: freight } = await backend.client.createFreight(id, {
    artifacts: [artifact],
    allowMissing,
  });
  return freight;
};

const promote = async (freight: string) => {
  const { promotion } = await backend.client.createPromotion(id, {
    stage: 'prod',
    freight,
  });
  await until(async () => {
    const { phase, steps } = await backend.client.getPromotion(promotion!.id);
    if (phase === 'Failed' || phase === 'Errored') {
      throw new Error(JSON.stringify(steps));
    }
    return phase === 'Succeeded';
  });
};

it('lists the commits and pull requests of a promotion and of a rollback', async () => {
  const first = await repo.commit({ a: '1' }, { message: 'One' });
  const proposed = await repo.commit(
    { b: '1' },
    { branch: 'cart', from: 'main', message: 'Add a cart' },
  );
  const merge = (await mergeIn(
    repo.directory,
    {
      method: 'merge',
      base: 'main',
      head: `origin/cart`,
      title: 'Merge pull request #12 from ada/cart',
    },
    true,
  ))!;
  const [old, newer] = [await freightOf(first), await freightOf(merge)];
  const repository = github.cloneUrl;
  const page = repository.replace(/\.git$/, '');
  const changes = (freight: string) =>
    backend.client.getChanges(id, { stage: 'prod', freight });

  expect(await changes(old)).toEqual({
    to: old,
    repositories: [
      {
        artifact: 'app',
        repository,
        url: page,
        to: first,
        direction: 'unknown',
        commits: [],
        more: 0,
        message: 'No previous version to compare with.',
      },
    ],
  });

  await promote(old);
  const changeRequest = { number: '12', url: `${page}/pull/12` };
  const commits = [
    {
      commit: merge,
      subject: 'Merge pull request #12 from ada/cart',
      author: 'Forge',
      at: expect.any(String),
      url: `${page}/commit/${merge}`,
      changeRequest,
    },
    {
      commit: proposed,
      subject: 'Add a cart',
      author: 'Forge',
      at: expect.any(String),
      url: `${page}/commit/${proposed}`,
      changeRequest,
    },
  ];
  expect(await changes(newer)).toEqual({
    from: old,
    to: newer,
    repositories: [
      {
        artifact: 'app',
        repository,
        url: page,
        from: first,
        to: merge,
        compareUrl: `${page}/compare/${first}...${merge}`,
        direction: 'forward',
        commits,
        more: 0,
      },
    ],
  });

  await promote(newer);
  expect((await changes(old)).repositories[0]).toMatchObject({
    from: merge,
    to: first,
    compareUrl: `${page}/compare/${first}...${merge}`,
    direction: 'back',
    commits,
  });
  expect((await changes(newer)).repositories[0]).toMatchObject({
    direction: 'forward',
    commits: [],
  });
});

it('previews file changes without side effects', async () => {
  const commit = await repo.commit({ a: '1' });
  const freight = await freightOf(commit);
  const before = await repo.head('env/prod');
  const left = readdirSync(directory.path);

  const preview = await backend.client.previewPromotion(id, {
    stage: 'prod',
    freight,
  });

  const repository = github.cloneUrl;
  expect(preview).toEqual({
    files: [
      {
        repository,
        path: 'VERSION',
        diff: expect.stringContaining(`\n-none\n+${commit}\n`),
      },
      {
        repository,
        path: 'new/token',
        diff: expect.stringContaining('\n+***\n'),
      },
    ],
    stoppedBefore: 'publish',
  });
  expect(JSON.stringify(preview)).not.toContain(SECRET);
  expect(await repo.head('env/prod')).toBe(before);
  expect(
    readdirSync(directory.path).filter(
      name => name !== 'git-cache' && !left.includes(name),
    ),
  ).toEqual([]);
  expect((await backend.client.listPromotions(id)).items).toEqual([]);

  await promote(freight);
  expect(await repo.file('VERSION', 'env/prod')).toBe(commit);
});

it('explains why commits cannot be compared', async () => {
  const missing = await freightOf('e'.repeat(40), true);
  await promote(missing);
  const next = await freightOf(await repo.commit({ a: '2' }));

  const { repositories } = await backend.client.getChanges(id, {
    stage: 'prod',
    freight: next,
  });

  expect(repositories[0]).toMatchObject({
    direction: 'unknown',
    commits: [],
    compareUrl: expect.stringContaining('/compare/'),
    message: 'Cannot compare: the repository no longer has both commits.',
  });
});
