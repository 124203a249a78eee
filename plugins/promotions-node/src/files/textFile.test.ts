import { createMockDirectory } from '@backstage/backend-test-utils';
import {
  chmodSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { readTextFile, writeTextFile } from './textFile';

const directory = createMockDirectory();
const workDir = directory.resolve('work');
const read = (name: string) => readFileSync(directory.resolve(name), 'utf8');

beforeEach(() =>
  directory.setContent({
    work: { 'a.txt': 'old', folder: {} },
    outside: { 'b.txt': 'outside' },
  }),
);

describe('writeTextFile', () => {
  it('reports whether the file is new, unchanged or replaced', async () => {
    expect(await writeTextFile(workDir, 'new/b.txt', 'text')).toBe('new');
    expect(await writeTextFile(workDir, 'new/b.txt', 'text')).toBe('same');
    expect(await writeTextFile(workDir, 'new/b.txt', 'next')).toBe('other');
    expect(read('work/new/b.txt')).toBe('next');
  });

  it('preserves the file mode and leaves no temporary file', async () => {
    chmodSync(directory.resolve('work/a.txt'), 0o755);
    await writeTextFile(workDir, 'a.txt', 'new');
    expect(statSync(directory.resolve('work/a.txt')).mode % 0o1000).toBe(0o755);
    expect(readdirSync(workDir)).toEqual(['a.txt', 'folder']);
  });

  it('replaces the file atomically', async () => {
    const before = statSync(directory.resolve('work/a.txt')).ino;
    await writeTextFile(workDir, 'a.txt', 'new');
    expect(statSync(directory.resolve('work/a.txt')).ino).not.toBe(before);
  });

  it('removes a leftover temporary file without following a symlink', async () => {
    symlinkSync(
      directory.resolve('outside/b.txt'),
      directory.resolve('work/.a.txt.promotions'),
    );
    await writeTextFile(workDir, 'a.txt', 'new');
    expect(read('work/a.txt')).toBe('new');
    expect(read('outside/b.txt')).toBe('outside');
    expect(readdirSync(workDir)).toEqual(['a.txt', 'folder']);
  });

  it.each([
    ['folder', "'folder' is a directory, not a file"],
    ['a.txt/b', "A parent of 'a.txt/b' is a file"],
    ['../outside/b.txt', "contains '..'"],
  ])('does not write %s: %s', async (path, message) => {
    await expect(writeTextFile(workDir, path, 'x')).rejects.toMatchObject({
      name: 'TerminalError',
      message: expect.stringContaining(message),
    });
  });
});

describe('readTextFile', () => {
  it.each([
    ['folder', "'folder' is a directory"],
    ['nothing', "File 'nothing' not found"],
    ['a.txt/b', "File 'a.txt/b' not found"],
    ['large', 'exceeds the limit of 1048576'],
    ['bytes', 'bytes is not valid UTF-8 text'],
  ])('does not read %s: %s', async (path, message) => {
    directory.addContent({
      work: { large: 'x'.repeat(1024 * 1024 + 1), bytes: Buffer.from([0xff]) },
    });
    await expect(readTextFile(workDir, path)).rejects.toThrow(message);
  });
});
