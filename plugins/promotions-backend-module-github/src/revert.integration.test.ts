import { FreightChanges } from '@promotions/backstage-plugin-promotions-common';
import { until } from '@promotions/testkit/engine';
import { TestGithub } from '@promotions/testkit/github';
import { GithubBackend, startGithubBackend } from './__testUtils__/Backend';

let github: TestGithub;
let backend: GithubBackend;
let id: string;

const documentOf = (url: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  stages:
    - name: prod
      gates: [{ name: ok, approval: { count: 1 } }]
      promotion:
        strategy: pull-request
        merge: true
        repository: ${url}
        update: { path: prod.yaml, set: { tag: '\${{ freight.version }}' } }
`;

beforeAll(async () => {
  github = await TestGithub.start();
  const repository = github.cloneUrl;
  await github.repo.commit({
    'promotions.yaml': documentOf(repository),
    'prod.yaml': 'tag: legacy\n',
  });
  backend = await startGithubBackend(github);
  id = (await backend.pipeline()).id;
  for (const tag of ['1.0.0', '1.1.0', '1.1.1', '1.1.2']) {
    const commit = await github.repo.commit(
      { tag },
      { message: `Build ${tag}` },
    );
    await backend.client.createFreight(id, {
      artifacts: [{ kind: 'commit', name: 'app', repository, commit, tag }],
    });
  }
});
afterAll(async () => {
  await backend?.stop();
  await github.stop();
});

const request = async (freight: string) => {
  const body = { stage: 'prod', freight, request: true };
  return (await backend.client.createPromotion(id, body)).promotion!.id;
};
const outcomeOf = async (promotion: string) =>
  (await backend.client.getPromotion(promotion)).outcome;
const approve = async (freight: string, promotion: string) => {
  await backend
    .as('rita')
    .approve(id, { stage: 'prod', freight, gate: 'ok', decision: 'approve' });
  await until(async () => (await outcomeOf(promotion))?.state === 'Succeeded');
};
const inbox = async () => (await backend.as('rita').listInbox()).items;
const changes = (freight: string) =>
  backend.client.getChanges(id, { stage: 'prod', freight });
const count = ({ repositories }: FreightChanges) =>
  repositories[0].commits.length;
const shipped = async (promotion: string) =>
  count((await backend.client.getPromotionChanges(promotion)).source[0]);

it('compares with what git has, before the first release and after a revert', async () => {
  await backend.runTask('poll-desired-state');
  await until(async () => (await changes('1.1.1')).fromValue === 'legacy');
  const bad = await request('1.1.1');
  expect(await inbox()).toMatchObject([{ replacesValue: 'legacy' }]);
  await approve('1.1.1', bad);
  expect((await backend.client.getPromotion(bad)).replacesValue).toBe('legacy');

  const fix = await request('1.1.2');
  expect(await shipped(fix)).toBe(1);
  await github.repo.commit({ 'prod.yaml': 'tag: 1.0.0\n' });
  await backend.runTask('poll-desired-state');

  expect(count(await changes('1.1.2'))).toBe(3);
  expect(count(await changes('1.1.1'))).toBe(2);
  expect(count(await changes('1.0.0'))).toBe(0);
  expect(await shipped(fix)).toBe(3);
  expect(await inbox()).toMatchObject([
    { replaces: { artifacts: [{ tag: '1.0.0' }] } },
  ]);

  await approve('1.1.2', fix);
  expect(github.repo.pulls[1].body?.match(/Build/g)).toHaveLength(3);
  expect(await shipped(fix)).toBe(3);
  expect(await outcomeOf(bad)).toMatchObject({
    state: 'RolledBack',
    message: expect.stringMatching(/^Rolled back by hand.* to 1.0.0/),
  });
});
