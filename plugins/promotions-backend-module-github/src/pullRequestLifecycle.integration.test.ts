import { until } from '@promotions/testkit/engine';
import { setTimeout as sleep } from 'node:timers/promises';
import { AUTOMATIC, Scenario, withScenario } from './__testUtils__/Scenario';

// Concurrent tests share the CPU.
jest.setTimeout(120_000);

/** After a promotion has ended, its pull request is polled every 4 seconds. */
const LONGER_THAN_POLL_MS = 6_000;

// One block, because Jest overlaps the waits of tests only within a block.
describe('the lifecycle of a pull request', () => {
  const steps = (s: Scenario) => {
    const url = s.github.cloneUrl;
    return `
        steps:
          - { uses: git-clone, with: { url: '${url}', branch: main } }
          - { uses: yaml-update, with: { path: dev/values.yaml, set: { image.tag: '\${{ freight.version }}' } } }
          - { uses: git-commit, with: { message: Change } }
          - { uses: git-push, with: { targetBranch: '\${{ promotion.id }}' } }
          - uses: git-open-pr
            with: { repository: '${url}', sourceBranch: '\${{ promotion.id }}', targetBranch: main, title: Change }`;
  };

  it.concurrent(
    'is tracked by the condition until it closes if the promotion does not wait',
    withScenario(async s => {
      await s.open(steps(s));
      const promotionId = await s.promote('2.0.0');
      expect(await s.ended(promotionId)).toMatchObject({ phase: 'Succeeded' });
      expect(await s.untilCondition('True')).toMatchObject({ reason: 'Open' });
      const commit = await s.repo.merge(1, 'squash');
      expect(await s.untilCondition('False')).toMatchObject({
        reason: 'Merged',
      });
      // The deployer reports this revision.
      const details = await s.client.getPromotion(promotionId);
      expect(details.steps.at(-1)?.left).toEqual([
        {
          revision: commit,
          repository: s.github.cloneUrl,
          branch: 'main',
        },
      ]);
      const requestCount = s.github.requests.length;
      await sleep(LONGER_THAN_POLL_MS);
      expect(s.github.requests).toHaveLength(requestCount);
    }),
  );

  it.concurrent(
    'is closed by the next promotion, whose pull request is then tracked',
    withScenario(async s => {
      await s.open(steps(s));
      await s.ended(await s.promote('2.0.0'));
      await s.ended(await s.promote('3.0.0'));
      expect(s.repo.pulls.map(({ state }) => state)).toEqual([
        'closed',
        'open',
      ]);
      await sleep(LONGER_THAN_POLL_MS);
      expect(await s.untilCondition('True')).toMatchObject({
        url: expect.stringMatching(/\/2$/),
      });
      await s.repo.close(2);
      expect(await s.untilCondition('False')).toMatchObject({
        reason: 'Closed',
      });
    }),
  );

  it.concurrent(
    'is closed by a later promotion that has nothing to change',
    withScenario(async s => {
      await s.open(
        steps(s)
          .replace('uses: git-commit,', 'uses: git-commit, id: commit,')
          .concat('\n            if: outputs.commit.changed'),
      );
      await s.ended(await s.promote('2.0.0'));
      await s.ended(await s.promote('1.0.0'));
      expect(s.repo.pulls).toMatchObject([
        {
          state: 'closed',
          comments: [{ body: expect.stringMatching(/^Superseded by 1.0.0/) }],
        },
      ]);
    }),
  );

  it.concurrent(
    'is closed with a comment when a newer version supersedes it',
    withScenario(async s => {
      await s.open(s.strategy());
      const first = await s.promote('2.0.0');
      await until(() => s.condition());
      const second = await s.promote('3.0.0');
      expect(await s.ended(first)).toMatchObject({
        phase: 'Aborted',
        message: 'Superseded by 3.0.0.',
      });
      expect(s.repo.pulls[0]).toMatchObject({
        state: 'closed',
        comments: [
          {
            body: `Superseded by 3.0.0. See http://localhost:3000/promotions/runs/${second}.`,
          },
        ],
      });
      await until(async () => s.repo.pulls[1]);
      await s.repo.merge(2);
      const last = await s.ended(second);
      expect(`${last.phase} ${last.message ?? ''}`).toBe('Succeeded ');
      expect(await s.repo.file('dev/values.yaml')).toContain('tag: 3.0.0');
    }),
  );

  it.concurrent(
    "keeps its branch with a reviewer's commit, and the next ones link to it",
    withScenario(async s => {
      const branches = async () =>
        (await s.repo.git('branch', '--format=%(refname:short)'))
          .split('\n')
          .filter(name => name !== 'main');
      await s.open(s.strategy());
      await s.promote('2.0.0');
      await until(() => s.condition());
      const [branch] = await branches();
      const commit = await s.repo.commit({ 'notes.md': 'Mine\n' }, { branch });
      await s.promote('3.0.0');
      await until(async () => s.repo.pulls[1]);
      await s.promote('4.0.0');
      await until(async () => s.repo.pulls[2]);
      expect(await s.repo.head(branch)).toBe(commit);
      expect(await branches()).toHaveLength(2);
      for (const { body } of s.repo.pulls.slice(1)) {
        expect(body?.match(/^Branch .*\]/gm)).toEqual([
          `Branch \`${branch}\` of [#1]`,
        ]);
      }
    }),
  );

  it.concurrent(
    "is not said to have a reviewer's work because it has no commit marker",
    withScenario(async s => {
      await s.open(s.strategy());
      await s.promote('2.0.0');
      await until(() => s.condition());
      const [first] = s.repo.pulls;
      first.body = first.body!.replace(/<!-- Promotion-Commit: .*\n/, '');
      const format = '--format=%(refname) %(objectname)';
      const ref = await s.repo.git(
        'for-each-ref',
        format,
        'refs/heads/promotions',
      );
      await s.promote('3.0.0');
      await until(async () => s.repo.pulls[1]);
      // The branch is still there, as it is after a close that could not delete it.
      await s.repo.git('update-ref', ...ref.trim().split(' '));
      await s.promote('4.0.0');
      const { body } = await until(async () => s.repo.pulls[2]);
      expect(body).not.toContain('was kept');
    }),
  );

  it.concurrent(
    'does not block the automatic promotion of a newer version',
    withScenario(async s => {
      await s.open(s.strategy(), AUTOMATIC);
      await s.freight('2.0.0');
      await until(() => s.condition());
      await s.freight('3.0.0');
      await until(async () => s.repo.pulls[1]);
      expect(s.repo.pulls.map(({ state }) => state)).toEqual([
        'closed',
        'open',
      ]);
    }),
  );

  it.concurrent(
    'is closed with a comment that names who aborted the promotion',
    withScenario(async s => {
      await s.open(s.strategy());
      const promotionId = await s.promote('2.0.0');
      await until(() => s.condition());
      await s.client.abortPromotion(promotionId);
      expect(await s.ended(promotionId)).toMatchObject({ phase: 'Aborted' });
      expect(s.repo.pulls[0]).toMatchObject({
        state: 'closed',
        comments: [{ body: expect.stringMatching(/^Aborted by ada\. See /) }],
      });
      expect(await s.condition()).toMatchObject({
        status: 'False',
        reason: 'Closed',
      });
    }),
  );

  const byTarget = (s: Scenario) =>
    s
      .strategy(', forEachTarget: true')
      .replace('dev/values.yaml', "'${{ target.name }}/values.yaml'")
      .concat('\n      targets: [{ name: eu }, { name: us }]');

  it.concurrent(
    'is independent for each target',
    withScenario(async s => {
      await s.open(byTarget(s));
      const promotionId = await s.promote('2.0.0');
      await until(async () => s.repo.pulls[1]);
      expect(s.repo.pulls.map(({ title }) => title)).toEqual([
        expect.stringContaining('dev (eu)'),
        expect.stringContaining('dev (us)'),
      ]);
      await s.repo.close(2);
      await s.repo.merge(1);
      const details = await s.ended(promotionId);
      expect(details).toMatchObject({
        phase: 'Succeeded',
        message:
          "Step 'wait-for-pr' in us: Pull request #2 was closed without being merged. eu succeeded.",
      });
      const { conditions, current } = await s.stage();
      expect(current).toHaveLength(1);
      expect(
        conditions
          .filter(({ type }) => type === 'PullRequestOpen')
          .map(({ target, reason }) => `${target} ${reason}`)
          .sort(),
      ).toEqual(['eu Merged', 'us Closed']);
    }),
  );
});
