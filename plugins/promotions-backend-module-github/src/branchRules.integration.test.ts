import { PromotionDetails } from '@promotions/backstage-plugin-promotions-common';
import { until } from '@promotions/testkit/engine';
import {
  refuse,
  SimulatedRepository,
  TestGithub,
} from '@promotions/testkit/github';
import { setTimeout as sleep } from 'node:timers/promises';
import { GithubBackend, startGithubBackend } from './__testUtils__/Backend';
import { outputOf } from './__testUtils__/Scenario';

jest.setTimeout(120_000);

let github: TestGithub;
let repo: SimulatedRepository;
let backend: GithubBackend;
let pipelineId: string;
let versions = 0;

const STAGES = {
  auto: 'merge: true',
  manual: 'labels: [deploy], reviewers: [ada, git/sre]',
  bypass: 'merge: true, bypass: true, method: rebase, deleteBranch: false',
};

const documentOf = (url: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  origins: [{ name: app }]
  stages:
${Object.entries(STAGES)
  .map(
    ([name, options]) => `
    - name: ${name}
      freight: [{ origin: app, sources: { direct: true } }]
      promotion: { strategy: pull-request, repository: '${url}', ${options}, update: { path: ${name}.yaml, set: { tag: '\${{ freight.alias }}' } } }`,
  )
  .join('')}
    - name: steps
      freight: [{ origin: app, sources: { direct: true } }]
      targets: [{ name: eu }]
      promotion:
        steps:
          - { uses: git-clone, with: { url: '${url}', branch: main } }
          - { uses: git-push, with: { targetBranch: 'empty/\${{ promotion.id }}' } }
          - uses: git-open-pr
            id: open
            with: { repository: '${url}', sourceBranch: 'empty/\${{ promotion.id }}', targetBranch: main, title: Nothing }
          - { uses: git-merge-pr, with: { repository: '${url}', number: '\${{ outputs.open.number }}' } }
          - { uses: git-wait-for-pr, id: wait, with: { repository: '${url}', number: '\${{ outputs.open.number }}' } }
`;

beforeAll(async () => {
  github = await TestGithub.start();
  repo = github.repo;
  await repo.commit({
    'promotions.yaml': documentOf(github.cloneUrl),
    ...Object.fromEntries(
      Object.keys(STAGES).map(name => [`${name}.yaml`, 'tag: none\n']),
    ),
  });
  const repositories = [{ ...github.grant, allowBypass: true }];
  backend = await startGithubBackend(github, {
    promotions: {
      grants: [{ name: 'deploy', repositories }],
      // The lease on a branch is not renewed, and must outlast a delayed merge.
      limits: { drain: '1s', lease: '10m' },
    },
  });
  pipelineId = (await backend.pipeline()).id;
});
beforeEach(() => {
  github.intercept = () => undefined;
  Object.assign(repo, {
    mergeMethods: ['merge', 'squash', 'rebase'],
    mergeableState: 'clean',
    mergeQueue: false,
    mayBypass: false,
    protection: { upToDate: false, linearHistory: false },
  });
});
afterAll(async () => {
  await backend?.stop();
  await github.stop();
});

async function promote(stage: string, commit?: string): Promise<string> {
  const { client } = backend;
  const { id: freight } = await client.createFreight(pipelineId, {
    artifacts: [
      commit
        ? { kind: 'commit', name: 'app', repository: github.cloneUrl, commit }
        : { kind: 'generic', name: 'app', version: `1.0.${versions++}` },
    ],
  });
  return (await client.createPromotion(pipelineId, { stage, freight }))
    .promotion!.id;
}

const ended = (id: string): Promise<PromotionDetails> =>
  until(async () => {
    const details = await backend.client.getPromotion(id);
    return details.finishedAt !== undefined && details;
  });

/** Waits until a running step shows the message, and returns the pull request. */
async function showing(id: string, text: string) {
  await until(async () =>
    (await backend.client.getPromotion(id)).steps.some(
      ({ state, message }) => state === 'Running' && message?.includes(text),
    ),
  );
  return repo.pulls.at(-1)!;
}

describe('a promotion by pull request', () => {
  it('updates its branch, squashes if it must, and deletes the branch', async () => {
    repo.mergeMethods = ['squash'];
    repo.protection.upToDate = true;
    repo.mergeableState = 'blocked';
    const id = await promote('auto');
    const pull = await showing(id, 'such as a review');
    const base = await repo.commit({ 'other.txt': 'other\n' });
    repo.mergeableState = 'clean';
    const details = await ended(id);
    expect(details.phase).toBe('Succeeded');
    expect(pull.sha).not.toBe(outputOf(details, 'push')?.commit);
    expect(await repo.git('rev-parse', 'main^@')).toBe(base);
    expect(await repo.file('auto.yaml')).toContain(
      details.freightDetails[0].alias,
    );
    expect(await repo.head(pull.head)).toBeUndefined();
  });

  it('survives a rejected token, and goes through the merge queue', async () => {
    Object.assign(repo, { mergeQueue: true, mayBypass: true });
    let rejections = 1;
    github.intercept = (moment, route) =>
      moment === 'before' && /pulls\/\d+$/.test(route) && rejections-- > 0
        ? refuse(401, 'Bad credentials')
        : undefined;
    const id = await promote('auto');
    const pull = await showing(id, 'is in the merge queue');
    expect(repo.isQueued(pull)).toBe(true);
    await repo.merge(pull.number);
    expect((await ended(id)).phase).toBe('Succeeded');
  });

  it('bypasses a review if the document and the grant allow it', async () => {
    Object.assign(repo, { mergeableState: 'blocked', mayBypass: true });
    expect((await ended(await promote('bypass'))).phase).toBe('Succeeded');
    const { head, sha } = repo.pulls.at(-1)!;
    expect(await repo.head(head)).toBe(sha);
    expect(await repo.git('rev-parse', 'main^@')).toHaveLength(40);
  });

  it('is not merged at the same time as another one into its base', async () => {
    repo.mayBypass = true;
    const pulls = repo.pulls.length + 2;
    const merges: string[] = [];
    github.delay = async request => {
      if (/^PUT .*\/merge$/.test(request)) {
        merges.push('start');
        await until(() => repo.pulls.length === pulls);
        await sleep(merges.length === 1 ? 1_000 : 0);
        merges.push('end');
      }
    };
    const ids = await Promise.all([promote('auto'), promote('bypass')]);
    const results = await Promise.all(ids.map(ended));
    github.delay = undefined;
    expect(results.map(({ phase }) => phase)).toEqual([
      'Succeeded',
      'Succeeded',
    ]);
    expect(merges).toEqual(['start', 'end', 'start', 'end']);
  });

  it('has labels, reviewers and its commits, and deletes the branch when aborted', async () => {
    repo.collaborators = ['ada', 'sre'];
    const first = await promote('manual', await repo.commit({ a: '1' }));
    await repo.merge((await showing(first, 'to be merged')).number);
    const message = 'Fixes #1 for @all <!-- x --> [ok](https://example.com)';
    const commit = await repo.commit({ a: '2' }, { message });
    await ended(first);

    const second = await promote('manual', commit);
    const pull = await showing(second, 'to be merged');
    expect(pull).toMatchObject({
      labels: ['deploy'],
      reviewers: ['ada', 'sre'],
    });
    const line = pull.body.split('\n').find(each => each.includes('Fixes'));
    expect(line).toContain(`- [\`${commit.slice(0, 7)}\`](`);
    expect(line).not.toMatch(/#1|@all|<!--|ok\]\(|https:\/\/example/);

    await backend.client.abortPromotion(second);
    await ended(second);
    expect(pull.state).toBe('closed');
    expect(await repo.head(pull.head)).toBeUndefined();
  });

  it('is skipped if nothing changed, and the version has arrived', async () => {
    const opened = repo.pulls.length;
    const id = await promote('steps');
    const details = await ended(id);
    expect(details.phase).toBe('Succeeded');
    expect(details.steps.slice(2).map(({ state }) => state)).toEqual(
      Array(3).fill('Skipped'),
    );
    expect(outputOf(details, 'wait')?.commit).toBe(await repo.head('main'));
    expect(repo.pulls).toHaveLength(opened);
    expect(await repo.head(`empty/${id}`)).toBeUndefined();
    const { stages } = await backend.client.getBoard(pipelineId);
    expect(stages.at(-1)?.run).toMatchObject({ deploy: 'Succeeded' });
  });
});
