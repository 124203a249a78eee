import { isUtf8 } from 'node:buffer';
import { readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import { TerminalError } from '../errors';
import { followLinks } from '../safePath';
import { kindOf, makeFolder } from './folders';
import { isMissing } from './missing';

/**
 * Maximum size in bytes of a file that is read into memory.
 *
 * @public
 */
export const MAX_FILE = 1024 * 1024;

/**
 * A text file and its content.
 *
 * @public
 */
export interface TextFile {
  /** Absolute path. */
  file: string;
  text: string;
}

/**
 * The output of steps that change files.
 *
 * @public
 */
export const changeOutput = z.object({
  changed: z.boolean().describe('Whether any file changed'),
  files: z.array(z.string()).describe('Paths of the changed files'),
});

/**
 * Reads a text file in the working directory.
 *
 * @param workDir - see `StepContext`
 * @param path - relative to the working directory
 * @throws TerminalError if the path or the file is invalid
 *
 * @public
 */
export async function readTextFile(
  workDir: string,
  path: string,
): Promise<TextFile> {
  const file = await followLinks(workDir, path);
  return { file, text: decoded(await readBytes(file, path), path) };
}

/**
 * Reads a text file for editing. `save` keeps its encoding.
 *
 * @param options - `allowLatin1` reads a file that is not UTF-8 as ISO 8859-1
 * @throws TerminalError if the path or the file is invalid
 */
export async function openTextFile(
  workDir: string,
  path: string,
  { allowLatin1 }: { allowLatin1?: boolean },
): Promise<{ text: string; save(text: string): Promise<void> }> {
  const file = await followLinks(workDir, path);
  const bytes = await readBytes(file, path);
  // Null bytes indicate UTF-16.
  const isLatin1 = allowLatin1 && !isUtf8(bytes) && !bytes.includes(0);
  return {
    text: isLatin1 ? bytes.toString('latin1') : decoded(bytes, path),
    save: text =>
      replace(file, Buffer.from(text, isLatin1 ? 'latin1' : 'utf8')),
  };
}

async function readBytes(file: string, path: string): Promise<Buffer> {
  try {
    const status = await stat(file);
    if (status.isDirectory()) {
      throw new TerminalError(`'${path}' is a directory, not a file.`);
    }
    if (!status.isFile()) {
      throw new TerminalError(`'${path}' is not a file.`);
    }
    if (status.size > MAX_FILE) {
      throw new TerminalError(
        `${path} has ${status.size} bytes, which exceeds the limit of ${MAX_FILE}.`,
      );
    }
    return await readFile(file);
  } catch (error) {
    throw isMissing(error) ? noSuchFile(path) : error;
  }
}

function decoded(bytes: Buffer, path: string): string {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(
      bytes,
    );
  } catch {
    throw new TerminalError(`${path} is not valid UTF-8 text.`);
  }
}

/**
 * Creates the error for a missing file.
 *
 * @param path - relative to the working directory
 *
 * @public
 */
export function noSuchFile(path: string): TerminalError {
  return new TerminalError(
    `File '${path}' not found in the working directory. Correct the path, or add a step that creates the file.`,
  );
}

/**
 * Atomically writes a text file in the working directory, creating parent
 * directories.
 *
 * @param workDir - see `StepContext`
 * @param path - relative to the working directory
 * @returns `same` if the content is unchanged, `new` if the file was created,
 * `other` if it was replaced
 * @throws TerminalError if the path is invalid
 *
 * @public
 */
export async function writeTextFile(
  workDir: string,
  path: string,
  text: string,
): Promise<'same' | 'new' | 'other'> {
  const file = await followLinks(workDir, path);
  const before = await compare(file, path, text);
  if (before !== 'same') {
    await makeFolder(dirname(file), path);
    await replace(file, text);
  }
  return before;
}

async function compare(
  file: string,
  path: string,
  text: string,
): Promise<'same' | 'new' | 'other'> {
  const kind = await kindOf(file);
  if (kind === 'nothing') {
    return 'new';
  }
  if (kind !== 'file') {
    throw new TerminalError(
      `'${path}' is ${
        kind === 'folder' ? 'a directory, not a file' : 'not a file'
      }.`,
    );
  }
  const bytes = Buffer.from(text);
  const { size } = await stat(file);
  return size === bytes.length && bytes.equals(await readFile(file))
    ? 'same'
    : 'other';
}

async function replace(file: string, text: string | Buffer): Promise<void> {
  // A fixed name, so that a retry cleans up after a crash.
  const draft = join(dirname(file), `.${basename(file)}.promotions`);
  const mode = await stat(file).then(
    status => status.mode % 0o1000,
    () => undefined,
  );
  try {
    // An existing entry may be a symlink.
    await rm(draft, { force: true, recursive: true });
    await writeFile(draft, text, { flag: 'wx', mode });
    await rename(draft, file);
  } catch (error) {
    await rm(draft, { force: true, recursive: true });
    throw error;
  }
}
