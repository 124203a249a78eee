import { createWorkDir, FORBIDDEN, makeTraps } from '../__testUtils__/workDir';
import { yamlParseRunner } from './yamlParse';

const work = createWorkDir(yamlParseRunner);
const outputOf = async (text: string, outputs: Record<string, string>) => {
  work.write('a.yaml', text);
  return (await work.run({ path: 'a.yaml', outputs })).output;
};

describe('yaml-parse', () => {
  it.each<[string, string, unknown]>([
    ['image: { tag: "1.10" }', 'document.image.tag', '1.10'],
    ['a: &x { b: 1 }\nc: *x', 'document.c.b + 1', 2],
    ['a: 12345678901234567890', 'document.a', '12345678901234567890'],
    [
      'a: .inf\nb: 2026-01-10\nc: 0x10',
      'document',
      {
        a: 'Infinity',
        b: '2026-01-10',
        c: 16,
      },
    ],
    ['1: x\ntrue: y', "document['1'] + document['true']", 'xy'],
    [
      'base: &base { tag: "1.9", a: 1 }\nprod: { <<: *base, a: 2 }',
      'document.prod',
      { tag: '1.9', a: 2 },
    ],
    ['\uFEFF- a\r\n- 1.10\r\n', 'document', ['a', 1.1]],
    [
      'a: 1\n\uFEFF# b\r\n---\nb: 2\n---\n\uFEFFc: 3\n...\n\uFEFFd: 4',
      'documents',
      [{ a: 1 }, { b: 2 }, { c: 3 }, { d: 4 }],
    ],
    [
      '1.20: &a [010, 1e3, 7, true]\nb: *a',
      'asWritten.document',
      { '1.20': ['010', '1e3', '7', true], b: ['010', '1e3', '7', true] },
    ],
    ['', 'document', null],
    ['# nothing\n', 'documents', [null]],
    ['kind: A\n---\nkind: B\n', "documents.filter(d, d.kind == 'B').size()", 1],
    ['kind: A\n---\nkind: B\n', 'document.kind', 'A'],
  ])('in %j, %s is %j', async (text, expression, expected) => {
    expect(await outputOf(text, { x: expression })).toEqual({ x: expected });
  });

  it.each(['1.20', '010', '1e3', '0x1f', '123e4567', '0.12345678901234567890'])(
    'warns only about the output that misspells %s',
    async written => {
      work.write('a.yaml', `tag: ${written}\ncpu: 0.50\nreplicas: 2`);
      const { message, output } = await work.run({
        path: 'a.yaml',
        outputs: {
          tag: 'document.tag',
          text: 'asWritten.document.tag',
          cpu: 'document.cpu * document.replicas',
        },
      });
      expect(output).toMatchObject({ text: written, cpu: 1 });
      expect(message?.split('Warning: ').slice(1)).toEqual([
        expect.stringMatching(
          `^output tag is .*, not "${written}", .* quote it`,
        ),
      ]);
    },
  );

  it('reports syntax errors with line and column', async () => {
    await expect(
      outputOf('a: 1\nb: [1\nc: 2\n', { x: 'document' }),
    ).rejects.toMatchObject({
      name: 'TerminalError',
      message: expect.stringMatching(
        /^a\.yaml: Invalid YAML: .* at line 3, column 1\.$/,
      ),
    });
    await expect(outputOf('a: 1\n', { x: 'document.b' })).rejects.toThrow(
      "a.yaml: outputs.x: Field 'b' not found.",
    );
  });

  it.each([
    [
      'a: 1\nb:\u00a02\nc: 3\n',
      'There is a no-break space at line 2, column 3, which YAML does not treat as a space',
    ],
    [
      'a: 1\n\uFEFFb: 2\n',
      'byte order mark (U+FEFF) inside a document at line 2',
    ],
    ['a: 1\rb: 2\r', 'Save it with LF or CRLF line endings.'],
    ['a: 1\n{{- if .b }}\nb: 2\n{{- end }}\n', 'Template blocks such as'],
  ])('reports invisible characters in %j', async (text, message) => {
    await expect(outputOf(text, { x: 'document' })).rejects.toThrow(message);
  });

  it('reads an anchor with many aliases', async () => {
    const services = Array.from({ length: 200 }, (_, n) => `s${n}: *all\n`);
    const text = `all: &all { a: 1 }\n${services.join('')}`;
    expect(await outputOf(text, { x: 'document.s199.a' })).toEqual({ x: 1 });
  });

  it('rejects exponential alias expansion', async () => {
    const levels = Array.from({ length: 20 }, (_, i) =>
      i === 0
        ? 'l0: &l0 [x, x, x, x, x, x, x, x, x, x]'
        : `l${i}: &l${i} [${Array(10)
            .fill(`*l${i - 1}`)
            .join(', ')}]`,
    );
    await expect(
      outputOf(levels.join('\n'), { x: 'size(document)' }),
    ).rejects.toThrow(
      'a.yaml: Cannot read the file: it has more than 1000000 values after expanding aliases',
    );
  });

  it('rejects a long text with too many aliases', async () => {
    const text = `a: &a ${'x'.repeat(20_000)}\nb: [${'*a,'.repeat(2000)}]`;
    await expect(outputOf(text, { x: 'size(document)' })).rejects.toThrow(
      'more than 32000000 characters',
    );
  });

  it('reads numbers in a long file as in a short one', async () => {
    work.write('a.yaml', `tag: 1.20\n# ${'x'.repeat(40_000)}`);
    const outputs = { tag: 'document.tag', text: 'asWritten.document.tag' };
    expect(await work.run({ path: 'a.yaml', outputs })).toMatchObject({
      message: expect.stringContaining('output tag is 1.2, not "1.20"'),
      output: { tag: 1.2, text: '1.20' },
    });
  });

  it.each(FORBIDDEN)('does not read %s: %s', async (path, message) => {
    makeTraps(work);
    await expect(
      work.run({ path, outputs: { x: 'document' } }),
    ).rejects.toThrow(message);
  });
});
