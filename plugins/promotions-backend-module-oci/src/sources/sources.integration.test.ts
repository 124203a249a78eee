import { createRegistryFixture } from '../__testUtils__/RegistryFixture';

const fixture = createRegistryFixture();
const { proxy } = fixture;
const day = (n: number) => `2024-01-0${n}T00:00:00.000Z`;

async function push(path: string, days: Record<string, number>) {
  for (const [tag, n] of Object.entries(days)) {
    await fixture.repository(path).image(tag, { created: day(n) });
  }
}

it('returns the highest version first, then each new one in order', async () => {
  await push('acme/a', {
    '1.9.0': 1,
    '1.10.0': 3,
    '2.0.0': 1,
    '1.20': 1,
    '1.21.0-rc.1': 1,
    '1.99.0': 1,
  });
  const poll = fixture.subscribe('image', 'acme/a', {
    constraint: '^1',
    ignore: ['*.99.*'],
    limit: 2,
  });
  expect((await poll()).tags).toEqual(['1.10.0']);
  await push('acme/a', { '1.9.1': 9 });
  expect((await poll()).tags).toEqual(['1.9.1', '1.10.0']);
  expect((await poll()).tags).toEqual(['1.10.0']);
  await push('acme/a', { '1.11.0': 4, '1.12.0': 5, 'v1.13.0': 2 });
  expect(await poll()).toMatchObject({
    artifacts: [{ tag: '1.12.0' }, { tag: 'v1.13.0', createdAt: day(5) }],
    notes: [expect.stringContaining('the limit is 2 per poll')],
  });
});

it('recovers when the highest version is deleted', async () => {
  const repository = fixture.repository('acme/deleted');
  const { digest } = await repository.image('99.0.0');
  const poll = fixture.subscribe('image', 'acme/deleted');
  await poll();
  await fetch(`${repository.api}/manifests/${digest}`, { method: 'DELETE' });
  expect((await poll()).message).toBe('The repository has no tags yet.');
  await push('acme/deleted', { '1.0.0': 1 });
  expect((await poll()).tags).toEqual(['1.0.0']);
});

it('selects by name or by time, and never a signature or an alias', async () => {
  await push('acme/b', {
    'b-one': 1,
    'a-two': 2,
    a: 2,
    latest: 3,
    [`sha256-${'a'.repeat(64)}.sig`]: 4,
  });
  expect((await fixture.subscribe('image', 'acme/b')()).message).toMatch(
    /No tag matches.*like 1.2.3/,
  );
  expect(
    (await fixture.subscribe('image', 'acme/b', { select: 'lexical' })()).tags,
  ).toEqual(['b-one']);
  expect(
    (
      await fixture.subscribe('image', 'acme/b', {
        select: 'lexical',
        allow: ['a*'],
      })()
    ).tags,
  ).toEqual(['a-two']);
  const poll = fixture.subscribe('image', 'acme/b', { select: 'newest-build' });
  expect((await poll()).tags).toEqual(['a-two']);
  await push('acme/b', { x: 6, y: 5, z: 1 });
  expect((await poll()).tags).toEqual(['y', 'x']);
  proxy.reset();
  expect((await poll()).tags).toEqual([]);
  expect(proxy.requests).toHaveLength(2);
});

it('reads many builds over several polls, and keeps its progress when one fails', async () => {
  const { digest } = await fixture
    .repository('acme/many')
    .image('old', { created: day(1) });
  await push('acme/many', { z: 2 });
  const tags = ['z', ...Array.from({ length: 299 }, (_, n) => `t${100 + n}`)];
  let broken = '/t350';
  proxy.intercept = ({ url: { pathname } }) =>
    (pathname.endsWith('/list') && { body: { tags } }) ||
    (pathname.endsWith(broken) && { status: 502 }) ||
    (/\/t\d+$/.test(pathname) && {
      headers: { 'docker-content-digest': digest },
    });
  const poll = fixture.subscribe('image', 'acme/many', {
    select: 'newest-build',
  });
  expect(await poll()).toMatchObject({
    tags: [],
    message: expect.stringMatching(/249 tags left.*502/),
  });
  broken = 'nothing';
  expect((await poll()).message).toContain(' 49 tags left');
  expect((await poll()).tags).toEqual(['z']);
});

it.each(['semver', 'newest-build'])(
  'finds the fix for a blocked image, by %s',
  async select => {
    const path = `acme/withheld-${select}`;
    await push(path, { '1.0.0': 1 });
    const poll = fixture.subscribe('image', path, { select });
    await poll();
    proxy.intercept = ({ url }) =>
      url.pathname.endsWith('/1.0.0') && { status: 412 };
    expect((await poll()).message).toContain('blocked by a policy');
    await push(path, { '1.0.1': 2 });
    expect((await poll()).tags).toEqual(['1.0.1']);
  },
);

it('waits for a new build, however many old ones are blocked', async () => {
  await push('acme/scanned', { new: 1 });
  const tags = Array.from({ length: 60 }, (_, n) => `old${n}`);
  let blocked = /\/(old\d+|new)$/;
  proxy.intercept = ({ url: { pathname } }) =>
    (pathname.endsWith('/list') && { body: { tags } }) ||
    (blocked.test(pathname) && { status: 412 });
  const poll = fixture.subscribe('image', 'acme/scanned', {
    select: 'newest-build',
  });
  await poll();
  tags.push('new');
  expect((await poll()).tags).toEqual([]);
  blocked = /\/old\d+$/;
  expect((await poll()).tags).toEqual(['new']);
});

it('follows one tag and reads the version from the image', async () => {
  const poll = fixture.subscribe('image', 'acme/c', {
    select: 'digest',
    tag: 'latest',
  });
  expect((await poll()).message).toContain(
    'Tag latest is missing from the registry',
  );
  for (const version of ['1.0', '1.1']) {
    const { digest } = await fixture.repository('acme/c').image('latest', {
      annotations: { 'org.opencontainers.image.version': version },
    });
    expect(await poll()).toMatchObject({
      artifacts: [{ digest, version }],
      notes: [],
    });
  }
});

it.each(['semver', 'newest-build'])(
  'waits for all platforms, by %s',
  async select => {
    const repository = fixture.repository(`acme/${select}`);
    const commit = 'c'.repeat(40);
    const source = fixture.git.cloneUrl('shop');
    const amd = await repository.image('1.0.0', {
      labels: { 'org.opencontainers.image.revision': commit },
    });
    const poll = fixture.subscribe('image', `acme/${select}`, {
      select,
      source,
      platforms: ['linux/amd64', 'linux/arm64'],
    });
    expect(await poll()).toMatchObject({
      tags: [],
      message: 'Tag 1.0.0 has no image for linux/arm64.',
    });
    const { digest } = await repository.manifest('1.0.0', {
      manifests: [
        await repository.image(undefined, { platform: 'unknown/unknown' }),
        amd,
        await repository.image(undefined, { platform: 'linux/arm64/v8' }),
      ],
    });
    expect((await poll()).artifacts).toMatchObject([
      { digest, builtFrom: { repository: source, commit } },
    ]);
  },
);

it('finds a chart in a registry, and withdraws it while it is overwritten', async () => {
  const repository = fixture.repository('acme/chart');
  const publish = async (content: string) =>
    repository.manifest('1.0.0_b7', {
      config: await repository.blob(
        'application/vnd.cncf.helm.config.v1+json',
        '{"name":"chart","version":"1.0.0+b7"}',
      ),
      layers: [
        await repository.blob(
          'application/vnd.cncf.helm.chart.content.v1.tar+gzip',
          content,
        ),
      ],
      annotations: { 'org.opencontainers.image.created': day(1) },
    });
  await publish('one');
  await repository.image('2.0.0');
  const poll = fixture.subscribe('chart', 'acme/chart');
  const { artifacts } = await poll();
  expect(artifacts).toEqual([
    {
      kind: 'chart',
      name: 'chart',
      repository: `${proxy.url.replace('http', 'oci')}/acme/chart`,
      version: '1.0.0+b7',
      createdAt: day(1),
    },
  ]);
  await publish('two');
  const withdrawn = [
    { reason: expect.stringContaining('was published again') },
  ];
  const [artifact] = artifacts;
  expect(await poll([{ artifact, withdrawn: false }])).toMatchObject({
    withdrawn,
  });
  const known = [{ artifact, withdrawn: true }];
  expect(await poll(known)).toMatchObject({ withdrawn });
  await publish('one');
  expect(await poll(known)).toMatchObject({
    withdrawn: [],
    restored: [artifact],
  });
});
