import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { Remote } from '@promotions/testkit/git';
import { parse } from 'yaml';
import { readPage } from './lib/pages';

/* Follows the hotfix guide with its own document and configuration. */

const STAGES = ['staging', 'hotfix-test', 'prod'];
const MANAGERS = 'group:default/release-managers';
const digest = (digit: number) => `sha256:${String(digit).repeat(64)}`;

let remote: Remote;
let backend: RunningBackend;
let client: PromotionsClient;
let id: string;
const ids: Record<string, string> = {};

beforeAll(async () => {
  remote = await Remote.start(
    {},
    Object.fromEntries(
      STAGES.map(name => [`${name}/values.yaml`, 'image:\n  tag: none\n']),
    ),
  );
  const [document, config] = readPage('docs/guides/hotfixes.md').blocks.map(
    ({ text }) =>
      text.replaceAll('https://git.example.com/deploy.git', remote.url),
  );
  const apiVersion = 'backstage.io/v1alpha1';
  backend = await startBackend({
    features: [gitModule],
    documents: { shop: document },
    entities: [
      {
        apiVersion,
        kind: 'Group',
        metadata: { name: 'release-managers', namespace: 'default' },
        relations: [{ type: 'hasMember', targetRef: 'user:default/rita' }],
      },
      {
        apiVersion,
        kind: 'User',
        metadata: { name: 'rita', namespace: 'default' },
        relations: [{ type: 'memberOf', targetRef: MANAGERS }],
      },
    ],
    config: {
      promotions: {
        ...parse(config).promotions,
        grants: [
          {
            name: 'git',
            repositories: [
              { url: remote.url, paths: STAGES, allowLoopback: true },
            ],
          },
        ],
      },
    },
  });
  client = backend.as('ada');
  ({ id } = await backend.pipeline());
});

afterAll(async () => {
  await backend?.stop();
  await remote?.stop();
});

async function build(origin: string, tag: string, content: number) {
  const freight = await client.createFreight(id, {
    origin,
    artifacts: [
      { kind: 'image', repository: 'acme/shop', tag, digest: digest(content) },
    ],
  });
  ids[tag] = freight.id;
  return freight;
}

const stageOf = async (name: string) =>
  (await client.getBoard(id)).stages.find(stage => stage.name === name)!;

const verified = (tag: string, stage: string) =>
  until(async () => {
    const { status } = await client.getFreight(id, ids[tag]);
    return stage in status.verifiedIn;
  });

async function openInProd(tag: string) {
  const { items } = await client.getDecisions(id, {
    stage: 'prod',
    freight: ids[tag],
  });
  return items[0].requirements.filter(({ status }) => status !== 'Met');
}

const approve = (user: string, tag: string, gate: string) =>
  backend.as(user).approve(id, {
    stage: 'prod',
    freight: ids[tag],
    gate,
    decision: 'approve',
  });

async function runningIn(tag: string) {
  const { items } = await client.findVersions({ search: tag });
  return items[0].freight[0].places
    .filter(({ state }) => state === 'runs' || state === 'reported')
    .map(({ stage }) => stage);
}

it('takes releases through staging', async () => {
  await build('release', '1.9.0', 1);
  await verified('1.9.0', 'staging');
  await approve('ben', '1.9.0', 'sign-off');
  await verified('1.9.0', 'prod');
  await build('release', '2.0.0', 2);
  await verified('2.0.0', 'staging');
  expect(await openInProd('2.0.0')).toMatchObject([{ id: 'sign-off' }]);
});

it('ships a patch past staging once a release manager approves it', async () => {
  expect(await build('hotfix', '1.9.1', 3)).toMatchObject({
    origin: 'release',
    via: 'hotfix',
  });
  await verified('1.9.1', 'hotfix-test');
  expect(await openInProd('1.9.1')).toMatchObject([
    { id: 'route/hotfix-approved', status: 'Waiting' },
  ]);
  await expect(
    approve('ben', '1.9.1', 'route/hotfix-approved'),
  ).rejects.toThrow();
  await approve('rita', '1.9.1', 'route/hotfix-approved');
  await verified('1.9.1', 'prod');

  expect(await remote.file('prod/values.yaml')).toContain('1.9.1');
  expect(await remote.file('staging/values.yaml')).toContain('2.0.0');
  expect(await stageOf('prod')).toMatchObject({
    current: [{ freight: ids['1.9.1'] }],
    suggestion: { freight: ids['2.0.0'] },
    queue: [],
  });
  expect(await runningIn('1.9.0')).toEqual([]);
  expect(await runningIn('1.9.1')).toEqual(['hotfix-test', 'prod']);
});

it('does not let a release skip staging under another tag', async () => {
  await build('hotfix', '1.9.2', 2);
  await verified('1.9.2', 'hotfix-test');
  expect(await openInProd('1.9.2')).toContainEqual(
    expect.objectContaining({
      id: 'route/staged',
      status: 'Unmet',
      message:
        'Blocked until verified in environment staging. Not a hotfix: it is the same build as 2.0.0.',
    }),
  );
});

it('lets the release follow, and rolls it back to the hotfix', async () => {
  await approve('ben', '2.0.0', 'sign-off');
  await verified('2.0.0', 'prod');
  expect(await stageOf('prod')).toMatchObject({
    current: [{ freight: ids['2.0.0'] }],
    rollback: { freight: ids['1.9.1'], verdict: 'Eligible' },
  });
  const { items } = await client.listPromotions(id, { stage: 'prod' });
  expect(items.map(({ freight, rollbackOf }) => [freight, rollbackOf])).toEqual(
    ['2.0.0', '1.9.1', '1.9.0'].map(tag => [[ids[tag]], undefined]),
  );
});

it.each([
  ['2.0.0-hotfix.1', 5],
  ['fix-login', 6],
])(
  'ships %s as a hotfix of 2.0.0, which does not return',
  async (tag, content) => {
    await build('hotfix', tag, content);
    await verified(tag, 'hotfix-test');
    await approve('rita', tag, 'route/hotfix-approved');
    await verified(tag, 'prod');
    expect(await stageOf('prod')).toMatchObject({
      current: [{ freight: ids[tag] }],
      suggestion: { freight: ids[tag] },
      holds: [],
      queue: [],
    });
  },
);
