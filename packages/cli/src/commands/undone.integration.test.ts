import { until } from '@promotions/testkit/engine';
import { GitBackend, startGitBackend } from '../__testUtils__/gitBackend';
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

let remote: GitBackend['remote'];
let cli: GitBackend['cli'];
let stop: GitBackend['stop'];

beforeAll(async () => {
  ({ remote, cli, stop } = await startGitBackend(pipelineDocument));
});

afterAll(() => stop());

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
