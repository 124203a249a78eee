import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startRegistry } from './startRegistry';

it('explains how to install a missing docker-registry', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'registry-'));
  const env = jest.replaceProperty(process, 'env', {
    ...process.env,
    PATH: folder,
  });
  try {
    await expect(startRegistry(folder)).rejects.toThrow(
      /^.*apt install docker-registry.*$/,
    );
  } finally {
    env.restore();
    await rm(folder, { recursive: true });
  }
});
