import { until } from '@promotions/testkit/engine';
import { GitBackend, startGitBackend } from '../__testUtils__/gitBackend';

const pipelineDocument = (url: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - name: prod
      promotion:
        strategy: commit
        repository: ${url}
        update: { path: prod.yaml, set: { tag: '\${{ freight.version }}' } }
`;

let remote: GitBackend['remote'];
let backend: GitBackend['backend'];
let cli: GitBackend['cli'];
let stop: GitBackend['stop'];

beforeAll(async () => {
  ({ remote, backend, cli, stop } = await startGitBackend(pipelineDocument));
});

afterAll(() => stop());

const matrixStageWhen = (state: string) =>
  until(async () => {
    const { items } = await backend.client.getMatrix({});
    const stage = items[0]?.cells[0].stages[0];
    return stage?.state === state && stage.inGit !== undefined && stage;
  });

it('shows what git has, and restores the promoted version with a warning', async () => {
  expect(await matrixStageWhen('empty')).toMatchObject({ inGit: '0.9.0' });
  expect((await cli('status shop')).stdout).toMatch(
    /prod +0.9.0 +Not promoted +There is no version for prod yet. Git has 0.9.0./,
  );

  for (const version of ['1.0.0', '2.0.0']) {
    await backend.client.createFreight('shop', {
      artifacts: [{ kind: 'generic', name: 'app', version }],
    });
    const { code, stderr } = await cli(`promote shop prod ${version} --wait`);
    expect(stderr).not.toContain('Warning');
    expect(code).toBe(0);
  }

  const commit = await remote.commit('Revert', { 'prod.yaml': 'tag: 1.0.0' });
  await backend.runTask('poll-desired-state');
  const hash = commit.slice(0, 8);
  const change = `Dev changed prod to 1.0.0 outside Promotions (commit ${hash}).`;
  expect((await cli('why shop')).stdout).toContain(
    `prod no longer matches 2.0.0: ${change}\n  Next: Keep 1.0.0 by promoting it to prod. Or: Restore 2.0.0 by promoting it to prod.`,
  );
  expect((await cli('why shop prod 1.0.0')).stdout).toContain(change);
  expect((await cli('status shop')).stdout).toMatch(
    /1.0.0 +Changed outside Promotions .*Dev/,
  );
  const desired = [{ version: '1.0.0', change: { commit, author: 'Dev' } }];
  for (const command of ['status', 'why']) {
    const { stdout } = await cli(`${command} shop --json`);
    expect(JSON.parse(stdout).stages).toMatchObject([
      { desired, serving: { version: '1.0.0', source: 'git' } },
    ]);
  }
  expect(await matrixStageWhen('drifted')).toMatchObject({ inGit: '1.0.0' });

  const restored = await cli('promote shop prod 2.0.0 --wait --json');
  expect(restored.stderr).toContain(`Warning: ${change}`);
  expect(JSON.parse(restored.stdout)).toMatchObject({
    outcome: 'ok',
    stages: [{ state: 'Succeeded', overwrites: change }],
  });
  expect(await remote.file('prod.yaml')).toContain('tag: 2.0.0');
  expect((await cli('status shop')).stdout).toMatch(/2.0.0 +Committed/);
});

it('warns if a retry overwrites a commit that followed the failure', async () => {
  await backend.client.createFreight('shop', {
    artifacts: [{ kind: 'generic', name: 'app', version: '3.0.0' }],
  });
  await remote.commit('Break the file', { 'prod.yaml': 'tag: [' });
  expect((await cli('promote shop prod 3.0.0 --wait')).code).not.toBe(0);
  await remote.commit('Hotfix', { 'prod.yaml': 'tag: 2.0.5' });
  await backend.runTask('poll-desired-state');

  const { code, stderr } = await cli('retry shop prod --wait');

  expect(stderr).toMatch(/Warning: .* prod to 2.0.5 .* overwrites it/);
  expect(code).toBe(0);
  expect(await remote.file('prod.yaml')).toContain('tag: 3.0.0');
});
