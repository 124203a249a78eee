import { parseKey } from '../files/keyPath';
import { editYaml } from './editYaml';
import { Value } from '../files/value';

const set = (text: string, key: string, value: Value, create = false) =>
  editYaml(text, [{ key: parseKey(key), value, create }]);

/** Odd on purpose: all of it has to stay. */
const odd = `# Values of podinfo

image:
    repository:   ghcr.io/podinfo   # where
    tag:  6.0.0     # x-release

    pullPolicy: 'Always'
list: [ 1,  2,3 ]
containers:
- name: app
  image: "a:1"
-   name:    side
    image: b:1
annotations: {example.com/name: "x", 'a.b': y}
8080: http
empty:
`;

describe('setValue', () => {
  it.each<[string, Value, string, string]>([
    ['image.tag', '6.1.0', 'tag:  6.0.0     #', 'tag:  6.1.0     #'],
    ['image.repository', 'x/y', 'ghcr.io/podinfo   #', 'x/y   #'],
    ['image.pullPolicy', 'Never', "'Always'", "'Never'"],
    ['image.pullPolicy', "it's", "'Always'", "'it''s'"],
    ['image.pullPolicy', 'a\nb', "'Always'", '"a\\nb"'],
    ['image.pullPolicy', true, "'Always'", 'true'],
    ['containers[0].image', 'a:2', '"a:1"', '"a:2"'],
    ['containers.1.image', 'b:2', 'b:1', 'b:2'],
    ['annotations."example.com/name"', 'z', '"x"', '"z"'],
    ["annotations['a.b']", 'w', ': y}', ': w}'],
    // Within braces, commas would end the value.
    ["annotations['a.b']", 'v, w', ': y}', ': "v, w"}'],
    ['list[1]', 7, ' 2,3', ' 7,3'],
    ['8080', 'https', '8080: http\n', '8080: https\n'],
    ['empty', 'full', 'empty:\n', 'empty: full\n'],
    // What would mean something else without quotes gets them.
    ['image.tag', '6.1', '6.0.0', '"6.1"'],
    ['image.tag', '1234e5', '6.0.0', '"1234e5"'],
    ['image.tag', 'no', '6.0.0', '"no"'],
    ['image.tag', '0777', '6.0.0', '"0777"'],
    ['image.tag', '12:30:00', '6.0.0', '"12:30:00"'],
    ['image.tag', 'a #b', '6.0.0', '"a #b"'],
    ['image.tag', 'a: b', '6.0.0', '"a: b"'],
    ['image.tag', '', '6.0.0', '""'],
    ['image.tag', ' x', '6.0.0', '" x"'],
    ['image.tag', '*x', '6.0.0', '"*x"'],
    ['image.tag', 6.1, '6.0.0', '6.1'],
    ['image.tag', null, '6.0.0', 'null'],
  ])('%s = %j changes nothing else', async (key, value, old, expected) => {
    expect(odd.split(old)).toHaveLength(2);
    expect(await set(odd, key, value)).toBe(odd.replace(old, () => expected));
  });

  it.each<[string, Value]>([
    ['image.tag', '6.0.0'],
    ['list[0]', 1],
    ['list', [1, 2, 3]],
    ['empty', null],
    ['containers[0]', { name: 'app', image: 'a:1' }],
  ])('%s = %j is so already', async (key, value) => {
    expect(await set(odd, key, value)).toBe(odd);
  });

  it.each<[string, string, Value, string, string]>([
    ['a key into {}', 'a.b', 'x', 'a: {}', 'a: { b: x }'],
    ['an element into []', 'a[0]', '1.10', 'a: []', 'a: ["1.10"]'],
    ['a key into { }', 'a.c', 'x', 'a: { b: 1 } # c', 'a: { b: 1, c: x } # c'],
    ['an element', 'a[2]', 3, 'a: [1,2]', 'a: [1,2,3]'],
    [
      'a key in a line of its own',
      'a.d',
      [1],
      'a: {\n  b: 1, # b\n  c: 2 # c\n}',
      'a: {\n  b: 1, # b\n  c: 2, # c\n  d: [1]\n}',
    ],
    [
      'a key before a comma at the end',
      'a.c',
      2,
      'a: {\n  b: 1, # b\n}',
      'a: {\n  b: 1, # b\n  c: 2,\n}',
    ],
    [
      'text of several lines',
      'a.b',
      'x\n y\n',
      'a:\n  c: 1',
      'a:\n  c: 1\n  b: |\n    x\n     y',
    ],
    [
      'text of several lines in place of such text',
      'a',
      'x\ny\n',
      'a: >- # c\n  t\n\n  u',
      'a: | # c\n  x\n  y',
    ],
  ])('adds %s, and rewrites nothing', async (_, key, value, old, expected) => {
    const around = (text: string) =>
      `mode: 0644\nlist:   [ 1,2 ]\n${text}\n\n\n# end\nz:  {x: 1}   # z\n`;
    expect(await set(around(old), key, value, true)).toBe(around(expected));
  });

  it('keeps the ends of lines, and a mark at the beginning', async () => {
    const windows = '\uFEFFa: 1\r\nb: x # c\r\n';
    expect(await set(windows, 'b', 'z')).toBe('\uFEFFa: 1\r\nb: z # c\r\n');
    expect(await set(windows, 'c', 'z', true)).toBe(`${windows}c: z\r\n`);
    expect(await set('a: 1\r\nb: {}\r\n', 'b.c', 1, true)).toBe(
      'a: 1\r\nb: { c: 1 }\r\n',
    );
  });

  it('keeps anchors and tags', async () => {
    expect(await set('a: &x !!str v1 # c\n', 'a', 'v2')).toBe(
      'a: &x !!str v2 # c\n',
    );
    expect(await set('a: !custom v1\n', 'a', 'v2')).toBe('a: !custom v2\n');
  });

  it('replaces text of several lines, and keeps the comments around', async () => {
    const text = '# top\na: |\n  one\n  two\n# next\nb: 1 # end\n';
    expect(await set(text, 'a', 'three')).toBe(
      '# top\na: three\n# next\nb: 1 # end\n',
    );
  });

  it('replaces lists and maps', async () => {
    const text = 'a:\n    - 1 # one\n# why\nb:\n    c: 1 # here\n';
    expect(await set(text, 'a', ['x', 'no'])).toBe(
      'a:\n    - x\n    - "no"\n# why\nb:\n    c: 1 # here\n',
    );
    expect(await set(text, 'b.c', { d: '1' })).toBe(
      'a:\n    - 1 # one\n# why\nb:\n    c: # here\n        d: "1"\n',
    );
  });

  it('keeps all digits of large numbers', async () => {
    const text = 'id: 12345678901234567890\na: {}\n';
    expect(await set(text, 'a', { b: 1 })).toBe(
      'id: 12345678901234567890\na: { b: 1 }\n',
    );
  });

  describe('where a key does not exist', () => {
    it.each<[string, string]>([
      [
        'image.tagg',
        "There is no 'image.tagg'. 'image' has repository, tag, pullPolicy. Correct the key, or set 'create: true' to make it.",
      ],
      ['imagee.tag', "There is no 'imagee.tag'. The file has image, list,"],
      [
        'containers[2].image',
        "There is no 'containers[2].image'. 'containers' has 2 elements.",
      ],
      ['empty.x', "There is no 'empty.x'. Correct"],
      [
        'containers.image',
        "'containers' is a list. Name an element by its number",
      ],
      ['image.tag.x', "'image.tag' is a plain value and has no key 'x'."],
      ['image[0]', "'image' is not a list and has no element [0]."],
    ])('%s: %s', async (key, message) => {
      await expect(set(odd, key, 'x')).rejects.toThrow(message);
    });

    it.each<[string, string, Value, string]>([
      ['a: 1 # c\n', 'b.c', 'x', 'a: 1 # c\nb:\n  c: x\n'],
      [
        'a:\n    b: 1\n',
        'a.c.d',
        true,
        'a:\n    b: 1\n    c:\n        d: true\n',
      ],
      ['a:\n- 1\n', 'a[1]', 2, 'a:\n- 1\n- 2\n'],
      // Nothing else of the file changes.
      [
        'z: [ 1,2 ]   # odd\na:\n    -   b: 1   # x\n        c: |\n            t\n# end\n',
        'a[1]',
        { b: '2' },
        'z: [ 1,2 ]   # odd\na:\n    -   b: 1   # x\n        c: |\n            t\n    - b: "2"\n# end\n',
      ],
      ['a:\n', 'a.b', 'no', 'a:\n  b: "no"\n'],
      ['', 'a.b[0].c', 'x', 'a:\n  b:\n    - c: x\n'],
      ['# only a comment\n', 'a', 1, '# only a comment\na: 1\n'],
      // There was no line end at the end of the file.
      ['a: 1', 'b', 2, 'a: 1\nb: 2'],
      ['a: |\n  x', 'b', 2, 'a: |\n  x\nb: 2'],
      ['a: 1\r\nb: 1', 'c', 2, 'a: 1\r\nb: 1\r\nc: 2'],
      ['a: {}\n', 'a."x.y/z"', '1', 'a: { x.y/z: "1" }\n'],
    ])('is made in %j: %s', async (text, key, value, expected) => {
      expect(await set(text, key, value, true)).toBe(expected);
    });

    it('is added behind what is commented out of the last item', async () => {
      const text = `ingress:
  tls: []
  #  - secretName: example
  #    hosts: []
env:
- name: A
# Where it runs
zone: eu
`;
      const after = await set(text, 'ingress.className', 'nginx', true);
      expect(after).toBe(text.replace('env:', '  className: nginx\nenv:'));
      expect(await set(text, 'env[1]', 'B', true)).toBe(
        text.replace('name: A\n', 'name: A\n- B\n'),
      );
      expect(await set('a:\n  b: 1\n  # c: 2', 'd', 3, true)).toBe(
        'a:\n  b: 1\n  # c: 2\nd: 3',
      );
    });

    it('is added without a change to anything else', async () => {
      const line = "    pullPolicy: 'Always'\n";
      expect(await set(odd, 'image."x.y"', { z: '1' }, true)).toBe(
        odd.replace(line, `${line}    x.y:\n        z: \"1\"\n`),
      );
      expect(await set(odd, 'containers[1].tag', 'v1', true)).toBe(
        odd.replace('    image: b:1\n', '    image: b:1\n    tag: v1\n'),
      );
      expect(await set(odd, 'empty.a.b', 1, true)).toBe(
        `${odd}    a:\n        b: 1\n`,
      );
      expect(await set(odd, 'new', 'x', true)).toBe(`${odd}new: x\n`);
    });

    it.each([
      ['a: [1]\n', 'a[2]', 'The list has 1 elements; the next one is [1]'],
      ['a:\n', 'a[1]', 'A list that does not exist yet begins with [0]'],
    ])('is not made in %j: %s', async (text, key, message) => {
      await expect(set(text, key, 'x', true)).rejects.toThrow(message);
    });
  });

  it.each([
    ['a: 1\n---\na: 2\n', 'The file has 2 YAML documents'],
    ['a: [1\n', 'The file is not YAML'],
    ['a: 1\na: 2\n', 'The file is not YAML: Map keys must be unique'],
    ['image:\n  tag: {{ .Values.tag }}\n', ''],
  ])('%j is refused', async (text, message) => {
    await expect(set(text, 'a', 'x')).rejects.toThrow(message);
  });

  describe('where there are anchors and aliases', () => {
    const shared = 'base: &b v1\na: *b\nc: &m {k: 1}\nd: *m\n';

    it.each<[string, Value, string]>([
      // What refers to the place follows it.
      ['base', 'v2', 'base: &b v2\na: *b\nc: &m {k: 1}\nd: *m\n'],
      ['c.k', 2, 'base: &b v1\na: *b\nc: &m {k: 2}\nd: *m\n'],
      // An alias that is set itself is on its own from then on.
      ['a', 'v2', 'base: &b v1\na: v2\nc: &m {k: 1}\nd: *m\n'],
      ['d', { k: 2 }, 'base: &b v1\na: *b\nc: &m {k: 1}\nd:\n  k: 2\n'],
      // It has the value already.
      ['a', 'v1', shared],
      ['d', { k: 1 }, shared],
    ])('%s = %j', async (key, value, expected) => {
      expect(await set(shared, key, value)).toBe(expected);
    });

    it('refuses to change a part of what stands elsewhere, or is needed there', async () => {
      await expect(set(shared, 'd.k', 2)).rejects.toThrow(
        "'d' is an alias (*m). Change the value where it has its anchor (&m), or set 'd' as a whole.",
      );
      const inner = 'a: { b: &x 1 }\nc: *x\n';
      await expect(set(inner, 'a', 2)).rejects.toThrow(
        "'a' cannot be changed: other places of the file refer to what it has as &x (*x). Change those first.",
      );
    });

    it('is not held up by aliases that stand for very much', async () => {
      const levels = Array.from(
        { length: 30 },
        (_, i) => `l${i + 1}: &l${i + 1} [${`*l${i},`.repeat(9)}]\n`,
      );
      const bomb = `l0: &l0 [x]\n${levels.join('')}`;
      expect(await set(`${bomb}a: 1\n`, 'a', 2)).toBe(`${bomb}a: 2\n`);
    });
  });

  describe('where keys are merged in', () => {
    const merging =
      'base: &base { tag: "1.9", image: { name: a } }\nprod: { <<: *base }\ndev:\n  <<: [*base]\n  a: 1 # x\n';

    it('puts the key beside the merge', async () => {
      expect(await set(merging, 'prod.tag', '2.0')).toBe(
        merging.replace('<<: *base', '<<: *base, tag: "2.0"'),
      );
      expect(await set(merging, 'dev.tag', '2.0')).toBe(
        `${merging}  tag: "2.0"\n`,
      );
      expect(await set(merging, 'dev.tag', '1.9')).toBe(merging);
    });

    it('does not hide the rest of what is merged in', async () => {
      await expect(set(merging, 'dev.image.name', 'b', true)).rejects.toThrow(
        "'dev.image' comes from another place of the file by a merge key (<<), so that a part of it cannot be set here. Set it there, or set 'dev.image' as a whole.",
      );
      await expect(set(merging, 'base', 1)).rejects.toThrow('refer to');
    });
  });

  describe('where a key has dots', () => {
    const text = 'annotations:\n  example.com/version: "1"\nempty: {}\n';

    it.each([
      [
        'annotations.example.com/version',
        `There is a key 'example.com/version', and dots lead from one key to the next. Put it into quotes: annotations."example.com/version"`,
      ],
      [
        'podAnnotations.example.com/revision',
        `'example.com/revision' looks like one key, and dots lead from one key to the next. Put it into quotes: podAnnotations."example.com/revision"`,
      ],
    ])('%s: %s', async (key, message) => {
      await expect(set(text, key, '2', true)).rejects.toThrow(message);
    });

    it('makes keys within each other that are meant so', async () => {
      expect(await set(text, 'empty.a.b/c', '2', true)).toBe(
        text.replace('{}', '{ a: { b/c: "2" } }'),
      );
    });
  });

  it('keeps hostile keys as plain data', async () => {
    expect(await set('a: 1\n', '__proto__.x', 1, true)).toBe(
      'a: 1\n__proto__:\n  x: 1\n',
    );
    expect(({} as Record<string, unknown>).x).toBeUndefined();
  });
});
