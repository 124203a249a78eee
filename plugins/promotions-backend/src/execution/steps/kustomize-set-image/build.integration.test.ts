import { execFileSync } from 'node:child_process';
import { createWorkDir } from '../__testUtils__/workDir';
import { kustomizeSetImageRunner } from './kustomizeSetImage';

const work = createWorkDir(kustomizeSetImageRunner);

const SHOP = 'docker.io/acme/shop';
const FILE = 'prod/kustomization.yaml';

const deployment = (...images: string[]) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'app' },
  spec: {
    template: {
      spec: {
        containers: images.map((image, n) => ({ name: `c${n}`, image })),
      },
    },
  },
});

const jsonPatch = (op: string, path: string, value: unknown) => ({
  target: { kind: 'Deployment' },
  patch: JSON.stringify([
    { op, path: `/spec/template/spec/containers/${path}`, value },
  ]),
});

const transformer = (imageTag: object) => ({
  apiVersion: 'builtin',
  kind: 'ImageTagTransformer',
  metadata: { name: 'tag' },
  imageTag,
});
const inline = (imageTag: object) => ({
  transformers: [JSON.stringify(transformer(imageTag))],
});

interface Layout {
  /** The images in the base's manifest. */
  manifest: string[];
  base?: object;
  component?: object;
  overlay?: object;
}

function write({ manifest, base, component, overlay }: Layout) {
  const files = {
    'base/app.yaml': deployment(...manifest),
    'base/kustomization.yaml': { resources: ['app.yaml'], ...base },
    'component/kustomization.yaml': { kind: 'Component', ...component },
    'prod/patch.yaml': deployment('mirror/shop:1'),
    'prod/fields.yaml': { images: [{ path: 'spec/image' }] },
    'prod/tag.yaml': transformer({ name: SHOP, newTag: 'v1' }),
    'tags/tag.yaml': transformer({ name: SHOP, newTag: 'v1' }),
    'tags/kustomization.yaml': { resources: ['tag.yaml'] },
    [FILE]: {
      resources: ['../base'],
      components: component && ['../component'],
      ...overlay,
    },
  };
  for (const [name, content] of Object.entries(files)) {
    work.write(name, JSON.stringify(content));
  }
}

const built = () =>
  [
    ...execFileSync('kustomize', ['build', work.path('prod')])
      .toString()
      .matchAll(/image: (\S+)/g),
  ].map(([, image]) => image);

const run = (tag: string, ...images: object[]) =>
  work.run({
    path: 'prod',
    images: (images.length > 0 ? images : [{ name: SHOP }]).map(image => ({
      ...image,
      tag,
    })),
  });

const entries = () => work.read(FILE).match(/\bname"?:/g)?.length;
const renames = (name: string, newName: string, newTag?: string) => ({
  images: [{ name, newName, newTag }],
});

describe('kustomize-set-image, checked with kustomize build', () => {
  it.each<[string, Layout, string[], number]>([
    ['no entry', { manifest: [SHOP, 'redis:7'] }, [`${SHOP}:v3`, 'redis:7'], 1],
    [
      'two spellings',
      { manifest: ['acme/shop:1', 'index.docker.io/acme/shop'] },
      ['acme/shop:v3', 'index.docker.io/acme/shop:v3'],
      2,
    ],
    [
      'an entry that renames to the image',
      { manifest: ['web'], overlay: renames('web', 'acme/shop', '1') },
      ['acme/shop:v3'],
      1,
    ],
    [
      'an entry that renames to a mirror',
      { manifest: [SHOP], overlay: renames(SHOP, 'mirror/shop') },
      ['mirror/shop:v3'],
      1,
    ],
    [
      'a later entry that overrides the first',
      {
        manifest: [SHOP],
        overlay: {
          images: [
            { name: SHOP, newName: 'mirror/shop' },
            { name: 'mirror/shop', newTag: '1' },
          ],
        },
      },
      ['mirror/shop:v3'],
      2,
    ],
    [
      'an unused entry beside the real one',
      {
        manifest: ['web'],
        overlay: {
          images: [
            { name: SHOP, newTag: '1' },
            { name: 'web', newName: SHOP, newTag: '1' },
          ],
        },
      },
      [`${SHOP}:v3`],
      2,
    ],
    [
      'a pinned copy of the image',
      {
        manifest: [SHOP, 'stable'],
        overlay: {
          images: [
            { name: SHOP, newTag: '1' },
            { name: 'stable', newName: SHOP, newTag: 'v0' },
          ],
        },
      },
      [`${SHOP}:v3`, `${SHOP}:v0`],
      2,
    ],
    [
      'a pin that has the same version',
      {
        manifest: [SHOP, 'worker'],
        overlay: {
          images: [
            { name: SHOP, newTag: '1' },
            { name: 'worker', newName: SHOP, newTag: '1' },
          ],
        },
      },
      [`${SHOP}:v3`, `${SHOP}:1`],
      2,
    ],
    [
      'a base that renames to the image',
      { manifest: ['web'], base: renames('web', SHOP, '1') },
      [`${SHOP}:v3`],
      1,
    ],
    [
      'a base that renames to a mirror',
      { manifest: [SHOP], base: renames(SHOP, 'mirror:5000/shop') },
      ['mirror:5000/shop:v3'],
      1,
    ],
    [
      'a component that renames to a mirror',
      { manifest: [SHOP], component: renames(SHOP, 'mirror/shop', '1') },
      ['mirror/shop:v3'],
      1,
    ],
    [
      'a patch that adds the image',
      {
        manifest: ['redis:7'],
        overlay: {
          patches: [jsonPatch('add', '-', { image: 'acme/shop' })],
        },
      },
      ['redis:7', 'acme/shop:v3'],
      1,
    ],
  ])('sets the image with %s', async (_, layout, images, count) => {
    write(layout);
    await run('v2');
    await run('v3');
    expect(built()).toEqual(images);
    expect(entries()).toBe(count);
  });

  it.each<[string, Layout]>([
    ['the manifest', { manifest: ['mirror/shop:1'] }],
    ['an entry', { manifest: ['web'], overlay: renames('web', 'mirror/shop') }],
    [
      'a merge patch',
      { manifest: [SHOP], overlay: { patches: [{ path: 'patch.yaml' }] } },
    ],
    [
      'a JSON patch',
      {
        manifest: [SHOP],
        component: {
          patches: [jsonPatch('replace', '0/image', 'mirror/shop:1')],
        },
      },
    ],
  ])('fails if %s has another image', async (_, layout) => {
    write(layout);
    const [text, images] = [work.read(FILE), built()];
    await expect(run('v2')).rejects.toThrow(
      `${FILE}: Setting \`${SHOP}\` would have no effect, because the overlay uses \`mirror/shop\`.`,
    );
    expect(work.read(FILE)).toBe(text);

    const overlay = JSON.parse(text);
    overlay.images = [...(overlay.images ?? []), { name: SHOP, newTag: 'v2' }];
    work.write(FILE, JSON.stringify(overlay));
    expect(built()).toEqual(images);
  });

  it.each<object>([
    { resources: ['../base', 'https://example.com/a.git//b?ref=v1'] },
    { resources: ['../base', '.'] },
    { resources: ['../../../outside'] },
    { resources: [] },
    { kind: 'Component' },
    { helmCharts: [{ repo: 'a' }] },
    { generators: ['generator.yaml'] },
    { replacements: [{ path: 'replacement.yaml' }] },
    { configurations: ['fields.yaml'] },
    { patches: [{ path: 'missing.yaml' }] },
    { images: [{ name: '.*/shop', newName: 'acme/other' }] },
  ])('proceeds with %j, which hides the images', async overlay => {
    write({ manifest: ['redis'], overlay });
    await run('v2');
    expect(work.read(FILE)).toMatch(/name: "?docker.io\/acme\/shop"?, newTag/);
  });

  it("updates the overlay's own entry for a remote base", async () => {
    const resources = ['https://example.com/a.git//b'];
    const overlay = { resources, ...renames('web', SHOP, 'v1') };
    write({ manifest: [], overlay });
    await run('v2');
    expect(JSON.parse(work.read(FILE))).toEqual({
      resources,
      ...renames('web', SHOP, 'v2'),
    });
  });

  it.each<[object, string]>([
    [{}, 'v2'],
    [{ newTag: 'v1' }, 'v2'],
    [{ newTag: 'v1', digest: 'sha256:1' }, 'v2'],
    [{ newTag: 'v0' }, 'v1'],
  ])(
    'beside an entry with %j, leaves a remote workload at %s',
    async (version, tag) => {
      const resources = ['https://example.com/a.git//b'];
      const images = [
        { name: SHOP, ...version },
        ...renames('web', SHOP, 'v1').images,
      ];
      write({ manifest: [], overlay: { resources, images } });
      const { message } = await run('v2');
      expect(work.read(FILE).replaceAll(' ', '')).toContain(
        `"newName":"${SHOP}","newTag":"${tag}"`,
      );
      expect(
        message?.includes('Skipped web, which pins its own version.'),
      ).toBe(tag === 'v1');
    },
  );

  it('does not take another image of the step for a mirror', async () => {
    write({ manifest: ['acme/shop/api'] });
    await run('v2', { name: 'acme/shop/api' }, { name: 'acme/billing/api' });
    expect(built()).toEqual(['acme/shop/api:v2']);
  });

  it.each<object>([
    { imageTags: [{ name: SHOP, newTag: 'v1' }] },
    { transformers: ['tag.yaml'] },
    { transformers: ['../tags'] },
    inline({ name: SHOP, newTag: 'v1' }),
  ])('fails if %j overrides the entry', async overlay => {
    const images = [{ name: SHOP, newTag: 'v2' }];
    write({ manifest: [SHOP], overlay: { ...overlay, images } });
    expect(built()).toEqual([`${SHOP}:v1`]);
    await expect(run('v2')).rejects.toThrow('Move that entry to `images`.');
    await run('v1');
  });

  it.each<Partial<Layout>>([
    { base: { imageTags: [{ name: SHOP, newName: 'mirror/shop' }] } },
    { base: inline({ name: SHOP, newName: 'mirror/shop', newTag: 'v1' }) },
    { overlay: inline({ name: SHOP, newName: 'mirror/shop' }) },
  ])('follows the rename in %j', async layout => {
    write({ manifest: [SHOP], ...layout });
    await run('v2');
    expect(built()).toEqual(['mirror/shop:v2']);
  });

  it.each(['${TAG}', '${TAG:=1.0}', 'v$(TAG)'])(
    'reports that Kustomize does not replace the tag %s',
    async tag => {
      const cause = `Kustomize does not change \`${SHOP}:${tag}\``;
      write({ manifest: [`${SHOP}:${tag}`] });
      await expect(run('v2')).rejects.toThrow(cause);

      write({ manifest: [`${SHOP}:${tag}`, SHOP] });
      expect((await run('v2')).message).toContain(`Warning: ${cause}`);
      expect(built()).toEqual([`${SHOP}:${tag}`, `${SHOP}:v2`]);
    },
  );

  it('keeps an entry that it has renamed', async () => {
    write({ manifest: ['web'], overlay: renames('web', SHOP) });
    await run('v2', { name: SHOP, newName: 'mirror/shop' });
    await run('v3', { name: SHOP, newName: 'mirror/shop' });
    expect(built()).toEqual(['mirror/shop:v3']);
  });

  it('warns of one unused image among several, unless it has a mirror', async () => {
    const images = [{ name: SHOP }, { name: 'acme/worker' }];
    write({ manifest: [SHOP] });
    expect((await run('v2', ...images)).message).toContain(
      'Warning: the overlay does not use acme/worker.',
    );
    write({ manifest: [SHOP, 'mirror/worker'] });
    await expect(run('v2', ...images)).rejects.toThrow(
      'Setting `acme/worker` would have no effect',
    );
  });
});
