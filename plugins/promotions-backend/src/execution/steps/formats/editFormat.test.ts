import * as fc from 'fast-check';
import { execFileSync } from 'node:child_process';
import { parseKey } from '../files/keyPath';
import { Value } from '../files/value';
import { editFormat } from './editFormat';
import { FormatName, readFormat } from './formats';

const edit = (
  format: FormatName,
  text: string,
  key: string,
  value: Value,
  create = false,
) =>
  editFormat({
    format,
    text,
    updates: [{ key: parseKey(key), value, create }],
  });

const SAVED: Array<(text: string) => string> = [
  text => text,
  text => `\uFEFF${text}`,
  text => text.replaceAll('\n', '\r\n'),
];

/** A file with `«old|new»` in place of the change, a key, and a value. */
type Case = [file: string, key: string, value?: Value];

const CASES: Record<FormatName, Case[]> = {
  env: [
    ['TAG=«1.0|1.20»', 'TAG'],
    ['#TAG=0\nMY_TAG=0\nexport  TAG = «1|1.20»  # why\nB=2\n', 'TAG'],
    ['TAG="«1|1.20»"# why\n', 'TAG'],
    ["TAG='«1|1.20»'\n", 'TAG'],
    ['TAG=«|1.20» # why\n', 'TAG'],
    ['TAG=«|1.20»\nB=2\n', 'TAG'],
    ['TAG: «1|1.20»\n', 'TAG'],
    ['KEY="a\\"\nTAG=0\n"\nset -a\nURL=a#b\nTAG=«${X:-1}|1.20»\n', 'TAG'],
    ["A=«1|'$B #c'»\n", 'A', '$B #c'],
    ['A=«"1"|\'$B\'»\n', 'A', '$B'],
    ['A=«1|"it\'s"»\n', 'A', "it's"],
    ['A=«https://a?b&c|1.20»\n', 'A'],
    ['B="\nc:\n  d"\nA=«1|1.20»\n', 'A'],
    ['A=«1|true»\n', 'A', true],
    ['A=1\n«|B=1.20\n»', 'B'],
    ['\nA=1«|\nB=1.20»', 'B'],
  ],
  properties: [
    ['image.tag=«1|1.20»', 'image.tag'],
    ['# tag=0\\\n! tag=0\n  tag : «1 # text|1.20»\nb=2\n', 'tag'],
    ['tag «1|1.20»\n', 'tag'],
    ['a=x\\\n  tag=0\nb=c:\\\\\ntag=«1,\\\n  2|1.20»\n', 'tag'],
    ['app.servers[0].tag=«|1.20»\n', 'app.servers[0].tag'],
    ['a\\:b\\ \\u00e9=«1|1.20»\n', '"a:b é"'],
    ['a=«1|\\ \\u00e9\\\\\\n:»\n', 'a', ' é\\\n:'],
    ['a=1\n«|b.c\\:d=1.20\n»', 'b.c:d'],
  ],
  tfvars: [
    ['tag = "«1|1.20»"', 'tag'],
    ['# tag = 0\n/* tag = 0\n*/\ntag   = "«1|1.20»" // why\n', 'tag'],
    ['a = <<-EOT\n  tag = "0"\n  EOT\ntag = «null|"1.20"»\n', 'tag'],
    ['a = «<<EOT\nx\nEOT|"1.20"»\nb = -1.5e3\n', 'a'],
    ['a = {\n  "b.c" : { tag = "«1|1.20»", x = [] }\n}\n', 'a."b.c".tag'],
    ['a = [\n  "0", # why\n  "«1|1.20»"\n]\n', 'a[1]'],
    ['a = «1|3»\n', 'a', 3],
    ['a = "«1|$${b} %%{c} \\"»"\n', 'a', '${b} %{c} "'],
    ['a = 1\n«|b = { c = "1.20" }\n»', 'b.c'],
    ['a = {\n  b = 1\n«|  c = "1.20"\n»}\n', 'a.c'],
  ],
  toml: [
    ['tag = "«1|1.20»"', 'tag'],
    ["e = '😀'\n[a]\ntag = '0'\n[b]\ntag = '«1|1.20»' # why\n", 'b.tag'],
    ['a.b = { "c.d" = ["0", "«1|1.20»"] }\n', 'a.b.c\\.d.1'],
    ['a = """\ntag = 0\n"""\ntag = «"""\n1"""|"1.20"»\n', 'tag'],
    ['[a.b]\nc = 1\n[a]\nd = «0x10|3»\n', 'a.d', 3],
    ["a = «'1'|\"it's\\n\"»\n", 'a', "it's\n"],
    ['[a]\nb = 1 # why\n«|c.d = "1.20"\n»\n[e]\n', 'a.c.d'],
    ['«|b = "1.20"\n»[a]\n', 'b'],
  ],
};

const FORMATS = Object.keys(CASES) as FormatName[];

describe.each(FORMATS)('editing %s', format => {
  const cases = CASES[format].map(([file, key, value = '1.20']) => ({
    file,
    key,
    value,
  }));

  it.each(cases)(
    'changes nothing else in $file',
    async ({ file, key, value }) => {
      for (const save of SAVED) {
        const [before, after] = ['$1', '$2'].map(side =>
          save(file.replace(/«([^]*)\|([^]*)»/, side)),
        );
        expect(await edit(format, before, key, value, true)).toBe(after);
        expect(await edit(format, after, key, value)).toBe(after);
      }
    },
  );

  it('keeps any text as text', async () => {
    const unit = fc.constantFrom(...'a1 \t\n\r\\"\'`$%{}#=:ué😀');
    await fc.assert(
      fc.property(fc.string({ unit, maxLength: 8 }), async value => {
        const text = await edit(format, 'a = 0\nb = 0\n', 'a', value).catch(
          error => {
            if (format !== 'env') {
              throw error;
            }
          },
        );
        fc.pre(text !== undefined);
        const { variables } = readFormat({ format, text, withAsWritten: true });
        expect(variables.asWritten).toEqual({ document: { a: value, b: '0' } });
      }),
    );
  });
});

it.each([
  '6 * 60 # tag = "1" (',
  '-(1 + 2)',
  '1 >= 2 ? "a)" : null',
  '(\n  6 * # )\n  60\n)',
  '[1 +\n 2, { a = 1 / 2, b = !true }]',
  '[1, 2][0]',
  '[for a in ["x"] : "${a}"]',
  '{\n  for k, v in { tag = "1" } : k => v\n}',
  '"${true ? "a" : "b"}"',
  '(<<EOT\ntag = "1" )\nEOT\n)',
])('sets a tfvars key beside the expression %j', async expression => {
  const file = (tag: string) =>
    `keep = ${expression}\napp = {\n  keep = ${expression}\n  tag = "${tag}"\n}\n`;
  expect(await edit('tfvars', file('1'), 'app.tag', '2')).toBe(file('2'));
});

it('writes .env values that a shell reads literally', async () => {
  const values = ['$HOME `id`', "it's", 'a "b" #c', 'C:\\dir', '~', 'a;b&c'];
  const lines = await Promise.all(values.map(it => edit('env', 'A=', 'A', it)));
  const script = lines.map(line => `${line}\nprintf '%s\\n' "$A"\n`).join('');
  expect(execFileSync('sh', ['-c', script]).toString()).toBe(
    `${values.join('\n')}\n`,
  );
});

it.each<[FormatName, string, string, string, Value?]>([
  ['env', 'A=1\nB=1\nA=2', 'A', 'at line 1, column 3 and again at line 3'],
  ['env', '\nA=1#b', 'A', "Cannot set 'A' at line 2, column 3. Readers"],
  ['env', 'A="1\nB="2"', 'A', "Cannot set 'A' at line 1"],
  ['env', 'export A=1 B=2', 'A', "Cannot set 'A' at line 1"],
  ['env', '\nA=1 && echo hi', 'A', "Cannot set 'A' at line 2"],
  ['env', 'A=1||true', 'A', "Cannot set 'A' at line 1"],
  ['env', 'A=1 > log', 'A', "Cannot set 'A' at line 1"],
  ['env', 'image:\n  tag: 1\n', 'image.tag', 'The file is YAML.'],
  ['env', 'A=1', 'A', 'The value has a line break', 'a\nB=b'],
  ['env', 'A=1\n#B=1', 'B', "Key 'B' not found. The file has A."],
  ['properties', 'a=1\n#---\na=2', 'a', 'and again at line 3'],
  ['properties', '\na\n', 'a', 'at line 2, column 2. It has no value.'],
  ['tfvars', 'a = 1\na = 2', 'a', 'and again at line 2'],
  ['tfvars', '\na = var.b', 'a', 'at line 2, column 5. It is an expression.'],
  ['tfvars', 'a = 1 + 1', 'a', 'at line 1, column 5. It is an expression.'],
  ['tfvars', 'a = 1\nb = (1', 'a', 'expected the end of the value at line 2'],
  ['tfvars', 'a = 1 b = 2', 'a', 'expected the end of the value at line 1'],
  ['tfvars', 'a = 1\nb =\n', 'a', 'expected a value at line 2'],
  ['tfvars', 'a = {\n', 'a', 'expected a name at line 2'],
  ['tfvars', `a = ${'['.repeat(200)}`, 'a', 'more than 100 levels'],
  ['tfvars', '\na = [1]', 'a', 'at line 2, column 5. It is a list or map.'],
  ['toml', 'a = 1\na = 2', 'a', 'Invalid TOML: Defining a key multiple times'],
  ['toml', 'a = 1', 'a.b', "'a' is a scalar"],
  ['toml', '"a.b" = 1', 'a.b', 'Quote it: "a.b"'],
  ['toml', 'a = 1', 'a', "Cannot set 'a' to a list, a map or null.", [1]],
])('refuses %s %j', async (...[format, text, key, message, value = 'x']) => {
  await expect(edit(format, text, key, value)).rejects.toThrow(message);
});

it.each<[FormatName, string, string]>([
  ['toml', 'a = { b = 1 }', 'a.c'],
  ['toml', 'a = [1]', 'a[1]'],
  ['toml', '', 'a[name=b].c'],
  ['tfvars', 'a = { b = 1 }', 'a.c'],
  ['env', 'A=1', '"B C"'],
])('does not add a key to %s %j', async (format, text, key) => {
  await expect(edit(format, text, key, 'x', true)).rejects.toThrow(
    'Add it manually.',
  );
});
