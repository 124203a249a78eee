import {
  Artifact,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { valuesIn } from './findReferences';
import { mentionsIn } from './mentions';
import { findOtherVersion, findStaleVersions } from './otherVersions';

const digest = (n: number) => `sha256:${String(n).repeat(64)}`;
const [D0, D1, D2, D9] = [0, 1, 2, 9].map(digest);
const version = (...artifacts: Artifact[]) => ({ artifacts }) as Freight;
const repository = 'ghcr.io/acme/shop';
const TAGS = ['1.0.0', '1.1.0', '1.2.0', '1.1.0-rc.1'];

/** In each pipeline, the stage has 1.0.0, and 1.1.0 is approved. */
const PIPELINES = {
  image: TAGS.map((tag, n) =>
    version({
      kind: 'image',
      name: 'shop',
      repository,
      tag,
      digest: digest(n),
    }),
  ),
  tag: TAGS.map(tag =>
    version({ kind: 'image', name: 'shop', repository, tag }),
  ),
  chart: TAGS.map(it =>
    version({ kind: 'chart', name: 'shop', repository, version: it }),
  ),
  generic: TAGS.map(it =>
    version({ kind: 'generic', name: 'shop', version: it }),
  ),
  commit: ['a', 'b', 'c'].map(it =>
    version({
      kind: 'commit',
      name: 'shop',
      repository,
      commit: it.repeat(39).concat('1'),
    }),
  ),
};

type Options = {
  path?: string;
  kind?: keyof typeof PIPELINES;
  isRollback?: boolean;
  deleted?: string;
  overlay?: string;
};
type Case = [title: string, before: string, after: string, options?: Options];

async function read(text: string, path = 'prod/values.yaml') {
  const found = await valuesIn(path, { hash: text, text });
  return mentionsIn(path, [...found]);
}

async function find(...[, before, after, options = {}]: Case) {
  const known = PIPELINES[options.kind ?? 'image'];
  const change = {
    before: await read(before, options.path),
    after: [
      ...(await read(after, options.path)),
      ...(await read(options.overlay ?? '', 'prod/kustomization.yaml')),
    ],
    deleted: await read(options.deleted ?? '', 'prod/old.yaml'),
    isRollback: options.isRollback,
  };
  return findOtherVersion(change, { approved: [known[1]], known });
}

const tag = (value: string) => `image: { tag: '${value}' }\n`;
const named = (value: string, rest = '') =>
  `image: { repository: ${repository}, tag: '${value}', ${rest} }\n`;
const pods = (...tags: string[]) =>
  `containers:\n${tags
    .map((it, n) => `- { name: c${n}, image: '${repository}:${it}' }\n`)
    .join('')}`;
const overlay = (entry: string) => `images: [{ ${entry} }]\n`;
const note = "metadata: { annotations: { version: '1.1.0' } }\n";
const chart = { kind: 'chart' } as const;
const rollback = { isRollback: true };
const overridden = { overlay: overlay(`name: ${repository}, newTag: 1.1.0`) };

// prettier-ignore
const REFUSED: Case[] = [
  ['a tag', tag('1.0.0'), tag('1.2.0')],
  ['a tag in a new file', '', tag('1.2.0')],
  ['a tag of no known version', tag('1.0.0'), tag('9.9.9')],
  ['an unknown tag over another', tag('0.9.0'), tag('9.9.9')],
  ['a moving tag', pods('1.0.0'), pods('latest')],
  ['a tag derived from another version', tag('1.0.0-alpine'), tag('1.2.0-alpine')],
  ['a known pre-release of the version', tag('1.0.0'), tag('1.1.0-rc.1')],
  ['a tag behind a correct annotation', tag('1.0.0'), tag('1.2.0') + note],
  ['a second container', pods('1.0.0', '1.0.0'), pods('1.1.0', '1.2.0')],
  ['an added container', pods('1.0.0'), pods('1.1.0', '9.9.9')],
  ['a second tag', 'a: { tag: 0.9.0 }\nb: { tag: 0.9.0 }', 'a: { tag: 1.1.0 }\nb: { tag: 1.2.0 }'],
  ['the value of the `previous` field', `${tag('1.0.0')}previous: 1.2.0`, `${tag('1.2.0')}previous: 1.1.0`],
  ["another version's digest", pods('1.0.0'), pods(`1.1.0@${D2}`)],
  ['an unknown digest', named('1.0.0'), named('1.1.0', `digest: '${D9}'`)],
  ['a digest that stays', named('1.0.0', `digest: '${D0}'`), named('1.1.0', `digest: '${D0}'`)],
  ['a digest under another name', '', `image: mirror.example/x@${D2}`],
  ['a kustomization', '', overlay(`name: web, newName: ${repository}, newTag: 9.9.9`)],
  ['a kustomization with a placeholder name', overlay('name: web, newTag: 1.0.0'), overlay('name: web, newTag: 1.2.0') + note],
  ['a renamed image of Argo CD', '', `images: ['${repository}=mirror.example/x:9.9.9']`],
  ['a Helm parameter', '', 'parameters: [{ name: image.tag, value: 1.2.0 }]'],
  ['an inline patch', '', `patch: |\n  - op: replace\n    value: ${repository}:1.2.0\n`],
  ['a variable', 'SHOP_TAG=1.0.0\n', 'SHOP_TAG=1.2.0\n', { path: '.env' }],
  ['Terraform', '', `image = "${repository}:1.2.0"`, { path: 'main.tf' }],
  ['a file with only the version', '', '1.2.0\n', { path: 'VERSION' }],
  ['any key that had the version', 'shop: 1.0.0', 'shop: 1.2.0'],
  ['a version without digests', pods('1.0.0'), pods('1.2.0'), { kind: 'tag' }],
  ['a chart dependency', '', 'dependencies: [{ name: shop, version: 9.9.9 }]', chart],
  ['a HelmRelease', '', 'spec: { chart: shop, version: 1.2.0 }', chart],
  ['a generic version', 'version: 1.0.0', 'version: 9.9.9', { kind: 'generic' }],
  ['a rollback that spreads the bad version', pods('1.2.0', '0.9.0'), pods('1.1.0', '1.2.0'), rollback],
  ['a second tag that leaves the current version', `${tag('1.0.0')}b: { tag: 1.0.0 }`, `${tag('1.1.0')}b: { tag: latest }`],
  ['the short tag of another version', pods('1.0'), pods('1.2')],
  ['a base whose overlay sets another image', '', pods('1.2.0'), { overlay: overlay('name: web, newTag: 1.1.0') }],
  ['an overlay above a correct one', '', overlay(`name: ${repository}, newTag: 1.2.0`), { ...overridden, path: 'eu/kustomization.yaml' }],
  ['a file that is moved into place', '', pods('1.2.0'), { deleted: pods('1.2.0') }],
  ['a commit', '', `resources: ['https://git.example/shop?ref=${'c'.repeat(39)}1']`, { kind: 'commit' }],
];

// prettier-ignore
const ALLOWED: Case[] = [
  ['the version', pods('1.0.0'), pods(`1.1.0@${D1}`)],
  ['its digest beside an old tag', named('1.0.0', `digest: '${D0}'`), named('1.0.0', `digest: '${D1}'`)],
  ['a digest that the version lacks', pods('1.0.0'), pods(`1.1.0@${D9}`), { kind: 'tag' }],
  ['derived tags', pods('1.0.0'), pods('1.1.0-alpine', 'v1.1.0-alpine', 'prod_1.1.0', `1.1.0-slim@${D9}`)],
  ['a pinned container', pods('1.0.0', '1.2.0'), pods('1.1.0', '1.2.0')],
  ['a pinned item that moves', `a: ['${repository}:1.2.0']`, `a: [x, '${repository}:1.2.0']`],
  ['a `previous` field', tag('1.0.0'), `${tag('1.1.0')}previousImage: ${repository}:1.2.0`],
  ['the replaced version elsewhere', pods('0.9.0', '0.8.0'), pods('1.1.0', '0.9.0')],
  ['another image with the number of a version', `${tag('1.0.0')}cache: redis:1.0.0`, `${tag('1.1.0')}cache: redis:1.2.0`],
  ['the tag of another image', tag('1.0.0'), `${tag('1.1.0')}cache: { repository: redis, tag: 1.2.0 }\nproxy: { tag: 1.2.0 }`],
  ["a chart's own version", 'version: 1.0.0\nappVersion: 1.0.0', 'version: 1.0.1\nappVersion: 1.1.0'],
  ['the next development version', 'version: 1.1.0', 'version: 1.3.0-SNAPSHOT'],
  ['a label', '', `${pods('1.1.0')}metadata: { labels: { version: 1.2.0 } }`],
  ['a placeholder in a copied base', '', pods('latest') + overlay(`name: ${repository}, newTag: 1.1.0`)],
  ['a nested `previous.tag`', 'previous: { tag: 1.0.0 }', 'previous: { tag: 1.2.0 }'],
  ['a nested `previous.image`', '', `previous: { image: '${repository}:1.2.0' }`],
  ['a sidecar that had the number of an old version', `${tag('1.2.0')}proxy: { ${tag('1.0.0')} }`, `${tag('1.1.0')}proxy: { ${tag('1.3.0')} }`],
  ['a new base that the overlay overrides', '', pods('1.0.0'), overridden],
  ['a changed base that the overlay overrides', pods('latest'), pods('dev'), overridden],
  ['a renamed file', '', pods('tools-3'), { deleted: pods('tools-3') }],
  ['a short tag', tag('1.0'), tag('1.1') + pods('1.1-alpine')],
  ['a blue-green rollback', pods('1.2.0', '1.1.0'), pods('1.1.0', '1.2.0'), rollback],
  ['a record of the version that is rolled back', `${tag('1.2.0')}lastTag: 1.0.0`, `${tag('1.1.0')}lastTag: 1.2.0`, rollback],
  ['a comment', '', `# was ${repository}:1.2.0\nTAG=1.1.0`, { path: '.env' }],
  ["another chart's version", '', 'dependencies: [{ name: shop, version: 1.1.0 }, { name: redis, version: 1.2.0 }]', chart],
  ['an image in a chart', tag('2.0.0'), `${tag('1.2.0')}version: 1.1.0`, chart],
  ['files that name no version', 'replicas: 1', 'replicas: 2\napiVersion: v1'],
];

describe('a change to the files of a stage', () => {
  it.each(REFUSED.map(it => [it[0], it] as const))(
    'sets another version through %s',
    async (_, change) => {
      expect(await find(...change)).toBeDefined();
    },
  );

  it.each(ALLOWED.map(it => [it[0], it] as const))(
    'may write %s',
    async (_, change) => {
      expect(await find(...change)).toBeUndefined();
    },
  );
});

it.each([
  [note + pods('1.0.0'), true],
  [note + tag('0.9.0'), true],
  [note + pods('1.1.0-alpine', '1.0.0'), false],
  [note + pods('latest'), false],
  [`${note}image: redis:1.0.0`, false],
])('%j has only the image of another version: %s', async (text, expected) => {
  const known = PIPELINES.image;
  const versions = { approved: [known[1]], known };
  expect(findStaleVersions(await read(text), versions).length > 0).toBe(
    expected,
  );
});
