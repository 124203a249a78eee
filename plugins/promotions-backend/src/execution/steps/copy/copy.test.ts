import { statSync } from 'node:fs';
import { chmod } from 'node:fs/promises';
import { createWorkDir, FORBIDDEN, makeTraps } from '../__testUtils__/workDir';
import { copyRunner } from './copy';

const work = createWorkDir(copyRunner);

describe('copy', () => {
  it('copies a file with its content and mode', async () => {
    work.write('a/run.sh', Buffer.from([0, 1, 255]));
    await chmod(work.path('a/run.sh'), 0o755);
    expect(await work.run({ from: 'a/run.sh', to: 'b/c/run.sh' })).toEqual({
      status: 'Succeeded',
      message: 'Copied 1 file from a/run.sh to b/c/run.sh.',
      output: { files: 1 },
    });
    expect(work.read('b/c/run.sh')).toBe(work.read('a/run.sh'));
    expect(statSync(work.path('b/c/run.sh')).mode % 0o1000).toBe(0o755);
  });

  it('merges a directory into the destination', async () => {
    work.write('from/a.txt', 'new');
    work.write('from/deep/er/b.txt', 'b');
    work.write('from/.git/config', 'secret');
    work.write('to/a.txt', 'old');
    work.write('to/other.txt', 'stays');
    expect(await work.run({ from: 'from/', to: './to' })).toMatchObject({
      output: { files: 2 },
    });
    expect(work.read('to/a.txt')).toBe('new');
    expect(work.read('to/deep/er/b.txt')).toBe('b');
    expect(work.read('to/other.txt')).toBe('stays');
    expect(work.exists('to/.git')).toBe(false);
  });

  it('is idempotent', async () => {
    work.write('from/a.txt', '1');
    await work.run({ from: 'from', to: 'to' });
    expect(await work.run({ from: 'from', to: 'to' })).toMatchObject({
      output: { files: 1 },
    });
  });

  it.each([
    ['from', 'from', "Cannot copy 'from' into itself"],
    ['from', 'from/x', "Cannot copy 'from' into itself ('from/x')"],
    ['.', 'to', "Cannot copy '.' into itself ('to')"],
    ['from/a.txt', 'from/a.txt', 'cannot be copied onto itself'],
    [
      'from/a.txt',
      'dir',
      "Cannot overwrite directory 'dir' with file 'from/a.txt'",
    ],
    ['from', 'file', "Cannot overwrite file 'file' with directory 'from'"],
    [
      'from',
      'blocked',
      "Cannot overwrite directory 'blocked/a.txt' with file 'from/a.txt'",
    ],
    ['from/a.txt', 'file/x', "A parent of 'file/x' is a file"],
    ['nope', 'to', "File 'nope' not found"],
    [
      'links',
      'to',
      "'links/in/out' is a symbolic link that is broken or leaves",
    ],
    ['from', 'trapped', "'trapped/a.txt' is a symbolic link"],
  ])('does not copy %s to %s: %s', async (from, to, message) => {
    work.write('from/a.txt', 'x');
    work.write('dir/x', '');
    work.write('file', '');
    work.write('blocked/a.txt/x', '');
    work.write('links/in/x', '');
    work.link('links/in/out', work.outsidePath);
    work.write('trapped/x', '');
    work.link('trapped/a.txt', work.outsidePath);
    await expect(work.run({ from, to })).rejects.toMatchObject({
      name: 'TerminalError',
      message: expect.stringContaining(message),
    });
    expect(work.outside()).toBe('outside\n');
  });

  it.each(FORBIDDEN)('rejects the path %s: %s', async (path, message) => {
    makeTraps(work);
    work.write('a.txt', 'x');
    await expect(work.run({ from: path, to: 'b.txt' })).rejects.toThrow(
      message,
    );
    await expect(work.run({ from: 'a.txt', to: path })).rejects.toThrow(
      message,
    );
    expect(work.outside()).toBe('outside\n');
    expect(work.read('.git/config')).toBe('[core]\n');
  });

  it.each([
    ['*.log\n!keep.log\n# comment\nout/\nlink'],
    [['*.log', '!keep.log', 'out/', 'link']],
    ['*.log\t\n!keep.log\nout/\nlink'],
  ])('skips the files that match %j', async ignore => {
    const files = ['a.yaml', 'b/c.log', 'b/keep.log'];
    files.forEach(file => work.write(file, ''));
    work.link('link', '..');
    await work.run({ from: '.', to: 'out', ignore });
    expect(files.filter(file => work.exists(`out/${file}`))).toEqual([
      'a.yaml',
      'b/keep.log',
    ]);
  });

  it('rejects an `ignore` pattern that is slow to match', async () => {
    const ignore = '# * * * *\n*a*a*a*b';
    await expect(work.run({ from: '.', to: 'out', ignore })).rejects.toThrow(
      "'*a*a*a*b' has too many wildcards",
    );
  });
});
