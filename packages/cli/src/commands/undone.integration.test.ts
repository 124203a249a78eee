import { mockCredentials } from '@backstage/backend-test-utils';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { Remote } from '@promotions/testkit/git';
import { runCli } from '../__testUtils__/runCli';
import { ExitCode } from '../exitCodes';

/** No deployment is ever reported, so 2.0.0 waits after its push. */
const pipelineDocument = (url: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - name: prod
      targets: [name: eu]
      promotion:
        steps:
          - { uses: git-clone, with: { url: '${url}' } }
          - { uses: yaml-update, with: { path: prod.yaml, set: { tag: '\${{ freight.version }}' } } }
          - uses: git-commit
          - uses: git-push
          - { uses: wait-for-deployment, if: "freight.version == '2.0.0'" }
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

const inGit = (version: string) =>
  until(async () => (await remote.file('prod.yaml'))?.includes(version));

it('fails a job whose promotion gives way to a rollback', async () => {
  await cli('create-version shop --artifact app=1.0.0');
  await cli('create-version shop --artifact app=2.0.0');
  await cli('promote shop prod 1.0.0');
  await inGit('1.0.0');
  const job = cli('promote shop prod 2.0.0 --wait');
  await inGit('2.0.0');

  await cli('rollback shop prod 1.0.0');

  const { code, stderr } = await job;
  expect(stderr).toContain('2.0.0 was superseded in prod');
  expect(code).toBe(ExitCode.failed);
  await inGit('1.0.0');
});
