import { DatabaseService } from '@backstage/backend-plugin-api';
import { createMockDirectory } from '@backstage/backend-test-utils';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { TestGithub } from '@promotions/testkit/github';
import { GithubBackend, startGithubBackend } from './__testUtils__/Backend';

jest.setTimeout(120_000);

const SECRET = 'a-password-of-the-shop';
const directory = createMockDirectory();
let github: TestGithub;
let backend: GithubBackend;
let starts = 0;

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
            with: { url: '${url}', branch: env/prod, path: out }
          - uses: file-write
            with:
              path: out/VERSION
              content: "\${{ freight.commits.app.id }}\\n"
          - uses: file-write
            with:
              path: out/token
              content: "\${{ secrets.shop }} \${{ freight.id }}\\n"
          - uses: git-commit
            with: { message: Deploy, path: out }
          - uses: git-push
            with: { path: out }
`;

/** Starts a backend with an empty git cache. */
async function start(database: DatabaseService) {
  backend = await startGithubBackend(github, {
    database,
    promotions: {
      workingDirectory: directory.resolve(`start-${starts++}`),
      secrets: { shop: SECRET },
      grants: [
        { name: 'deploy', secrets: ['shop'], repositories: [github.grant] },
      ],
    },
  });
}

async function promote(commit: string) {
  const { id } = await backend.pipeline();
  const repository = github.cloneUrl;
  const { id: freight } = await backend.client.createFreight(id, {
    artifacts: [{ kind: 'commit', name: 'app', repository, commit }],
  });
  const { promotion } = await backend.client.createPromotion(id, {
    stage: 'prod',
    freight,
  });
  return promotion!.id;
}

const succeeded = (id: string) =>
  until(
    async () => (await backend.client.getPromotion(id)).phase === 'Succeeded',
  );

beforeEach(async () => {
  github = await TestGithub.start();
  await github.repo.commit({ 'promotions.yaml': documentOf(github.cloneUrl) });
  await github.repo.commit(
    { VERSION: 'none\n' },
    { branch: 'env/prod', from: 'main' },
  );
});
afterEach(async () => {
  await backend?.stop();
  await github.stop();
});

describeAnyDatabase('the changes of a promotion', databases => {
  it('survive later promotions, deleted branches and a restart', async () => {
    const { repo } = github;
    const { database, knex } = await databases.create();
    await start(database);
    const first = await repo.commit({ a: '1' });
    const second = await repo.commit(
      { a: '2' },
      { branch: 'cart', from: 'main', message: 'Add a cart' },
    );
    const third = await repo.commit({ a: '3' }, { branch: 'cart' });
    await succeeded(await promote(first));
    const id = await promote(second);
    await succeeded(id);
    await succeeded(await promote(third));
    // The commits are stored in the background, without a request for them.
    await until(() =>
      knex('promotion_changes')
        .where({ promotion_id: id, position: -1 })
        .first(),
    );

    await backend.stop();
    await repo.git('branch', '-D', 'cart', 'env/prod');
    await repo.git('reflog', 'expire', '--expire=now', '--all');
    await repo.git('gc', '--prune=now');
    await expect(repo.git('cat-file', '-e', second)).rejects.toThrow();
    await start(database);

    const repository = github.cloneUrl;
    const { source, committed } = await backend.client.getPromotionChanges(id);
    expect(source).toMatchObject([
      {
        repositories: [
          { from: first, to: second, commits: [{ subject: 'Add a cart' }] },
        ],
      },
    ]);
    expect(committed).toEqual([
      {
        step: 3,
        files: [
          {
            repository,
            path: 'VERSION',
            diff: expect.stringContaining(`\n-${first}\n+${second}\n`),
          },
          { repository, path: 'token', diff: '', hidden: true },
        ],
      },
    ]);
    expect(JSON.stringify(await knex('promotion_changes'))).not.toContain(
      SECRET,
    );

    // Earlier releases stored no changes.
    await knex('promotion_changes').delete();
    expect(await backend.client.getPromotionChanges(id)).toMatchObject({
      source: [
        {
          repositories: [{ message: expect.stringMatching(/^Cannot compare/) }],
        },
      ],
      committed: [{ step: 3 }],
    });
  });
});
