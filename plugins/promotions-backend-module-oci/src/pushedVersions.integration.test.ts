import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { createRegistryFixture } from './__testUtils__/RegistryFixture';

const COMMIT = 'a'.repeat(40);

const fixture = createRegistryFixture({
  origins: url => ({
    ...Object.fromEntries(
      ['early', 'late', 'outage', 'listed', 'mistyped'].map(name => [
        name,
        {
          subscriptions: [
            { image: { repository: `${url}/acme/${name}`, name: 'app' } },
          ],
        },
      ]),
    ),
    plain: {},
    paired: {},
    followed: {
      subscriptions: [
        {
          image: {
            repository: `${url}/acme/followed`,
            select: 'digest',
            tag: 'main',
          },
        },
      ],
    },
  }),
});

async function open(name: string) {
  const poll = await fixture.open(name);
  const path = `/pipelines/${(await poll(() => true)).board.pipeline.id}`;
  const repository = `${new URL(fixture.proxy.url).host}/acme/${name}`;
  const labels = {
    'org.opencontainers.image.source': fixture.git.cloneUrl(name),
    'org.opencontainers.image.revision': COMMIT,
  };
  return {
    poll,
    path,
    push: async (tag: string, created = '2020-01-01T00:00:00Z') =>
      (await fixture.repository(`acme/${name}`).image(tag, { labels, created }))
        .digest,
    create: (tag: string, more?: object, details?: object): Promise<Freight> =>
      fixture.call(`${path}/freight`, {
        artifacts: [{ kind: 'image', repository, tag, ...more }],
        ...details,
      }),
  };
}

/** Hides the tags from the subscription, but not their manifests. */
function hideTags() {
  fixture.proxy.intercept = ({ url }) =>
    url.pathname.endsWith('/list') && { body: { tags: [] } };
}

it('returns the version that the subscription found', async () => {
  const { poll, push, create } = await open('late');
  const digest = await push('v1.4.2');
  const { board } = await poll(({ versions }) => versions.length === 1);
  const { id } = board.freight[0];
  expect(await create('v1.4.2')).toMatchObject({ id });
  expect(await create('v1.4.2', { name: 'app', digest })).toMatchObject({ id });
  const details = (name: string) => ({
    alias: name,
    labels: { build: name },
    metadata: { build: name },
  });
  const first = { id, ...details('first') };
  expect(await create('v1.4.2', {}, details('first'))).toMatchObject(first);
  expect(await create('v1.4.2', {}, details('second'))).toMatchObject(first);
  fixture.proxy.intercept = () => ({ status: 404 });
  expect(await create('v1.4.2')).toMatchObject({ id });
});

it('is the version that the subscription finds later', async () => {
  const { poll, push, create } = await open('early');
  hideTags();
  const digest = await push('v1.4.2');
  const { id, artifacts } = await create('v1.4.2');
  expect(artifacts).toMatchObject([{ name: 'app', digest }]);
  fixture.proxy.reset();
  const { board } = await poll(view => view.board.freight[0].artifacts[1]);
  expect(board.freight).toMatchObject([
    { id, artifacts: [{ digest }, { commit: COMMIT }] },
  ]);
});

it('gets its digest from the subscription if the tag was missing, and keeps its ID', async () => {
  const { poll, push, create, path } = await open('outage');
  const { id, artifacts } = await create('v1.4.2');
  expect(artifacts[0]).not.toHaveProperty('digest');
  expect(JSON.stringify(await fixture.call(`${path}/timeline`))).toContain(
    'v1.4.2 does not exist.',
  );
  const digest = await push('v1.4.2');
  const { board } = await poll(view => view.board.freight[0].artifacts[1]);
  expect(board.freight).toMatchObject([{ id, artifacts: [{ digest }, {}] }]);
  expect(board.freight[0]).not.toHaveProperty('missing');
  const { items } = await fixture.call(`/fleet/versions?search=${digest}`);
  expect(JSON.stringify(items)).toContain(id);
});

it('has its digest without a subscription, and only from the registry', async () => {
  const { push, create } = await open('plain');
  const early = await create('main');
  const claimed = await create('main', { digest: `sha256:${'1'.repeat(64)}` });
  expect(claimed.id).not.toBe(early.id);

  const digest = await push('main');
  expect(await create('main')).toMatchObject({
    id: early.id,
    artifacts: [{ digest }],
  });
  const moved = await push('main', '2021-01-01T00:00:00Z');
  const next = await create('main');
  expect(next.artifacts).toMatchObject([{ digest: moved }]);
  expect(next.id).not.toBe(early.id);

  const repository = `${new URL(fixture.ungranted.url).host}/acme/plain`;
  const { artifacts } = await create('main', { repository });
  expect(artifacts[0]).not.toHaveProperty('digest');
  expect(fixture.ungranted.requests).toEqual([]);
});

describe('a tag with a digest', () => {
  const LATER = '2021-01-01T00:00:00Z';
  const timelineOf = async (path: string) =>
    JSON.stringify(await fixture.call(`${path}/timeline`));

  it('is refused if the tag points to another digest', async () => {
    const { push, create, path } = await open('paired');
    const digest = await push('1.0.0');
    const actual = await push('1.1.0', LATER);
    await create('1.0.0', { digest });
    await expect(create('1.1.0', { digest })).rejects.toThrow(
      `paired:1.1.0 points to ${actual}, not to ${digest}.`,
    );
    expect(await timelineOf(path)).not.toContain('1.1.0');
  });

  it('can name one platform of a multi-platform tag', async () => {
    const { create } = await open('paired');
    const repository = fixture.repository('acme/paired');
    const image = await repository.image('arm', { platform: 'linux/arm64' });
    await repository.manifest('2.0.0', { manifests: [image] });
    const { digest } = image;
    expect((await create('2.0.0', { digest })).artifacts).toMatchObject([
      { digest },
    ]);
  });

  it('can be repeated, or combined anew, after the tag has moved', async () => {
    const { push, create, path } = await open('paired');
    const digest = await push('3.0.0');
    const { id, artifacts } = await create('3.0.0', { digest });
    await push('3.0.0', LATER);
    expect(await create('3.0.0', { digest })).toMatchObject({ id });
    const combined = await fixture.call(`${path}/freight`, {
      artifacts: [...artifacts, { kind: 'generic', name: 'db', version: '7' }],
    });
    expect(combined.id).not.toBe(id);
  });

  it('can name an earlier build of a tag that the origin follows', async () => {
    const { push, create } = await open('followed');
    hideTags();
    const digest = await push('build-1');
    await push('main', LATER);
    expect((await create('main', { digest })).artifacts).toMatchObject([
      { digest },
    ]);
  });

  it('is accepted with a note if the tag is missing or the registry is down', async () => {
    const { push, create, path } = await open('paired');
    const digest = await push('4.0.0');
    await create('4.1.0', { digest });
    fixture.proxy.intercept = () => ({ status: 502 });
    await create('4.0.0', { digest });
    const timeline = await timelineOf(path);
    expect(timeline).toContain(
      '4.1.0 is not confirmed. The registry has no such tag.',
    );
    expect(timeline).toContain(
      '4.0.0 is not confirmed. The registry returned HTTP 502',
    );
  });

  it('is accepted without a request if the registry is not granted', async () => {
    const { create, path } = await open('paired');
    const repository = `${new URL(fixture.ungranted.url).host}/acme/paired`;
    await create('5.0.0', { repository, digest: `sha256:${'1'.repeat(64)}` });
    expect(fixture.ungranted.requests).toEqual([]);
    expect(await timelineOf(path)).not.toContain('5.0.0 is not confirmed');
  });
});

it('lists the tags that exist, and makes the same version from one as discovery', async () => {
  const { poll, push, path } = await open('listed');
  hideTags();
  const digest = await push('v1.0.0');
  await push('v1.1.0');
  fixture.proxy.reset();
  const { board } = await poll(({ versions }) => versions.length > 0);

  const { items } = await fixture.call(
    `${path}/artifacts?origin=${board.origins[0]}`,
  );

  const [newest, older] = items[0].choices;
  expect(older).toMatchObject([{ tag: 'v1.0.0', digest }, { commit: COMMIT }]);
  const create = (artifacts: object[]) =>
    fixture.call(`${path}/freight`, { artifacts });
  expect(await create(newest)).toEqual(
    expect.objectContaining({
      id: board.freight[0].id,
      artifacts: board.freight[0].artifacts,
    }),
  );
  expect(await create(older)).toMatchObject({ artifacts: older });
});

it('warns of a tag that the registry lacks', async () => {
  const { poll, push, path } = await open('mistyped');
  await push('v3.1.1');
  const { board } = await poll(({ versions }) => versions.length === 1);
  const { repository } = board.freight[0].artifacts[0] as {
    repository: string;
  };

  const { warnings } = await fixture.call(`${path}/freight-checks`, {
    artifacts: [{ kind: 'image', repository, tag: 'v31.2.0' }],
  });

  expect(warnings).toEqual([
    expect.stringContaining('mistyped:v31.2.0 does not exist'),
    expect.stringContaining('skips numbers'),
    expect.stringContaining('has a digest for app'),
    expect.stringContaining('has the commit app'),
  ]);
});
