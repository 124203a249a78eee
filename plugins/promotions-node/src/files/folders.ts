import { lstat, mkdir } from 'node:fs/promises';
import { TerminalError } from '../errors';
import { isMissing } from './missing';

/**
 * The type of a file system entry. Symbolic links are `other`.
 *
 * @public
 */
export type FileKind = 'file' | 'folder' | 'other' | 'nothing';

/**
 * Returns the type of the entry at an absolute path.
 *
 * @public
 */
export async function kindOf(file: string): Promise<FileKind> {
  try {
    const status = await lstat(file);
    if (status.isDirectory()) {
      return 'folder';
    }
    return status.isFile() ? 'file' : 'other';
  } catch (error) {
    if (isMissing(error)) {
      return 'nothing';
    }
    throw error;
  }
}

/**
 * Creates a directory and its parents.
 *
 * @param folder - absolute path
 * @param path - the configured path, for error messages
 * @throws TerminalError if a parent is a file
 *
 * @public
 */
export async function makeFolder(folder: string, path: string): Promise<void> {
  try {
    await mkdir(folder, { recursive: true });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw code === 'ENOTDIR' || code === 'EEXIST'
      ? new TerminalError(
          `A parent of '${path}' is a file, not a directory. Correct the path.`,
          { cause: error },
        )
      : error;
  }
}
