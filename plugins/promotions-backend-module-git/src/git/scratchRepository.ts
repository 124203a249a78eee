import { temporaryDirectory } from '@promotions/backstage-plugin-promotions-node/internal';
import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { git } from './Git';

export interface ScratchCall {
  cwd: string;
  signal: AbortSignal;
}

/** Runs an action in an empty bare repository, which is deleted afterwards. */
export async function inScratchRepository<T>(
  signal: AbortSignal,
  action: (call: ScratchCall) => Promise<T>,
): Promise<T> {
  const cwd = await mkdtemp(join(temporaryDirectory(), 'promotions-merge-'));
  try {
    const call = { cwd, signal };
    await git(['init', '--quiet', '--bare', cwd], call);
    return await action(call);
  } finally {
    await rm(cwd, { recursive: true, force: true });
  }
}
