import { freightVersion } from '@promotions/backstage-plugin-promotions-common';
import { until } from '@promotions/testkit/engine';
import { reportDeployment } from '@promotions/testkit/http';
import { Addresses, Shop, startShop } from './Shop';

const CLUSTER = { name: 'cluster', secret: 'the-secret-of-the-cluster' };
const STAGES = ['staging', 'prod'].map(name => ({
  name,
  promotion: { strategy: 'external' },
}));

let shop: Shop;
let addresses: Addresses;

beforeAll(async () => {
  shop = await startShop({
    pipelines(given) {
      addresses = given;
      return {
        arrival: { stages: STAGES },
        picky: { stages: STAGES },
        bot: { stages: STAGES },
      };
    },
    config: () => ({
      // Only a report can cause a poll during the tests.
      discovery: { interval: '1h' },
      senders: [{ name: CLUSTER.name, secrets: [CLUSTER.secret] }],
    }),
  });
});
afterAll(() => shop?.stop());

async function listVersions(name: string) {
  return (await shop.client.listFreight(name, {})).items.map(freightVersion);
}

/** Subscribes to an image that already has tags, and returns their digests. */
async function subscribe(name: string, origin: object, image: object = {}) {
  const digests: Record<string, string> = {};
  for (const tag of ['0.9.0', '1.0.0', '1.1.0', '1.2.0', '1.3.0']) {
    digests[tag] = await shop.push(name, tag);
  }
  const repository = `${addresses.registry}/acme/${name}`;
  const subscriptions = [{ image: { repository, ...image } }];
  await shop.declare(name, {
    origins: [{ name: 'default', subscriptions, ...origin }],
    stages: STAGES,
  });
  await until(async () => (await listVersions(name)).length > 0);
  return digests;
}

const report = (name: string, stage: string, revision: string) =>
  reportDeployment(shop.backend.url, CLUSTER, {
    entityRef: `component:default/${name}`,
    stage,
    target: stage,
    revision,
  });

async function deploy(name: string, stage: string, tag: string) {
  await report(name, stage, tag);
  return until(async () => {
    const { items } = await shop.client.listFreight(name, {});
    return items.find(
      it => freightVersion(it) === tag && it.status.verifiedIn[stage],
    );
  });
}

it('creates the older versions that external stages run, in their order', async () => {
  const digests = await subscribe('arrival', { order: 'Arrival' });

  expect(await deploy('arrival', 'prod', '1.0.0')).toMatchObject({
    createdBy: 'origin:default',
    artifacts: [{ digest: digests['1.0.0'] }],
  });
  await deploy('arrival', 'staging', '1.2.0');
  expect(await listVersions('arrival')).toEqual(['1.3.0', '1.2.0', '1.0.0']);

  await shop.push('arrival', '1.4.0');
  await deploy('arrival', 'staging', '1.4.0');
  expect((await listVersions('arrival'))[0]).toBe('1.4.0');
});

it('names the commit of each release, also if git was not polled in between', async () => {
  const commit = (tag: string) =>
    shop.remote.commit(`Set ${tag}`, { 'bot/prod.yaml': `tag: ${tag}\n` });
  await commit('1.0.0');
  await shop.declare('bot', {
    promotion: {
      strategy: 'external',
      repository: addresses.git,
      update: { path: 'bot/prod.yaml', set: { tag: '${{ freight.version }}' } },
    },
    stages: [{ name: 'prod' }],
  });
  await shop.stageWhen('bot', 'prod', it => it.desired?.[0].value);
  await deploy('bot', 'prod', '1.0.0');

  const findLogged = (tag: string) =>
    until(async () => {
      const { items } = await shop.client.listChangeLog({
        category: 'writes',
      });
      return items.find(it => it.versions?.[0] === tag && it.commits);
    });
  for (const tag of ['1.1.0', '1.2.0']) {
    const hash = await commit(tag);
    await deploy('bot', 'prod', tag);
    expect((await findLogged(tag)).commits).toMatchObject([{ commit: hash }]);
  }
});

it('does not create a version that the origin excludes', async () => {
  await subscribe(
    'picky',
    { criteria: "freight.images.picky.tag != '1.1.0'" },
    { constraint: '>=1.0.0' },
  );
  await report('picky', 'prod', '0.9.0');
  await report('picky', 'staging', '1.1.0');
  await deploy('picky', 'staging', '1.2.0');
  await report('picky', 'prod', '1.1.0');
  await deploy('picky', 'staging', '1.0.0');

  expect(await listVersions('picky')).toEqual(['1.3.0', '1.2.0', '1.0.0']);
  expect((await shop.stage('picky', 'prod')).findings).toMatchObject([
    { kind: 'unknownVersion' },
  ]);
});
