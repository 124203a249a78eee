import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sizeOf, withSizeLimit } from './size';

describe('directory size', () => {
  let directory: string;

  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'promotions-size-'));
  });

  afterEach(() => rm(directory, { recursive: true, force: true }));

  const fill = (maxBytes: number, work: (s: AbortSignal) => Promise<unknown>) =>
    withSizeLimit(
      {
        directory,
        maxBytes,
        label: 'team/large',
        signal: new AbortController().signal,
      },
      work,
    );

  it('sums all files without following symlinks', async () => {
    await mkdir(join(directory, 'a/b'), { recursive: true });
    await writeFile(join(directory, 'a/one'), 'x'.repeat(1_000));
    await writeFile(join(directory, 'a/b/two'), 'x'.repeat(500));
    await symlink('/proc', join(directory, 'link'));

    expect(await sizeOf(directory)).toBeGreaterThanOrEqual(1_500);
    expect(await sizeOf(directory)).toBeLessThan(2_000);
    expect(await sizeOf(join(directory, 'nothing'))).toBe(0);
  });

  it('allows a size at the limit', async () => {
    await expect(
      fill(1_000, async () => {
        await writeFile(join(directory, 'file'), 'x'.repeat(1_000));
        return 'done';
      }),
    ).resolves.toBe('done');
  });

  it('fails terminally above the limit and reports it', async () => {
    await expect(
      fill(1_536, () => writeFile(join(directory, 'file'), 'x'.repeat(2_000))),
    ).rejects.toMatchObject({
      message: expect.stringContaining(
        'team/large exceeds the size limit of 1.5 KiB',
      ),
      terminal: true,
    });
  });

  it('aborts the operation without waiting for it to finish', async () => {
    await expect(
      fill(1_000, async signal => {
        await writeFile(join(directory, 'file'), 'x'.repeat(2_000));
        // Simulates a clone that never finishes.
        await new Promise((_, reject) => {
          signal.addEventListener('abort', () => reject(signal.reason));
        });
      }),
    ).rejects.toThrow('exceeds the size limit of 1000 bytes');
  });
});
