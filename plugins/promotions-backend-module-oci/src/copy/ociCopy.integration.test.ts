import { createMockDirectory } from '@backstage/backend-test-utils';
import { ArtifactInput } from '@promotions/backstage-plugin-promotions-common';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import {
  ImageRepository,
  RunningRegistry,
  startRegistry,
} from '@promotions/testkit/registry';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import ociModule from '..';
import { Cosign } from '../__testUtils__/Cosign';
import { ReferrersApi } from '../__testUtils__/ReferrersApi';
import { challenge, RegistryProxy } from '../__testUtils__/RegistryProxy';

jest.setTimeout(120_000);

const proxies = [1, 2, 3, 4].map(() => new RegistryProxy());
/** `storage` is granted as a host, and its repositories only for reading. */
const [build, release, storage, ungranted] = proxies;
const registries: RunningRegistry[] = [];
let backend: RunningBackend;
let cosign: Cosign;
let pipelineId: string;
let versions = 0;

afterAll(async () => {
  await backend?.stop();
  await Promise.all(registries.map(registry => registry.stop()));
  proxies.forEach(proxy => proxy.stop());
});
const directory = createMockDirectory();

/** The stages `any` and `untagged` take their settings from the version. */
function document() {
  const setting = (key: string) => `\${{ freight.metadata.${key} }}`;
  const settings = (...keys: string[]) =>
    Object.fromEntries(keys.map(key => [key, setting(key)]));
  const stage = (name: string, config: object, ...later: object[]) => ({
    name,
    freight: [{ origin: 'app', sources: { direct: true } }],
    promotion: {
      steps: [
        { uses: 'oci-copy', with: config, retry: { errorThreshold: 1 } },
        ...later,
      ],
    },
  });
  const shop = { from: `${build.url}/shop`, to: `${release.url}/prod/shop` };
  return JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'shop' },
    spec: {
      origins: [{ name: 'app' }],
      stages: [
        stage('any', settings('from', 'to', 'tag', 'overwrite')),
        stage('untagged', settings('from', 'to')),
        stage('prod', shop, {
          uses: 'oci-copy',
          with: { ...shop, from: `${shop.from}:missing` },
        }),
        {
          ...stage('guarded', { ...shop, ...settings('from', 'tag') }),
          environment: 'production',
        },
        stage('named', { ...shop, to: 'registry.example/prod/shop' }),
      ],
    },
  });
}

beforeAll(async () => {
  await Promise.all([storage.start(), ungranted.start()]);
  for (const [n, proxy] of [build, release].entries()) {
    registries.push(await startRegistry(directory.resolve(`registry-${n}`)));
    proxy.upstream = registries[n].url;
    await proxy.start();
  }
  cosign = await Cosign.withNewKey(directory.resolve('cosign'));
  const credentials = { username: 'robot', password: 'the-password' };
  const granted = [
    build.url,
    release.url,
    storage.url,
    'https://registry.example',
  ];
  const repositories = granted.map(url => ({
    url: `${url}/*`,
    allowLoopback: true,
    allowRegistryPush: url !== storage.url,
    credentials,
  }));
  const hosts = [{ host: new URL(storage.url).host, allowLoopback: true }];
  const owned = [release.url, 'https://registry.example'].map(url => ({
    url: `${url}/prod/*`,
    branches: ['*'],
  }));
  backend = await startBackend({
    features: [ociModule],
    documents: { shop: document() },
    config: {
      promotions: {
        grants: [{ name: 'registries', repositories, hosts }],
        environments: [{ name: 'production', owns: { repositories: owned } }],
      },
    },
  });
  pipelineId = (await backend.pipeline()).id;
}, 60_000);

beforeEach(() => {
  proxies.forEach(proxy => proxy.reset());
  release.referrersApi = undefined;
});

const repositoryOf = (proxy: RegistryProxy, path: string) =>
  new ImageRepository(`${proxy.upstream}/v2/${path}`);
const nameOf = (proxy: RegistryProxy, path: string) =>
  `${new URL(proxy.url).host}/${path}`;
const writesTo = (proxy: RegistryProxy) =>
  proxy.requests.filter(({ method }) => method === 'PUT' || method === 'POST');
const crane = async (...args: string[]) =>
  (await promisify(execFile)('crane', args)).stdout.trim();

async function createVersion(metadata: object, artifact?: ArtifactInput) {
  const { id } = await backend.client.createFreight(pipelineId, {
    artifacts: [
      { kind: 'generic', name: 'run', version: `${++versions}` },
      ...(artifact ? [artifact] : []),
    ],
    metadata: { overwrite: false, ...metadata },
    // Otherwise, a version with a missing image waits and never reaches the step.
    allowMissing: true,
  });
  return id;
}

/** Returns the copy step of the finished promotion. */
async function promote(stage: string, freight: string) {
  const { client } = backend;
  const request = { stage, freight };
  const { id } = (await client.createPromotion(pipelineId, request)).promotion!;
  await until(async () => (await client.getPromotion(id)).finishedAt);
  return { ...(await client.getPromotion(id)).steps[0], promotionId: id };
}

async function copy(config: object, artifact?: ArtifactInput) {
  const stage = 'tag' in config ? 'any' : 'untagged';
  return promote(stage, await createVersion(config, artifact));
}

/** Copies a tag to the same path in the other registry. */
const copyTag = (path: string, more: object = {}) =>
  copy({
    from: `${build.url}/${path}:1.0.0`,
    to: `${release.url}/${path}`,
    ...more,
  });

it("copies the version's image by digest, with all platforms and signatures, and the tag last", async () => {
  const source = repositoryOf(build, 'multi');
  const manifests = [
    await source.image(undefined, { platform: 'linux/amd64' }),
    await source.image(undefined, { platform: 'linux/arm64' }),
  ];
  const { digest } = await source.manifest('1.0.0', { manifests });
  const [from, to] = [build, release].map(proxy => nameOf(proxy, 'multi'));
  await cosign.sign(`${from}@${digest}`, 'bundle');
  await cosign.sign(`${from}@${manifests[1].digest}`, 'tag');
  const freight = await createVersion(
    { from: `http://${from}`, to: `http://${to}` },
    { kind: 'image', repository: from, tag: '1.0.0', digest },
  );
  await source.image('1.0.0');
  const run = () => promote('untagged', freight);

  expect(await run()).toMatchObject({
    state: 'Succeeded',
    output: { digest, tag: '1.0.0', reference: `${to}:1.0.0@${digest}` },
    left: [{ revision: digest }],
  });
  expect(writesTo(release).at(-1)?.url.pathname).toMatch(/manifests\/1.0.0$/);
  expect(await crane('digest', `${to}:1.0.0`)).toBe(digest);
  await crane('pull', '--format=oci', `${to}:1.0.0`, directory.resolve('pull'));
  await cosign.verify(`${to}:1.0.0`, 'bundle');
  await cosign.verify(`${to}@${manifests[1].digest}`, 'tag');

  release.reset();
  expect(await run()).toMatchObject({ state: 'Succeeded', left: [] });
  expect(writesTo(release)).toEqual([]);
}, 60_000);

it('uses an earlier copy if the source has lost the image, or is down', async () => {
  const source = repositoryOf(build, 'expired');
  const platform = await source.image(undefined);
  const { digest } = await source.manifest('1.0.0', { manifests: [platform] });
  const repository = nameOf(build, 'expired');
  const image = { kind: 'image', repository, tag: '1.0.0', digest } as const;
  const config = { from: `${build.url}/expired`, to: `${release.url}/expired` };
  const state = async (more: object = {}) =>
    (await copy({ ...config, ...more }, image)).state;
  expect(await state()).toBe('Succeeded');

  build.intercept = ({ url }) =>
    url.pathname.endsWith(platform.digest) && { status: 404 };
  expect(await state()).toBe('Succeeded');
  build.intercept = () => ({ status: 502 });
  expect(await state()).toBe('Succeeded');
  expect(await state({ tag: 'stable' })).toBe('Errored');
  build.intercept = () => ({ status: 404 });
  expect(await state({ tag: 'stable' })).toBe('Succeeded');
  expect(await crane('digest', nameOf(release, 'expired:stable'))).toBe(digest);
  expect(await state({ from: `${config.from}:1.0.0` })).toBe('Succeeded');
  expect(await state({ from: `${config.from}:stable` })).toBe('Errored');
  expect(await state({ to: `${release.url}/never-copied` })).toBe('Errored');
});

it('keeps the signatures that only the destination has', async () => {
  const { digest } = await repositoryOf(build, 'merged').image('1.0.0');
  await copyTag('merged');
  const [from, to] = [build, release].map(
    proxy => `${nameOf(proxy, 'merged')}@${digest}`,
  );
  const releaser = await Cosign.withNewKey(directory.resolve('releaser'));
  for (const format of ['tag', 'bundle'] as const) {
    await Promise.all([cosign.sign(from, format), releaser.sign(to, format)]);
  }
  expect((await copyTag('merged')).message).toContain('Copied to');
  for (const format of ['tag', 'bundle'] as const) {
    await Promise.all([cosign.verify(to, format), releaser.verify(to, format)]);
  }
}, 60_000);

it('repeats a copy to immutable tags after a second signature', async () => {
  const { digest } = await repositoryOf(build, 'frozen').image('1.0.0');
  const [from, to] = [build, release].map(
    proxy => `${nameOf(proxy, 'frozen')}@${digest}`,
  );
  const sign = (signer: Cosign) =>
    Promise.all([signer.sign(from, 'tag'), signer.sign(from, 'bundle')]);
  const refuseSignatureTags = (status: number) => {
    release.intercept = ({ method, url }) =>
      method === 'PUT' && url.pathname.includes('/sha256-') && { status };
  };
  await sign(cosign);
  refuseSignatureTags(400);
  expect((await copyTag('frozen')).message).toContain('rejected the push');
  release.reset();
  await copyTag('frozen');
  await sign(await Cosign.withNewKey(directory.resolve('auditor')));

  refuseSignatureTags(500);
  expect((await copyTag('frozen')).message).toContain('rejected the push');
  refuseSignatureTags(400);
  expect(await copyTag('frozen')).toMatchObject({
    state: 'Succeeded',
    message: expect.stringMatching(/Warning: .* move the tag sha256-\w+\.sig/),
  });
  await cosign.verify(to, 'tag');
}, 60_000);

it('copies referrers to and from a registry with the referrers API (simulated)', async () => {
  release.referrersApi = new ReferrersApi();
  const source = repositoryOf(build, 'referred');
  const { platform: _, ...subject } = await source.image('1.0.0');
  const config = await source.blob('application/vnd.oci.empty.v1+json', '{}');
  const manifests = await Promise.all(
    ['application/spdx+json', 'application/sarif+json'].map(artifactType =>
      source.manifest(undefined, { artifactType, config, layers: [], subject }),
    ),
  );
  const fallbackTag = subject.digest.replace(':', '-');
  await source.manifest(fallbackTag, { manifests });

  await copyTag('referred');
  expect(await crane('ls', nameOf(release, 'referred'))).toBe('1.0.0');
  await copy({
    from: `${release.url}/referred:1.0.0`,
    to: `${build.url}/returned`,
  });
  const listed = await crane(
    'manifest',
    `${nameOf(build, 'returned')}:${fallbackTag}`,
  );
  expect(JSON.parse(listed).manifests).toMatchObject(manifests);
});

it("copies the version's chart", async () => {
  const source = repositoryOf(build, 'chart');
  const { digest } = await source.manifest('1.0.0_7', {
    config: await source.blob('application/vnd.cncf.helm.config.v1+json', '{}'),
    layers: [await source.blob('application/octet-stream', 'chart')],
  });
  const repository = `oci://${nameOf(build, 'chart')}`;
  const step = await copy(
    { from: `${build.url}/chart`, to: `${release.url}/chart` },
    { kind: 'chart', repository, version: '1.0.0+7' },
  );
  expect(step.output).toMatchObject({ tag: '1.0.0_7', digest });
});

it('mounts blobs within a registry, with a token for both repositories', async () => {
  await repositoryOf(build, 'mounted').image('1.0.0');
  const scopes = 'repository:other:pull,push repository:mounted:pull';
  build.intercept = ({ url, headers }) => {
    if (url.pathname === '/token') {
      return { body: { token: url.searchParams.getAll('scope').join(' ') } };
    }
    return (
      url.pathname.startsWith('/v2/other/') &&
      headers.authorization !== `Bearer ${scopes}` &&
      challenge(
        `Bearer realm="${build.url}/token",scope="repository:other:pull"`,
      )
    );
  };
  const step = await copyTag('mounted', { to: `${build.url}/other` });
  expect(step.state).toBe('Succeeded');
  const transfers = build.requests.filter(
    ({ method, url }) =>
      url.pathname.includes('/blobs/') &&
      (method === 'GET' || method === 'PUT'),
  );
  expect(transfers).toEqual([]);
});

it('uploads a blob that the registry refuses to mount', async () => {
  await repositoryOf(build, 'unmounted').image('1.0.0');
  build.intercept = ({ url }) =>
    url.searchParams.has('mount') && { status: 403 };
  const step = await copyTag('unmounted', { to: `${build.url}/uploaded` });
  expect(step.state).toBe('Succeeded');
});

it('retags with one write, and moves a tag only with `overwrite`', async () => {
  const source = repositoryOf(build, 'retagged');
  const { digest } = await source.image('1.0.0');
  const old = await source.image('stable', { platform: 'linux/arm64' });
  const retag = { to: `${build.url}/retagged`, tag: 'stable' };

  expect(await copyTag('retagged', retag)).toMatchObject({
    state: 'Failed',
    message: expect.stringContaining(`stable already points to ${old.digest}`),
  });
  expect(writesTo(build)).toEqual([]);

  await copyTag('retagged', { ...retag, overwrite: true });
  expect(writesTo(build)).toHaveLength(1);
  expect(await crane('digest', nameOf(build, 'retagged:stable'))).toBe(digest);
});

it('does not move a tag that appears during the copy', async () => {
  await repositoryOf(build, 'raced').image('1.0.0');
  await repositoryOf(release, 'raced').image('1.0.0', {
    platform: 'linux/arm',
  });
  release.intercept = ({ url }) =>
    url.pathname.endsWith('/1.0.0') &&
    writesTo(release).length === 0 && { status: 404 };
  expect((await copyTag('raced')).message).toContain('already points to');
});

it('continues after a rejected upload, and skips the blobs that arrived', async () => {
  const source = repositoryOf(build, 'resumed');
  const layer = await source.blob('application/x-tar', 'x'.repeat(8_000_000));
  const config = await source.blob('application/json', '{}');
  await source.manifest('1.0.0', { config, layers: [layer] });
  await repositoryOf(release, 'resumed').blob('application/json', '{}');
  release.intercept = ({ method }) => method === 'PUT' && { status: 500 };
  expect((await copyTag('resumed')).state).toBe('Errored');
  expect(await repositoryOf(release, 'resumed').has('1.0.0')).toBe(false);

  release.reset();
  expect((await copyTag('resumed')).state).toBe('Succeeded');
  expect(
    writesTo(release).flatMap(({ url }) => url.searchParams.getAll('digest')),
  ).toEqual([layer.digest]);
});

it('explains a rejected push without quoting the response', async () => {
  await repositoryOf(build, 'denied').image('1.0.0');
  const errors = [{ code: 'DENIED', message: 'the-password' }];
  release.intercept = ({ method }) =>
    method === 'POST' && { status: 403, body: { errors } };
  expect((await copyTag('denied')).message).toContain(
    'rejected the push (HTTP 403, DENIED). Ask an administrator',
  );
});

it.each(['x', 'x'.repeat(5000)])(
  'fails if a blob does not have its declared size (%#)',
  async body => {
    await repositoryOf(build, 'damaged').image('1.0.0');
    build.intercept = ({ url }) => url.pathname.includes('/blobs/') && { body };
    expect((await copyTag('damaged')).message).toContain(
      'does not have its declared size',
    );
  },
);

it('explains a source that is missing or has no digest', async () => {
  expect((await copyTag('missing')).message).toContain('1.0.0 not found in');
  const bare = { from: `${build.url}/missing`, to: `${release.url}/missing` };
  expect((await copy(bare)).message).toContain('has no image or chart from');
  const repository = nameOf(build, 'missing');
  expect(
    (await copy(bare, { kind: 'image', repository, tag: '1' })).message,
  ).toContain('no valid digest');
});

it('uploads only to granted locations', async () => {
  await repositoryOf(build, 'granted').image('1.0.0');
  const elsewhere = await copyTag('granted', { to: `${ungranted.url}/shop` });
  expect(elsewhere.message).toContain('may not push to');
  release.intercept = ({ method }) =>
    method === 'POST' && { status: 202, headers: { location: ungranted.url } };
  expect((await copyTag('granted')).message).toContain(
    'may not reach the host',
  );
  expect(ungranted.requests).toEqual([]);
});

it('does not push with a grant for reading', async () => {
  await repositoryOf(build, 'read').image('1.0.0');
  const step = await copyTag('read', { to: `${storage.url}/read` });
  expect(step.message).toContain('allowRegistryPush: true');
  expect(storage.requests).toEqual([]);
});

it('sends no credentials to an upload location on another host', async () => {
  await repositoryOf(build, 'stored').image('1.0.0');
  release.intercept = ({ method, headers }) =>
    headers.authorization
      ? method === 'POST' && { status: 202, headers: { location: storage.url } }
      : challenge('Basic realm="release"');
  storage.intercept = () => ({ status: 500 });
  await copyTag('stored');
  expect(storage.requests[0].method).toBe('PUT');
  expect(storage.requests[0].headers.authorization).toBeUndefined();
});

describe('a repository that an environment owns', () => {
  it('makes the stages that name it members', async () => {
    const { stages } = await backend.client.getBoard(pipelineId);
    expect(
      stages
        .filter(it => it.environment)
        .map(({ name }) => name)
        .sort(),
    ).toEqual(['guarded', 'named', 'prod']);
  });

  it("does not receive another version under the approved version's tag", async () => {
    const source = repositoryOf(build, 'swapped');
    const { digest } = await source.image('1.0.0');
    await source.image('1.2.0', { platform: 'linux/arm64' });
    const repository = nameOf(build, 'swapped');
    const freight = await createVersion(
      { from: `${build.url}/swapped:1.2.0`, tag: '1.0.0' },
      { kind: 'image', repository, tag: '1.0.0', digest },
    );
    const step = await promote('guarded', freight);
    expect(step.message).toMatch(/^Wrong version: .*swapped:1\.2\.0/);
    expect(writesTo(release)).toEqual([]);
  });

  it('is refused to other stages', async () => {
    await repositoryOf(build, 'owned').image('1.0.0');
    const step = await copyTag('owned', { to: `${release.url}/prod/owned` });
    expect(step.message).toContain('belongs to the environment production');
    expect(writesTo(release)).toEqual([]);
  });

  it('is written by promotions but not previews, is logged although a later step fails, and is not written again by a retry', async () => {
    const { client } = backend;
    const { digest } = await repositoryOf(build, 'shop').image('1.0.0');
    const repository = nameOf(build, 'shop');
    const freight = await createVersion(
      {},
      { kind: 'image', repository, digest },
    );
    const request = { stage: 'prod', freight };
    const preview = await client.previewPromotion(pipelineId, request);
    expect(preview.stoppedBefore).toBe('step-1');
    expect(release.requests).toEqual([]);

    const { promotionId } = await promote('prod', freight);
    expect(await repositoryOf(release, 'prod/shop').has(digest)).toBe(true);
    const { items } = await client.listChangeLog({});
    expect(items.find(({ id }) => id === promotionId)).toMatchObject({
      environments: ['production'],
      outcome: 'Errored',
    });
    expect(await client.getPromotion(promotionId)).toMatchObject({
      desiredState: 'Changed',
    });

    const retry = (await client.retryPromotion(promotionId)).promotion!;
    await until(async () => (await client.getPromotion(retry.id)).finishedAt);
    expect(
      (await client.getPromotion(retry.id)).steps[0].reusedFrom,
    ).toBeDefined();
  });
});
