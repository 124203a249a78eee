import { createWorkDir, FORBIDDEN, makeTraps } from '../__testUtils__/workDir';
import { jsonParseRunner } from './jsonParse';

const work = createWorkDir(jsonParseRunner);

describe('json-parse', () => {
  it('evaluates the output expressions', async () => {
    work.write(
      'a/b.json',
      '// here\n{ "v": "1.2", "list": [1, {"x": true}], "big": 12345678901234567890, "none": null }',
    );
    expect(
      await work.run({
        path: 'a/b.json',
        outputs: {
          version: 'document.v',
          both: '[document.list[1].x, document.none]',
          all: 'document.list',
          big: 'document.big',
        },
      }),
    ).toEqual({
      status: 'Succeeded',
      message: 'Read version, both, all, big from a/b.json.',
      output: {
        version: '1.2',
        both: [true, null],
        all: [1, { x: true }],
        big: '12345678901234567890',
      },
    });
  });

  it('has numbers as written, and warns if an output misspells one', async () => {
    work.write('a.json', '{ "v": 1.20 }');
    const outputs = { x: 'document.v', y: 'asWritten.document.v' };
    expect(await work.run({ path: 'a.json', outputs })).toMatchObject({
      output: { x: 1.2, y: '1.20' },
      message: expect.stringContaining('output x is 1.2, not "1.20"'),
    });
  });

  it('keeps every digit of a long fraction', async () => {
    work.write('a.json', '[1712345678.123456789, 0.5]');
    expect(
      await work.run({ path: 'a.json', outputs: { x: 'document' } }),
    ).toMatchObject({ output: { x: ['1712345678.123456789', 0.5] } });
  });

  it('reads a file with a byte-order mark', async () => {
    work.write('a.json', '\uFEFF{ "image": { "tag": "1.9" } }');
    expect(
      await work.run({ path: 'a.json', outputs: { x: 'document.image.tag' } }),
    ).toMatchObject({ output: { x: '1.9' } });
  });

  it.each([
    ['document.nope', "a.json: outputs.x: Field 'nope' not found."],
    ['document.v / 0', 'a.json: outputs.x: The expression cannot be evaluated'],
  ])('reports the error in %s', async (expression, message) => {
    work.write('a.json', '{ "v": 1 }');
    await expect(
      work.run({ path: 'a.json', outputs: { x: expression } }),
    ).rejects.toMatchObject({
      name: 'TerminalError',
      message: expect.stringContaining(message),
    });
  });

  it.each([
    ...FORBIDDEN,
    ['nope.json', "File 'nope.json' not found"],
    ['bad.json', 'bad.json: Invalid JSON: '],
  ])('does not read %s: %s', async (path, message) => {
    makeTraps(work);
    work.write('bad.json', '{ a: 1 }');
    await expect(
      work.run({ path, outputs: { x: 'document' } }),
    ).rejects.toThrow(message);
  });

  it.each([
    { path: 'x' },
    { path: 'x', outputs: {} },
    { path: 'x', outputs: { a: 'documents[0]' } },
    { path: 'x', outputs: { a: 'document.' } },
  ])('rejects %j', config => {
    expect(work.accepts(config)).toBe(false);
  });

  it('does not build the working directory', () => {
    expect(jsonParseRunner.buildsWorkDir).toBeUndefined();
  });
});
