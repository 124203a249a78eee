import { readFileSync } from 'node:fs';
import { createWorkDir, FORBIDDEN, makeTraps } from '../__testUtils__/workDir';
import { builtInSteps } from '../index';

const workDirOf = (name: string) =>
  createWorkDir(builtInSteps.find(({ uses }) => uses === name)!);

describe('properties-update', () => {
  const work = workDirOf('properties-update');
  const config = { path: 'app.properties', set: { tag: 2 } };

  it.each(['latin1', 'utf8'] as const)('keeps a file in %s', async encoding => {
    work.write(config.path, Buffer.from('# Größe\ntag=1\n', encoding));
    await work.run(config);
    expect(readFileSync(work.path(config.path), encoding)).toBe(
      '# Größe\ntag=2\n',
    );
  });

  it('refuses UTF-16', async () => {
    work.write(config.path, Buffer.from('\uFEFFtag=1\n', 'utf16le'));
    await expect(work.run(config)).rejects.toThrow('is not valid UTF-8 text');
  });

  it.each(FORBIDDEN)('does not touch %s: %s', async (path, message) => {
    makeTraps(work);
    await expect(work.run({ ...config, path })).rejects.toThrow(message);
  });
});

describe('yaml-update', () => {
  const work = workDirOf('yaml-update');

  it('names the step for a file of another format', async () => {
    work.write('.env', 'TAG=1\n');
    await expect(work.run({ path: '.env', set: { TAG: 2 } })).rejects.toThrow(
      'If the file is not YAML, use `env-update`',
    );
  });
});

describe('toml-parse', () => {
  const work = workDirOf('toml-parse');

  it('reads values that JSON lacks as text', async () => {
    work.write(
      'a.toml',
      'v = 1.20\n[[a]]\nday = 2024-01-02\nid = 9007199254740993\nn = inf\n',
    );
    const outputs = { v: 'asWritten.document.v', a: 'document.a[0]' };
    expect((await work.run({ path: 'a.toml', outputs })).output).toEqual({
      v: '1.20',
      a: { day: '2024-01-02', id: '9007199254740993', n: 'Infinity' },
    });
  });
});
