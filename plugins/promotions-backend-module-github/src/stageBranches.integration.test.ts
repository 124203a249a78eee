import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { TestGithub } from '@promotions/testkit/github';
import githubModule from '.';

jest.setTimeout(120_000);

/** A stage that proposes one file, named after the version, for its branch. */
function stage(name: string, url: string, branch: string, last: string) {
  const request = `{ repository: '${url}', number: '\${{ outputs.open.number }}' }`;
  return `
    - name: ${name}
      freight: [{ origin: default, sources: { direct: true } }]
      promotion:
        steps:
          - { uses: git-clone, with: { url: '${url}', branch: 'stage/${branch}', create: true } }
          - { uses: git-clear }
          - { uses: file-write, with: { path: '\${{ freight.version }}.yaml', content: rendered } }
          - { uses: git-commit }
          - { uses: git-push, with: { generateTargetBranch: true } }
          - { uses: git-open-pr, id: open, with: { repository: '${url}', targetBranch: 'stage/${branch}' } }
          - { uses: ${last}, with: ${request} }`;
}

/** A stage in production that merges the branch of another stage. */
function mergingStage(url: string) {
  return `
    - name: prod
      environment: production
      freight: [{ origin: default, sources: { direct: true } }]
      promotion:
        steps:
          - { uses: git-open-pr, id: open, with: { repository: '${url}', sourceBranch: next, targetBranch: stage/live } }
          - { uses: git-merge-pr, with: { repository: '${url}', number: '\${{ outputs.open.number }}' } }`;
}

describe('pull requests onto a rendered stage branch', () => {
  let github: TestGithub;
  let backend: Awaited<ReturnType<typeof startBackend>>;
  let pipelineId: string;

  beforeAll(async () => {
    github = await TestGithub.start();
    await github.repo.commit({ 'README.md': 'Deployments\n' });
    const url = github.cloneUrl;
    const stages = [
      stage('dev', url, '${{ stage.name }}', 'git-merge-pr'),
      stage('test', url, 'test', 'git-wait-for-pr'),
      stage('uat', url, 'uat', 'git-merge-pr'),
      stage('eu', url, 'shared', 'git-wait-for-pr'),
      stage('us', url, 'shared', 'git-wait-for-pr'),
      stage('any', url, '${{ freight.version }}', 'git-merge-pr'),
      mergingStage(url),
    ];
    const repositories = [{ url, branches: ['stage/prod', 'stage/live'] }];
    backend = await startBackend({
      features: [gitModule, githubModule],
      documents: {
        podinfo: `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  stages:${stages.join('')}
`,
      },
      config: {
        integrations: { github: [github.integration] },
        promotions: {
          grants: [{ name: 'deploy', repositories: [github.grant] }],
          environments: [{ name: 'production', owns: { repositories } }],
          git: { pullRequests: { interval: '1s' } },
          limits: { drain: '1s' },
        },
      },
    });
    pipelineId = (await backend.pipeline()).id;
  });

  afterAll(async () => {
    await backend.stop();
    await github.stop();
  });

  async function promote(name: string, version: string, artifact = 'app') {
    const { client } = backend;
    const { alias } = await client.createFreight(pipelineId, {
      artifacts: [{ kind: 'generic', name: artifact, version }],
    });
    const request = { stage: name, freight: alias };
    return (await client.createPromotion(pipelineId, request)).promotion!.id;
  }

  const ended = (id: string) =>
    until(async () => {
      const details = await backend.client.getPromotion(id);
      return details.finishedAt !== undefined && details;
    });
  const pullOf = (id: string) =>
    until(async () => github.repo.pulls.find(({ head }) => head.endsWith(id)));
  const filesOf = (branch: string) =>
    github.repo.git('ls-tree', '--name-only', branch);

  it('creates the target branch, and opens no pull request without changes', async () => {
    const first = await promote('dev', '1.0.0');
    expect(await ended(first)).toMatchObject({ phase: 'Succeeded' });
    expect(await pullOf(first)).toMatchObject({
      base: 'stage/dev',
      head: `promotions/podinfo/dev/${first}`,
      title: 'Promote podinfo 1.0.0 to dev',
    });
    expect(await filesOf('stage/dev')).toBe('1.0.0.yaml');

    const head = await github.repo.head('stage/dev');
    const again = await ended(await promote('dev', '1.0.0', 'other'));
    expect(again.phase).toBe('Succeeded');
    expect(again.steps[4].message).toContain('Nothing to push');
    expect(await github.repo.head('stage/dev')).toBe(head);
    expect(await github.repo.git('branch', '--list', '*/dev/*')).toBe('');
  });

  it('proposes and merges a branch only while it has the approved version', async () => {
    const { repo } = github;
    const setNext = (version: string) =>
      repo.commit({ VERSION: version }, { branch: 'next' });
    await repo.git('branch', 'stage/live', 'main');
    await repo.git('branch', 'next', 'main');
    await setNext('7.1.0');
    repo.mergeableState = 'blocked';
    const moved = await promote('prod', '7.1.0');
    await until(async () => repo.pulls.find(({ head }) => head === 'next'));
    await backend.client.createFreight(pipelineId, {
      artifacts: [{ kind: 'generic', name: 'app', version: '7.2.0' }],
    });
    await setNext('7.2.0');
    const { message } = await ended(moved);
    repo.mergeableState = 'clean';
    expect(message).toContain('would deploy 7.2.0 instead of 7.1.0');

    const { steps } = await ended(await promote('prod', '7.0.0'));
    expect(steps[0].message).toContain('would deploy 7.2.0 instead of 7.0.0');
    expect(await filesOf('stage/live')).toBe('README.md');

    await setNext('7.3.0');
    expect((await ended(await promote('prod', '7.3.0'))).phase).toBe(
      'Succeeded',
    );
  });

  it('gives promotions that race for the branch a common history', async () => {
    const ids = await Promise.all([promote('eu', '2'), promote('us', '3')]);
    const pulls = await Promise.all(ids.map(pullOf));
    for (const { head } of pulls) {
      expect(await github.repo.git('merge-base', 'stage/shared', head)).toBe(
        await github.repo.head('stage/shared'),
      );
    }
  });

  it('fails if a user merges it with other changes, and a retry repairs the branch', async () => {
    const id = await promote('test', '4.0.0');
    const pull = await pullOf(id);
    // Simulates a change and a merge that both happen between two polls.
    const sha = await github.repo.headOf(pull);
    const merged = await github.repo.commit(
      { 'other.yaml': '' },
      { branch: 'merged', from: pull.head },
    );
    Object.assign(pull, { merged, sha, state: 'closed' });
    const { message, steps } = await ended(id);
    expect(message).toContain('differs from the rendered');
    expect(steps.at(-1)?.left).toContainEqual(
      expect.objectContaining({ revision: merged, branch: 'stage/test' }),
    );
    await github.repo.git('update-ref', 'refs/heads/stage/test', merged);

    const retry = (await backend.client.retryPromotion(id)).promotion!.id;
    await github.repo.merge((await pullOf(retry)).number);
    expect(await ended(retry)).toMatchObject({ phase: 'Succeeded' });
    expect(await filesOf('stage/test')).toBe('4.0.0.yaml');
  });

  it('does not merge after the target branch has changed', async () => {
    github.repo.mergeableState = 'blocked';
    const id = await promote('uat', '5.0.0');
    await pullOf(id);
    await github.repo.commit({ 'other.yaml': '' }, { branch: 'stage/uat' });
    const { message } = await ended(id);
    github.repo.mergeableState = 'clean';
    expect(message).toContain('would mix two versions');
    expect(await filesOf('stage/uat')).toBe('other.yaml');
  });

  it('does not create the branch of another environment', async () => {
    const { message } = await ended(await promote('any', 'prod'));
    expect(message).toContain('belongs to the environment production');
    expect(await github.repo.head('stage/prod')).toBeUndefined();
  });
});
