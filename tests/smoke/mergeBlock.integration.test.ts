import { mockCredentials } from '@backstage/backend-test-utils';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import githubModule from '@promotions/backstage-plugin-promotions-backend-module-github';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { TestGithub } from '@promotions/testkit/github';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports -- the package exports no code
import { runCli } from '../../packages/cli/src/__testUtils__/runCli';

const pipeline = (url: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - name: prod
      progressDeadline: 1s
      promotion:
        strategy: pull-request
        repository: ${url}
        update: { path: values.yaml, set: { tag: '\${{ freight.version }}' } }
`;

let github: TestGithub;
let backend: RunningBackend;

beforeAll(async () => {
  github = await TestGithub.start();
  await github.repo.commit({ 'values.yaml': 'tag: 1.0.0\n' });
  backend = await startBackend({
    features: [gitModule, githubModule],
    documents: { shop: pipeline(github.cloneUrl) },
    config: {
      integrations: { github: [github.integration] },
      promotions: {
        grants: [{ name: 'git', repositories: [github.grant] }],
        limits: { drain: '1s' },
      },
    },
  });
});

afterAll(async () => {
  await backend.stop();
  await github.stop();
});

const cli = (line: string) =>
  runCli(line.split(' '), {
    env: {
      PROMOTIONS_URL: backend.baseUrl,
      PROMOTIONS_TOKEN: mockCredentials.user.token(),
    },
  });

const statusWith = (text: string) =>
  until(async () => {
    const { stdout } = await cli('status shop');
    return stdout.includes(text) && stdout;
  });

it('tells nobody to merge during a freeze, until the command line overrides it', async () => {
  await cli('create-version shop --artifact app=2.0.0');
  await cli('promote shop prod 2.0.0');
  await statusWith('Review and merge');
  expect((await cli('override shop prod --reason Fix')).stderr).toContain(
    'No freeze or window blocks a pull request for prod.',
  );

  await backend.client.createFreeze({
    name: 'stop',
    reason: 'Inventory',
    windows: [{ from: '2020-01-01T00:00:00Z' }],
  });
  await until(async () => github.repo.pulls[0].draft);
  // Longer than the progress deadline.
  await new Promise(resolve => setTimeout(resolve, 1_500));
  const status = await statusWith('Merge blocked');
  const why = (await cli('why shop prod')).stdout;
  for (const text of [status, why]) {
    expect(text.match(/Frozen until/g)).toHaveLength(1);
    expect(text).not.toMatch(/Review and merge|stalled/);
  }

  expect(await cli('override shop prod --reason Fix')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('Overrode freeze/stop.'),
  });
  await statusWith('Review and merge');
  expect(github.repo.pulls[0].draft).toBe(false);
});
