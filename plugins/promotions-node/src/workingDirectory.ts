import { RootConfigService } from '@backstage/backend-plugin-api';
import { lstat, mkdir } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';

/**
 * Returns the root directory for the files of promotions and modules:
 * `promotions.workingDirectory`, or a subdirectory of the system's temporary
 * directory.
 *
 * @public
 */
export function workingDirectory(
  rootConfig: Pick<RootConfigService, 'getOptionalString'>,
): string {
  return path.resolve(
    rootConfig.getOptionalString('promotions.workingDirectory') ??
      path.join(os.tmpdir(), 'backstage-promotions'),
  );
}

/**
 * Creates a directory that only the current user can access. Verifies an
 * existing one, because temporary directories are world-writable.
 *
 * @throws Error if it is a symlink, not a directory, or owned by another user
 *
 * @public
 */
export async function ensurePrivateDirectory(directory: string): Promise<void> {
  await mkdir(directory, { recursive: true, mode: 0o700 });
  const found = await lstat(directory);
  const user = process.getuid?.();
  if (!found.isDirectory() || (user !== undefined && found.uid !== user)) {
    throw new Error(
      `${directory} is a symlink or is owned by another user. Remove it, or set promotions.workingDirectory to another directory.`,
    );
  }
}
