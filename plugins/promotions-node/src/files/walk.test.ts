import { createMockDirectory } from '@backstage/backend-test-utils';
import { symlinkSync } from 'node:fs';
import { filesIn } from './walk';

describe('filesIn', () => {
  const directory = createMockDirectory();
  const found = (limits?: { files: number; bytes: number }) =>
    filesIn(directory.resolve('many'), 'many', limits);

  beforeEach(() => {
    directory.setContent({
      many: { 'b.txt': 'xx', a: { 'c.txt': 'xx' }, '.git': { config: 'x' } },
    });
  });

  it('lists all files sorted by name, excluding .git', async () => {
    expect(await found()).toEqual(['a/c.txt', 'b.txt']);
  });

  it('enforces the file and size limits', async () => {
    expect(await found({ files: 2, bytes: 4 })).toHaveLength(2);
    await expect(found({ files: 1, bytes: 4 })).rejects.toThrow(
      "'many' exceeds the limit of 1 files",
    );
    await expect(found({ files: 2, bytes: 3 })).rejects.toThrow('or 3 bytes');
  });

  it('rejects symlinks, even within the directory', async () => {
    symlinkSync('b.txt', directory.resolve('many/a/link'));
    await expect(found()).rejects.toMatchObject({
      name: 'TerminalError',
      message:
        "'many/a/link' is a symbolic link, which is not followed. Replace it with its target.",
    });
  });
});
