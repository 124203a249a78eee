import { createWorkDir } from '../__testUtils__/workDir';
import { builtInSteps } from '../index';

const FILES = {
  yaml: `base: &base { name: shop }
releases:
  - { name: billing, team: a, version: old1 }
  - <<: *base
    team: a
    id: 1.20
    chart: { url: 'oci://a.b/c d' }
    version: "old2"
`,
  json: `{ "releases": [
  { "name": "billing", "team": "a", "version": "old1" },
  { "name": "shop", "team": "a", "id": 1.20, "chart": { "url": "oci://a.b/c d" }, "version": "old2" }
] }`,
  toml: `[[releases]]
name = "billing"
team = "a"
version = "old1"
[[releases]]
name = "shop"
team = "a"
id = 1.20
version = "old2"
[releases.chart]
url = "oci://a.b/c d"
`,
  tfvars: `releases = [
  { name = "billing", team = "a", version = "old1" },
  { name = "shop", team = "a", id = 1.20, chart = { url = "oci://a.b/c d" }, version = "old2" },
]
`,
};

describe.each(Object.entries(FILES))('list items in %s', (format, text) => {
  const work = createWorkDir(
    builtInSteps.find(({ uses }) => uses === `${format}-update`)!,
  );
  const set = (key: string, file = text) => {
    work.write('f', file);
    return work.run({ path: 'f', set: { [key]: 'new' }, create: true });
  };

  it.each([
    'releases[name=shop].version',
    'releases[name="shop"].version',
    "releases[ name = 'shop' ].version",
    'releases[id=1.20].version',
    'releases[chart.url=oci://a.b/c d].version',
  ])('are selected by %s', async key => {
    await set(key);
    expect(work.read('f')).toBe(text.replace('old2', 'new'));
  });

  it.each([
    [
      'releases[name=shap].version',
      "f: 'releases' has no item with name 'shap'. Found: billing, shop.",
    ],
    [
      'releases[team=a].version',
      "f: 'releases' has 2 items with team 'a', at the indexes 0, 1.",
    ],
    ['releases.shop.version', 'or by name, such as releases[name=shop].'],
    ['releases[0][name=shop]', "'releases[0]' is not a list"],
  ])('are not guessed for %s', async (key, message) => {
    await expect(set(key)).rejects.toThrow(message);
    expect(work.read('f')).toBe(text);
  });
});

describe('list items in several YAML documents', () => {
  const work = createWorkDir(
    builtInSteps.find(({ uses }) => uses === 'yaml-update')!,
  );
  const text = 'a: [{ name: x, v: 1 }]\n---\na: [{ name: y, v: 1 }]\n';
  const config = { path: 'f', set: { 'a[name=y].v': 2 } };

  it('select the document', async () => {
    work.write('f', text);
    await work.run(config);
    expect(work.read('f')).toBe(text.replace('y, v: 1', 'y, v: 2'));
  });

  it('must be unique in each', async () => {
    work.write('f', text.replace('name: x', 'name: y }, { name: y'));
    await expect(work.run(config)).rejects.toThrow("has 2 items with name 'y'");
  });
});
