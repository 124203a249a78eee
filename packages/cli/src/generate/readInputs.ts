import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { readdir, readFile, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { CliError } from '../exitCodes';
import { Io } from '../io';

export interface InputFile {
  /** The path as the user would type it. */
  file: string;
  text: string;
}

const MAX_FILE_BYTES = 32 * 1024 * 1024;
const MANIFEST = /\.(ya?ml|json)$|^Kustomization$/i;

/** Reads files, the manifests in folders, and standard input for `-`. */
export async function readInputs(
  paths: string[],
  io: Pick<Io, 'cwd' | 'stdin'>,
): Promise<InputFile[]> {
  const inputs = new Map<string, InputFile>();

  async function read(path: string): Promise<void> {
    const absolute = resolve(io.cwd, path);
    const stats = await stat(absolute);
    if (!stats.isDirectory()) {
      checkSize(path, stats.size);
      inputs.set(absolute, {
        file: path,
        text: legacyHookDecode(await readFile(absolute)),
      });
      return;
    }
    const entries = await readdir(absolute, { withFileTypes: true });
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const child = join(path, entry.name);
      // Links to folders are not followed, because they can form a cycle.
      const isWanted = entry.isDirectory()
        ? !['.git', 'node_modules'].includes(entry.name)
        : MANIFEST.test(entry.name) && (await isFile(resolve(io.cwd, child)));
      if (isWanted) {
        await read(child);
      }
    }
  }

  for (const path of new Set(paths)) {
    if (path === '-') {
      inputs.set(path, { file: '<stdin>', text: await readStream(io.stdin) });
    } else {
      await read(path).catch((error: NodeJS.ErrnoException) => {
        if (error instanceof CliError) {
          throw error;
        }
        throw new CliError(
          'usage',
          error.code === 'ENOENT'
            ? `${path} does not exist.`
            : `Cannot read ${error.path ?? path} (${error.code}).`,
        );
      });
    }
  }
  return [...inputs.values()];
}

export async function readIfExists(
  path: string,
  io: Pick<Io, 'cwd' | 'stdin'>,
): Promise<InputFile | undefined> {
  return (await isFile(resolve(io.cwd, path)))
    ? (await readInputs([path], io))[0]
    : undefined;
}

function isFile(path: string): Promise<boolean> {
  return stat(path).then(
    stats => stats.isFile(),
    () => false,
  );
}

async function readStream(stream: Io['stdin']): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream) {
    chunks.push(Buffer.from(chunk));
    size += chunk.length;
    checkSize('Standard input', size);
  }
  return legacyHookDecode(Buffer.concat(chunks));
}

function checkSize(name: string, size: number): void {
  if (size > MAX_FILE_BYTES) {
    throw new CliError(
      'usage',
      `${name} is larger than 32 MiB. Import only the files with pipeline resources.`,
    );
  }
}
