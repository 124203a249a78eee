import { parse } from 'yaml';
import { parseKey } from '../files/keyPath';
import { readYamlDocuments } from '../yaml-parse/readYaml';
import { editYaml } from './editYaml';

/** An item with constructs that are hard to parse in isolation. */
const part = (n: number) => `
service${n}: &s${n}
  # The image of ${n}
  image: { repository: ghcr.io/shop/${n}, tag: &t${n} "1.${n}.0" }
  script: |
    if [ -f a ] && [ -f b ]; then
    # no comment: *t${n}
      echo "${n}"
    fi
  seen: *t${n}
  env:
  - name: A
    value: 'x: y'
    more:
      deep: [1, 2,
        3]
  - name: B
`;

/** About 100 KiB, in one map or below one key. */
function long(above: string, column: string): string {
  const parts = Array.from({ length: 300 }, (_, n) => part(n)).join('');
  const last = 'last:\n  <<: *s1\n  own: 1\n';
  return above + (parts + last).replace(/^(?=.)/gm, column);
}

describe.each([
  ['in one map', long('# all\n', ''), ''],
  ['below one key', long('top: 1\nall:\n', '  '), 'all.'],
  [
    'in an element of a list',
    long('- a\n- b: 1\n  all:\n', '    '),
    '[1].all.',
  ],
])('a long file, %s', (_, text, above) => {
  const set = (changes: Record<string, string>, create = false) =>
    editYaml(
      text,
      Object.entries(changes).map(([key, value]) => ({
        key: parseKey(above + key),
        value,
        create,
      })),
    );

  it('is edited only at the given keys', async () => {
    expect(
      await set({
        'service270.image.tag': '2.0',
        'service270.env[1].name': 'C',
        'service3.image.tag': '2.0',
        'service3.env[0].more.deep[1]': '2.0',
      }),
    ).toBe(
      text
        .replace('"1.270.0"', '"2.0"')
        .replace(/(service270:[^]*?name: )B/, '$1C')
        .replace('"1.3.0"', '"2.0"')
        .replace(/(service3:[^]*?\[1, )2/, '$1"2.0"'),
    );
  });

  it('resolves anchors in other items', async () => {
    // These values come from an alias and a merge.
    const same = { 'service9.seen': '1.9.0', 'last.seen': '1.1.0' };
    expect(await set(same)).toBe(text);
    const column = /^ *(?=last)/m.exec(text)![0];
    expect(await set({ 'last.seen': 'x' })).toBe(`${text}${column}  seen: x\n`);
    await expect(set({ service1: 'x' })).rejects.toThrow('(*s1)');
    await expect(set({ service900: 'x' })).rejects.toThrow(
      `Key '${above}service900' not found.`,
    );
  });

  it('gets new keys at the end of their map', async () => {
    const column = /^ *(?=last)/m.exec(text)![0];
    expect(await set({ new1: 'x', new2: 'z' }, true)).toBe(
      `${text}${column}new1: x\n${column}new2: z\n`,
    );
  });

  it('is parsed like a short file', async () => {
    const [document] = await readYamlDocuments(text);
    expect(document).toEqual(parse(text, { merge: true, maxAliasCount: -1 }));
  });

  it('yields to the event loop', async () => {
    let ticks = 0;
    const timer = setInterval(() => {
      ticks += 1;
    }, 1);
    await readYamlDocuments(text);
    clearInterval(timer);
    expect(ticks).toBeGreaterThan(1);
  });

  it('reports the position of a syntax error', async () => {
    const column = /^ *(?=last)/m.exec(text)![0];
    const [before, after] = text.split(/(?<=service200:[^\n]*\n)/);
    const line = before.split('\n').length;
    const broken = `${before}${column}  x: a: b\n${after}`;
    await expect(
      editYaml(broken, [{ key: parseKey(`${above}service1`), value: 1 }]),
    ).rejects.toThrow(new RegExp(`Invalid YAML: .* at line ${line},`));
  });
});

describe('a long flow collection', () => {
  const items = Array.from(
    { length: 3000 },
    (_, n) => `{ name: n${n}, 'tag': "1.${n}", at: [http://x:80/${n}] }`,
  );
  const text = `a: 1\nimages: &all [${items.join(', ')}] # all\nz: *all\n`;
  const set = (key: string, value: string) =>
    editYaml(text, [{ key: parseKey(key), value, create: true }]);

  it('is edited only at the given keys', async () => {
    expect(await set('images[2900].tag', '2.0')).toBe(
      text.replace('"1.2900"', '"2.0"'),
    );
    expect(await set('images[3000]', 'last')).toBe(
      text.replace('] # all', ', last] # all'),
    );
    expect(await set('images[7].new', 'x')).toBe(
      text.replace('x:80/7] }', 'x:80/7], new: x }'),
    );
  });

  it('is parsed like a short file', async () => {
    expect(await readYamlDocuments(text)).toEqual([parse(text)]);
  });
});
