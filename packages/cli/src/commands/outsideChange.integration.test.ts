import { mockCredentials } from '@backstage/backend-test-utils';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { Remote } from '@promotions/testkit/git';
import { runCli } from '../__testUtils__/runCli';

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

let remote: Remote;
let backend: RunningBackend;

beforeAll(async () => {
  remote = await Remote.start({}, { 'prod.yaml': 'tag: 0.9.0\n' });
  const repositories = [
    { url: remote.url, paths: ['**'], allowLoopback: true },
  ];
  backend = await startBackend({
    features: [gitModule],
    documents: { shop: pipelineDocument(remote.url) },
    config: { promotions: { grants: [{ name: 'git', repositories }] } },
  });
});

afterAll(async () => {
  await backend.stop();
  await remote.stop();
});

const cli = (line: string) =>
  runCli(line.split(' '), {
    env: {
      PROMOTIONS_URL: backend.baseUrl,
      PROMOTIONS_TOKEN: mockCredentials.service.token(),
    },
  });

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
      { desired, actual: { version: '1.0.0', source: 'desired' } },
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
  expect((await cli('status shop')).stdout).toMatch(/2.0.0 +Verified$/m);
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
