import fs from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { ensurePrivateDirectory, workingDirectory } from './workingDirectory';

describe('the working directory', () => {
  let base: string;
  beforeEach(async () => {
    base = await fs.mkdtemp(path.join(os.tmpdir(), 'promotions-node-'));
  });
  afterEach(() => fs.rm(base, { recursive: true, force: true }));

  it('is configurable and has a default', () => {
    const config = (value?: string) => ({
      getOptionalString: (key: string) =>
        key === 'promotions.workingDirectory' ? value : undefined,
    });
    expect(workingDirectory(config(base))).toBe(base);
    expect(workingDirectory(config())).toBe(
      path.join(os.tmpdir(), 'backstage-promotions'),
    );
  });

  it("is inside Backstage's working directory by default", () => {
    const config = {
      getOptionalString: (key: string) =>
        key === 'backend.workingDirectory' ? base : undefined,
    };
    expect(workingDirectory(config)).toBe(
      path.join(base, 'backstage-promotions'),
    );
  });

  it('names the configuration keys if it cannot be created', async () => {
    await fs.writeFile(path.join(base, 'file'), '');
    await expect(
      ensurePrivateDirectory(path.join(base, 'file/work')),
    ).rejects.toThrow('(ENOTDIR). Set backend.workingDirectory or');
  });

  it('is created private and idempotently', async () => {
    const directory = path.join(base, 'work');
    await ensurePrivateDirectory(directory);
    await ensurePrivateDirectory(directory);
    expect((await fs.stat(directory)).mode % 0o1000).toBe(0o700);
  });

  it('must not be a symlink', async () => {
    const directory = path.join(base, 'work');
    await fs.symlink(base, directory);
    await expect(ensurePrivateDirectory(directory)).rejects.toThrow(
      'is a symlink',
    );
  });
});
