import { RootConfigService } from '@backstage/backend-plugin-api';
import { access, constants, lstat, mkdir } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';

/**
 * Returns the root directory for the files of promotions and modules:
 * `promotions.workingDirectory`, or a subdirectory of
 * `backend.workingDirectory` or else of the system's temporary directory.
 *
 * @public
 */
export function workingDirectory(
  rootConfig: Pick<RootConfigService, 'getOptionalString'>,
): string {
  return path.resolve(
    rootConfig.getOptionalString('promotions.workingDirectory') ??
      path.join(
        rootConfig.getOptionalString('backend.workingDirectory') ?? os.tmpdir(),
        'backstage-promotions',
      ),
  );
}

/**
 * Creates a directory that only the current user can access. Verifies an
 * existing one, because temporary directories are world-writable.
 *
 * @throws Error if it is a symlink, not a writable directory, or owned by
 * another user
 *
 * @public
 */
export async function ensurePrivateDirectory(directory: string): Promise<void> {
  try {
    await mkdir(directory, { recursive: true, mode: 0o700 });
    await access(directory, constants.W_OK);
  } catch (error) {
    throw new Error(
      `Cannot write to ${directory} (${
        (error as NodeJS.ErrnoException).code
      }). Set backend.workingDirectory or promotions.workingDirectory to a writable directory.`,
      { cause: error },
    );
  }
  const found = await lstat(directory);
  const user = process.getuid?.();
  if (!found.isDirectory() || (user !== undefined && found.uid !== user)) {
    throw new Error(
      `${directory} is a symlink or is owned by another user. Remove it, or set promotions.workingDirectory to another directory, such as a subdirectory of it.`,
    );
  }
}
