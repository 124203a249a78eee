import { lstat } from 'node:fs/promises';
import { isAbsolute, join, sep } from 'node:path';
import { TerminalError } from './errors';

/**
 * Resolves a path that a step may read or write: inside the working directory,
 * outside `.git`, and without symbolic links. It does not have to exist.
 *
 * @param workDir - absolute path; see `StepContext`
 * @param path - relative to `workDir`; `.` is the directory itself
 * @throws TerminalError if the path is not allowed
 *
 * @public
 */
export async function safePath(workDir: string, path: string): Promise<string> {
  if (path === '' || path.includes('\0')) {
    throw new TerminalError('The path is empty or invalid.');
  }
  if (isAbsolute(path)) {
    throw new TerminalError(
      `'${path}' is an absolute path. Use a path relative to the working directory.`,
    );
  }
  const names = path.split(/[/\\]/).filter(name => name !== '' && name !== '.');
  if (names.includes('..')) {
    throw new TerminalError(
      `'${path}' contains '..'. Paths must stay inside the working directory.`,
    );
  }
  // File systems on Windows and macOS are case-insensitive.
  if (names.some(name => name.toLowerCase() === '.git')) {
    throw new TerminalError(
      `'${path}' is inside a .git directory, which steps cannot access.`,
    );
  }
  let current = workDir;
  for (const name of names) {
    current = join(current, name);
    if (await isSymbolicLink(current)) {
      throw new TerminalError(
        `'${current.slice(
          workDir.length + sep.length,
        )}' is a symbolic link, which is not followed.`,
      );
    }
  }
  return current;
}

async function isSymbolicLink(path: string): Promise<boolean> {
  try {
    return (await lstat(path)).isSymbolicLink();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') {
      return false;
    }
    throw error;
  }
}
