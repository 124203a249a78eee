import { createMockDirectory } from '@backstage/backend-test-utils';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import {
  createDiscoveryTrigger,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import {
  ImageRepository,
  RunningRegistry,
  startRegistry,
} from '@promotions/testkit/registry';
import ociModule from '..';
import { Cosign } from '../__testUtils__/Cosign';
import { RegistryProxy } from '../__testUtils__/RegistryProxy';

/* Releases to a production in which a policy requires a signature. */

const TAG = '${{ freight.images.app.tag }}';
const DIGEST = '${{ freight.images.app.digest }}';
const EMPTY = 'image: { tag: none }\n';

const proxy = new RegistryProxy();
const ci = new RegistryProxy();
const trigger = createDiscoveryTrigger();
let registry: RunningRegistry;
let remote: BareRemote;
let backend: RunningBackend;
let cosign: Cosign;

afterAll(async () => {
  await backend?.stop();
  await Promise.all([registry?.stop(), remote?.stop()]);
  [proxy, ci].forEach(server => server.stop());
});
const directory = createMockDirectory();

const nameOf = (path: string) => `${new URL(proxy.url).host}/${path}`;
const repositoryOf = (path: string) =>
  new ImageRepository(`${registry.url}/v2/${path}`);

function documents() {
  const clone = { uses: 'git-clone', with: { url: remote.url } };
  const post = (path: string, json?: object) => ({
    uses: 'http',
    with: { method: 'POST', url: `${ci.url}${path}`, json },
  });
  const job = post(`/${TAG}`);
  const commit = (name: string, set: object) => [
    clone,
    { uses: 'yaml-update', with: { path: `${name}.yaml`, set } },
    { uses: 'git-commit', with: { message: 'Deploy' } },
    { uses: 'git-push', retry: { errorThreshold: 1 } },
  ];
  const copy = { from: `${proxy.url}/copied`, to: `${proxy.url}/prod/copied` };
  const steps = {
    tag: commit('tag', { 'image.tag': TAG }),
    digest: [
      ...commit('digest', { 'image.tag': `${TAG}@${DIGEST}` }),
      post('/chat', { text: TAG }),
    ],
    job: [job, post('/chat', { text: DIGEST })],
    mixed: [...commit('mixed', { 'image.tag': 'none' }), job],
    notes: [
      clone,
      { uses: 'file-write', with: { path: 'notes.txt', content: DIGEST } },
      ...commit('notes', { 'image.tag': TAG }).slice(1),
    ],
    copied: [
      { uses: 'oci-copy', with: copy },
      ...commit('copied', { 'image.tag': TAG }),
    ],
  };
  const subscriptions = [{ image: { repository: copy.from, name: 'app' } }];
  return Object.fromEntries(
    Object.entries(steps).map(([name, list]) => [
      name,
      JSON.stringify({
        apiVersion: 'promotions/v1alpha1',
        kind: 'Pipeline',
        metadata: { name },
        spec: {
          origins: [
            { name: 'app', ...(name === 'copied' && { subscriptions }) },
          ],
          stages: [
            {
              name: 'prod',
              environment: 'production',
              promotion: { steps: list },
            },
          ],
        },
      }),
    ]),
  );
}

beforeAll(async () => {
  registry = await startRegistry(directory.resolve('registry'));
  proxy.upstream = registry.url;
  await Promise.all([proxy.start(), ci.start()]);
  ci.intercept = () => ({ status: 200 });
  cosign = await Cosign.withNewKey(directory.resolve('cosign'));
  remote = await BareRemote.start(
    {},
    Object.fromEntries(
      ['tag', 'digest', 'copied', 'mixed', 'notes'].map(it => [
        `${it}.yaml`,
        EMPTY,
      ]),
    ),
  );
  const check = { uses: 'signature', with: { key: 'release' }, ttl: '2s' };
  const repositories = [
    { url: `${proxy.url}/*`, allowLoopback: true, allowRegistryPush: true },
    { url: remote.url, paths: ['**'], allowLoopback: true },
  ];
  const hosts = [{ host: new URL(ci.url).host, allowLoopback: true }];
  backend = await startBackend({
    features: [gitModule, ociModule, trigger.module],
    documents: documents(),
    config: {
      promotions: {
        oci: {
          signingKeys: [{ name: 'release', publicKey: cosign.publicKey }],
        },
        grants: [{ name: 'all', repositories, hosts }],
        environments: [{ name: 'production' }],
        policies: [
          {
            name: 'supply',
            environments: ['production'],
            gates: [{ name: 'signed', check }],
          },
        ],
      },
    },
  });
}, 60_000);

beforeEach(() => proxy.reset());

async function open(name: string) {
  const { client } = backend;
  const entityRef = `component:default/${name}`;
  const [{ id }] = (await client.listPipelines({ entityRef })).items;
  const repository = nameOf(name);
  return {
    id,
    async pushSigned(tag: string) {
      const { digest } = await repositoryOf(name).image(tag);
      await cosign.sign(`${repository}@${digest}`, 'bundle');
      return digest;
    },
    async create(tag: string, digest: string) {
      const artifact = {
        kind: 'image',
        name: 'app',
        repository,
        tag,
        digest,
      } as const;
      return (await client.createFreight(id, { artifacts: [artifact] })).id;
    },
    async promote(freight: string) {
      const request = { stage: 'prod', freight, request: true };
      const { promotion } = await client.createPromotion(id, request);
      await until(
        async () => (await client.getPromotion(promotion!.id)).finishedAt,
      );
      return client.getPromotion(promotion!.id);
    },
    warnings: async () =>
      (await client.getDocumentWarnings(id)).warnings
        .map(it => it.message)
        .filter(message => message.includes('signature')),
  };
}

describe('a stage that writes only the tag', () => {
  it('gets a warning, and does not push a tag that has moved', async () => {
    const { pushSigned, create, promote, warnings } = await open('tag');
    expect(await warnings()).toEqual([
      expect.stringContaining('writes the tag without its digest'),
    ]);
    const first = await create('1.0.0', await pushSigned('1.0.0'));
    expect((await promote(first)).phase).toBe('Succeeded');

    const signed = await pushSigned('1.1.0');
    const freight = await create('1.1.0', signed);
    const { digest } = await repositoryOf('tag').image('1.1.0');
    expect((await promote(freight)).message).toContain(
      `tag:1.1.0 points to ${digest}, but the signature was checked for ${signed}.`,
    );
    expect(await remote.file('tag.yaml')).toContain('1.0.0');
  });

  it('does not push a tag that the registry does not confirm', async () => {
    const { pushSigned, create, promote } = await open('tag');
    const signed = await pushSigned('2.0.0');
    const freight = await create('2.1.0', signed);
    const problem = async () => (await promote(freight)).message;
    expect(await problem()).toContain('2.1.0 is not in the registry');

    proxy.intercept = ({ url }) =>
      url.pathname.endsWith('/2.1.0') && { status: 502 };
    expect(await problem()).toContain('Cannot confirm that');
    expect(await remote.file('tag.yaml')).not.toContain('2.1.0');
  });

  it.each([
    ['to a CI job, although a message has the digest', 'job'],
    ['to a CI job after a push', 'mixed'],
    ['to git, although release notes have the digest', 'notes'],
  ])('does not send a tag that has moved %s', async (_, name) => {
    const { pushSigned, create, promote } = await open(name);
    const freight = await create('1.0.0', await pushSigned('1.0.0'));
    await repositoryOf(name).image('1.0.0');
    expect((await promote(freight)).message).toContain(
      `${name}:1.0.0 points to`,
    );
    expect(ci.requests).toEqual([]);
  });
});

it('deploys by digest after the tag has moved', async () => {
  const { pushSigned, create, promote, warnings } = await open('digest');
  expect(await warnings()).toEqual([]);
  const signed = await pushSigned('main');
  const freight = await create('main', signed);
  await repositoryOf('digest').image('main');
  expect((await promote(freight)).phase).toBe('Succeeded');
  expect(await remote.file('digest.yaml')).toContain(`main@${signed}`);
});

it('rolls back to a copy after the build registry has deleted the image', async () => {
  const { id, pushSigned, create, promote } = await open('copied');
  const { client } = backend;
  const poll = await trigger.open(client, 'copied');
  const ids: string[] = [];
  let first = '';
  for (const tag of ['1.0.0', '1.1.0']) {
    const digest = await pushSigned(tag);
    first ||= digest;
    await poll(({ board }) => board.freight.length > ids.length);
    ids.push(await create(tag, digest));
    await promote(ids.at(-1)!);
    await until(
      async () =>
        (await client.getFreight(id, ids.at(-1)!)).status.verifiedIn.prod,
    );
  }
  const deleted = new RegExp(`^/v2/copied/.*(1\\.0\\.0|${first.slice(7)})`);
  proxy.intercept = ({ url }) =>
    url.pathname === '/v2/copied/tags/list'
      ? { body: { tags: ['1.1.0'] } }
      : deleted.test(url.pathname) && { status: 404 };
  const { board } = await poll(view =>
    view.board.freight.some(it => it.withdrawn),
  );

  expect(board.stages[0].rollback).toMatchObject({ freight: ids[0] });
  expect(board.stages[0].rollback).not.toHaveProperty('warnings');
  expect((await promote(ids[0])).phase).toBe('Succeeded');
  expect(await remote.file('copied.yaml')).toContain('1.0.0');
});
