import { until } from '@promotions/testkit/engine';
import { TestGithub } from '@promotions/testkit/github';
import { GithubBackend, startGithubBackend } from './__testUtils__/Backend';

jest.setTimeout(120_000);

let github: TestGithub;
let backend: GithubBackend;
let pipeline: string;
const hashes: Record<string, string> = {};

const stage = (name: string) => `
    - name: ${name}
      freight: [{ origin: app, sources: { direct: true } }]
      promotion:
        steps: [{ uses: set-metadata, with: { set: { seen: true } } }]`;

const DOCUMENT = `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  origins: [{ name: app }]
  stages:${['dev', 'staging', 'prod', 'unused'].map(stage).join('')}
`;

async function commit(message: string, options = {}) {
  hashes[message] = await github.repo.commit(
    { change: message },
    { message, ...options },
  );
  return hashes[message];
}

async function release(tag: string, hash: string, stageName?: string) {
  const { client } = backend;
  const repository = github.cloneUrl;
  const { id: freight } = await client.createFreight(pipeline, {
    artifacts: [{ kind: 'commit', name: 'app', repository, commit: hash, tag }],
  });
  if (stageName) {
    const { promotion } = await client.createPromotion(pipeline, {
      stage: stageName,
      freight,
    });
    await until(
      async () =>
        (await client.getPromotion(promotion!.id)).phase === 'Succeeded',
    );
  }
}

async function find(search: string) {
  const { items } = await backend.client.findCommits({ search });
  return items.map(({ subject, first, stages }) =>
    [
      `${subject} first in ${first.version}`,
      ...stages.map(it => `${it.stage} ${it.state} ${it.versions}`.trim()),
    ].join(', '),
  );
}

describe('the commits inside versions', () => {
  beforeAll(async () => {
    github = await TestGithub.start();
    const base = await github.repo.commit({ 'promotions.yaml': DOCUMENT });
    backend = await startGithubBackend(github);
    pipeline = (await backend.pipeline()).id;
    await release('v1.0.0', base, 'prod');
    await commit('Fix rounding in totals');
    await release('v1.1.0', await commit('Add gift cards'));
    await release('v1.2.0', await commit('Add 100% discounts'), 'dev');
    const hotfix = await commit('Fix a crash', { branch: 'fix', from: base });
    await release('v1.2.1', hotfix, 'staging');
    await backend.runTask('index-commits');
  });
  afterAll(async () => {
    await backend?.stop();
    await github.stop();
  });

  it('are found by hash, URL or title, and a newer hotfix may lack them', async () => {
    const hash = hashes['Fix rounding in totals'];
    for (const search of [
      hash.slice(0, 7),
      `https://github.com/acme/shop/commit/${hash}`,
      'TOTALS round',
    ]) {
      expect(await find(search)).toEqual([
        'Fix rounding in totals first in v1.1.0, dev included v1.2.0, staging missing v1.2.1, prod missing v1.0.0, unused unknown',
      ]);
    }
    expect(await find('crash')).toEqual([
      'Fix a crash first in v1.2.1, dev missing v1.2.0, staging included v1.2.1, prod missing v1.0.0, unused unknown',
    ]);
  });

  it('do not match wildcards', async () => {
    expect(await find('%')).toEqual([expect.stringMatching(/^Add 100%/)]);
    expect(await find('f_x')).toEqual([]);
  });

  it('are listed between any two versions', async () => {
    const compare = async (from: string, to: string) => {
      const { repositories } = await backend.client.compareFreight(pipeline, {
        from,
        to,
      });
      const [{ direction, commits }] = repositories;
      return [direction, ...commits.map(({ subject }) => subject)];
    };
    expect(await compare('v1.0.0', 'v1.1.0')).toEqual([
      'forward',
      'Add gift cards',
      'Fix rounding in totals',
    ]);
    expect(await compare('v1.2.0', 'v1.1.0')).toEqual([
      'back',
      'Add 100% discounts',
    ]);
    await expect(compare('v1.0.0', 'v9')).rejects.toThrow(/404/);
  });
});
