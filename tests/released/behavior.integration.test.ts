import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import githubModule from '@promotions/backstage-plugin-promotions-backend-module-github';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { TestGithub } from '@promotions/testkit/github';

/* Runs documents that worked in 17849c6, against real git and a simulated GitHub. */

const SECRET = 'Xq7Z-Wv9K-Jm3P';
const CHECKLIST = '## Before you merge\n\n- [ ] Check the **dashboard**\n';

const pipeline = (spec: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: app }
spec:${spec}`;

const documentsFor = (url: string) => ({
  secret: pipeline(`
  stages:
    - name: dev
      promotion:
        steps:
          - { uses: git-clone, with: { url: '${url}' } }
          - uses: yaml-update
            with:
              path: values.yaml
              set:
                image.tag: \${{ freight.version }}
                password: \${{ secrets.password }}
          - uses: yaml-parse
            id: read
            with: { path: values.yaml, outputs: { tag: document.image.tag } }
          - uses: git-commit
            with: { message: 'Deploy \${{ outputs.read.tag }}' }
          - uses: git-push`),

  rendered: pipeline(`
  origins:
    - name: source
      subscriptions: [{ git: { url: '${url}', paths: [src] } }]
    - name: manifests
      subscriptions: [{ git: { url: '${url}', paths: [rendered] } }]
  stages:
    - name: render
      freight: [{ origin: source, sources: { direct: true } }]
      promotion:
        steps:
          - { uses: git-clone, with: { url: '${url}' } }
          - uses: file-write
            with: { path: rendered/app.yaml, content: '\${{ freight.id }}' }
          - { uses: git-commit, with: { message: Render } }
          - uses: git-push
    - name: prod
      freight: [{ origin: manifests, sources: { direct: true } }]
      promotion:
        steps:
          - { uses: git-clone, with: { url: '${url}' } }
          - { uses: file-write, with: { path: rendered/live, content: prod } }
          - { uses: file-write, with: { path: src/live, content: prod } }
          - { uses: git-commit, with: { message: Release } }
          - uses: git-push`),

  checklist: pipeline(`
  stages:
    - name: dev
      promotion:
        vars:
          checklist: ${JSON.stringify(CHECKLIST)}
          item: '- [ ] Announce \${{ promotion.reason }}'
        steps:
          - { uses: git-clone, with: { url: '${url}' } }
          - { uses: file-write, with: { path: version, content: new } }
          - { uses: git-commit, with: { message: Propose } }
          - { uses: git-push, with: { targetBranch: deploy } }
          - uses: task:propose
            with: { body: '\${{ vars.checklist }}\${{ vars.item }}' }
  tasks:
    propose:
      parameters: { body: {} }
      steps:
        - uses: git-open-pr
          with:
            repository: '${url}'
            sourceBranch: deploy
            targetBranch: main
            body: \${{ parameters.body }}`),
});

let github: TestGithub;
let backend: RunningBackend;

beforeAll(async () => {
  github = await TestGithub.start();
  await github.repo.commit(
    { 'values.yaml': 'image: { tag: none }\npassword: none\n', 'src/a': 'a' },
    { message: 'Begin' },
  );
  backend = await startBackend({
    features: [gitModule, githubModule],
    documents: documentsFor(github.cloneUrl),
    config: {
      integrations: { github: [github.integration] },
      promotions: {
        secrets: { password: SECRET },
        grants: [
          { name: 'git', repositories: [github.grant], secrets: ['password'] },
        ],
        discovery: { interval: '1s' },
      },
    },
  });
});

afterAll(async () => {
  await backend?.stop();
  await github?.stop();
});

async function promote(name: string, stage: string, freight: string) {
  const { promotion } = await backend.client.createPromotion(name, {
    stage,
    freight,
    reason: '**to** @all',
  });
  const done = await until(async () => {
    const details = await backend.client.getPromotion(promotion!.id);
    return details.finishedAt !== undefined && details;
  });
  expect(done).toMatchObject({ phase: 'Succeeded' });
  return done;
}

async function release(name: string, version: string) {
  const freight = await backend.client.createFreight(name, {
    artifacts: [{ kind: 'generic', name: 'app', version }],
  });
  return promote(name, 'dev', freight.id);
}

it('reads a public value from a file that has a secret', async () => {
  const promotion = await release('secret', '1.4.0');

  expect(await github.repo.git('log', '-1', '--format=%s', 'main')).toMatch(
    /^Deploy 1\.4\.0/,
  );
  expect(JSON.stringify(promotion)).not.toContain(SECRET);
});

it('feeds a later stage with the commits of an earlier one, without a loop', async () => {
  const { client } = backend;
  const versions = async () =>
    (await client.listFreight('rendered')).items.map(
      ({ id, origin, artifacts: [commit] }) => ({
        id,
        name: `${origin}: ${'subject' in commit && commit.subject}`,
      }),
    );
  const discovered = async (name: string) =>
    (await until(async () => (await versions()).find(v => v.name === name))).id;

  await promote('rendered', 'render', await discovered('source: Begin'));
  await promote('rendered', 'prod', await discovered('manifests: Render'));

  // The last commit changes the paths of both origins, and each must exclude it.
  const last = await github.repo.git('log', '-1', '--format=%H', 'main');
  await until(async () => {
    const { excludedVersions = [] } = await client.getBoard('rendered');
    return ['source', 'manifests'].every(origin =>
      excludedVersions.some(
        it =>
          it.origin === origin &&
          it.versions.some(name => last.startsWith(name)),
      ),
    );
  });
  expect(await versions()).toHaveLength(2);
});

it("keeps the author's Markdown in a pull request, and escapes the rest", async () => {
  await release('checklist', '1.4.0');

  expect(github.repo.pulls[0].body).toContain(
    `${CHECKLIST}- [ ] Announce \\*\\*to\\*\\* @\u200ball`,
  );
});
