import { mkdir, readFile, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { git } from './Git';

/** The standard directories of a repository; see gitrepository-layout(5). */
const FOLDERS = ['hooks', 'info', 'objects/info', 'objects/pack', 'refs/heads'];

/** Cache of file system capabilities, by device. */
const fileSystems = new Map<number, string[]>();

/**
 * Creates an empty repository without a configuration. Runs `git init` only
 * once per file system.
 *
 * @returns the settings that describe the file system's capabilities
 */
export async function initRepository(gitDirectory: string): Promise<string[]> {
  const { dev } = await stat(gitDirectory);
  const fileSystem =
    fileSystems.get(dev) ?? (await detectFileSystem(gitDirectory));
  fileSystems.set(dev, fileSystem);
  for (const folder of FOLDERS) {
    await mkdir(join(gitDirectory, folder), { recursive: true });
  }
  await writeFile(join(gitDirectory, 'HEAD'), 'ref: refs/heads/main\n');
  return fileSystem;
}

async function detectFileSystem(gitDirectory: string): Promise<string[]> {
  const directory = dirname(gitDirectory);
  await git(['init', '--quiet', directory], { cwd: directory });
  const config = await readFile(join(gitDirectory, 'config'), 'utf8');
  return (
    config.match(/\b(filemode|symlinks|ignorecase) = (true|false)$/gm) ?? []
  );
}
