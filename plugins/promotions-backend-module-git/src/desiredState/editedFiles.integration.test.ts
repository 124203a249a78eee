import { BareRemote } from '@promotions/testkit/git';
import { startOnBranch } from '../__testUtils__/SharedBranch';

const VERSION = '${{ freight.version }}';

const pod = (image: string) =>
  `kind: Pod\nmetadata: { name: shop }\nspec: { containers: [{ name: app, image: '${image}' }] }\n`;
const overlay = (entry: string) => (tag: string) =>
  `resources: [../base]\nimages:\n- { name: redis, newTag: "7" }\n- { ${entry}, newTag: ${tag} }\n`;
const releases = (tag: string, first = '') =>
  `releases:\n${first}- { name: billing, version: 1.0.0 }\n- { name: shop, version: ${tag} }\n`;
const SEARCH = '- { name: search, version: 5.0.0 }\n';

const update = (path: string, key: string, format?: string) => ({
  path,
  change: { update: { path, format, set: { [key]: VERSION } } },
});
const kustomize = (path: string) => ({
  path: `${path}/kustomization.yaml`,
  change: { kustomize: { path } },
});

/** For each strategy: the file that it edits, and that file with a version. */
const CASES = {
  env: {
    ...update('.env.prod', 'TAG'),
    text: (tag: string) => `\uFEFFOLD=1.0.0\r\nexport TAG="${tag}" # shop\r\n`,
  },
  properties: {
    ...update('config/prod', 'apps[0].tag', 'properties'),
    text: (tag: string) => `apps[0].tag : ${tag}\n`,
  },
  tfvars: {
    ...update('prod.auto.tfvars', 'apps[name=shop].tag'),
    text: (tag: string) => `apps = [{ name = "shop", tag = "${tag}" }]\n`,
  },
  toml: {
    ...update('fly.toml', 'build.tag'),
    text: (tag: string) => `[build]\ntag = '${tag}'\n`,
  },
  named: {
    ...update('named.yaml', 'releases[name=shop].version'),
    text: releases,
  },
  alias: {
    ...kustomize('alias/prod'),
    text: overlay('name: web, newName: docker.io/acme/shop'),
  },
  mirror: { ...kustomize('mirror/prod'), text: overlay('name: cache/shop') },
};

const OTHERS = {
  indexed: { ...update('indexed.yaml', 'releases[1].version'), text: releases },
  unused: { ...kustomize('unused/prod'), text: overlay('name: cache/shop') },
};

let remote: BareRemote;
let running: Awaited<ReturnType<typeof startOnBranch>>;

beforeAll(async () => {
  const all = Object.entries({ ...CASES, ...OTHERS });
  remote = await BareRemote.start(
    {},
    {
      ...Object.fromEntries(all.map(([, it]) => [it.path, it.text('0.9.0')])),
      'alias/base/pod.yaml': pod('web'),
      'alias/base/kustomization.yaml': 'resources: [pod.yaml]\n',
      'mirror/base/pod.yaml': pod('acme/shop'),
      'mirror/base/kustomization.yaml':
        'resources: [pod.yaml]\nimages: [{ name: acme/shop, newName: cache/shop }]\n',
      'unused/base/pod.yaml': pod('cache/shop'),
      'unused/base/kustomization.yaml': 'resources: [pod.yaml]\n',
    },
  );
  const strategy = { strategy: 'commit', repository: remote.url };
  running = await startOnBranch(remote, {
    pipelines: Object.fromEntries(
      all.map(([name, { change }]) => [
        name,
        [{ name: 'prod', promotion: { ...strategy, ...change } }],
      ]),
    ),
  });
});

afterAll(async () => {
  await running?.backend.stop();
  await remote?.stop();
});

async function start(name: string) {
  const pipeline = running.pipeline(name);
  return {
    pipeline,
    old: await pipeline.release('1.0.0'),
    current: await pipeline.release('2.0.0'),
    async desiredAfter(path: string, text: string) {
      await remote.commit('Edit', { [path]: text });
      await running.poll();
      return (await pipeline.stage('prod')).desired?.[0];
    },
  };
}

describe('a strategy', () => {
  it.each(Object.entries(CASES))(
    'previews, writes and observes its field: %s',
    async (name, { path, text }) => {
      const { pipeline, old, current, desiredAfter } = await start(name);
      const preview = await pipeline.client.previewPromotion(pipeline.id, {
        stage: 'prod',
        freight: current,
      });
      expect(JSON.stringify(preview)).toMatch(/\\n\+[^\n]*2\.0\.0/);

      await pipeline.promote('prod', current);
      expect((await remote.file(path)).trim()).toBe(text('2.0.0').trim());
      const { freight } = await pipeline.client.getBoard(pipeline.id);
      expect(
        freight.find(it => it.status.baselineOf?.prod)?.artifacts,
      ).toMatchObject([{ tag: '0.9.0' }]);

      const unchanged = await desiredAfter(path, `${text('2.0.0')}# 1.0.0\n`);
      expect(unchanged).toMatchObject({ freight: [current] });
      expect(unchanged?.change).toBeUndefined();
      expect(await desiredAfter(path, text('1.0.0'))).toMatchObject({
        freight: [old],
        change: { replaced: [current] },
      });
    },
  );

  it('cannot tell the version of two items with one name', async () => {
    const { desiredAfter } = await start('named');
    const twice = releases('2.0.0', '- { name: shop, version: 1.0.0 }\n');
    expect((await desiredAfter('named.yaml', twice))?.error).toContain(
      'named.yaml: Several list items have name=shop',
    );
  });

  it('follows an item that has moved, and does not write to its old index', async () => {
    const { pipeline, current, desiredAfter } = await start('indexed');
    await pipeline.promote('prod', current);
    const moved = releases('2.0.0', SEARCH);
    const desired = await desiredAfter('indexed.yaml', moved);
    expect(desired).toMatchObject({ freight: [current] });
    expect(desired?.change).toBeUndefined();
    expect(await pipeline.outsideChanges()).toEqual([]);

    const next = await pipeline.release('3.0.0');
    expect(await pipeline.promote('prod', next)).toMatchObject({
      message: expect.stringContaining(
        'releases[1].version was releases[name=shop].version, and is now releases[name=billing].version.',
      ),
    });
    expect((await remote.file('indexed.yaml')).trim()).toBe(moved.trim());

    await desiredAfter('indexed.yaml', releases('2.0.0'));
    expect(await pipeline.promote('prod', next)).toMatchObject({
      phase: 'Succeeded',
    });
  });

  it('pushes nothing to an overlay that does not use the image', async () => {
    const { pipeline, current } = await start('unused');
    const { path, text } = OTHERS.unused;
    expect(await pipeline.promote('prod', current)).toMatchObject({
      message: expect.stringContaining('the overlay uses cache/shop.'),
    });
    expect((await remote.file(path)).trim()).toBe(text('0.9.0').trim());
  });
});
