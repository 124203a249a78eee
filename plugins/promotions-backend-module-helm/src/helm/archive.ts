import {
  FOLDER_LIMITS,
  FolderLimits,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { posix } from 'node:path';
import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import { EntryData, Header, Parser, Pax } from 'tar';

/** File contents by path, relative to the chart directory. */
export type ChartFiles = Map<string, Buffer>;

const BLOCK = 512;

/**
 * Unpacks a packaged chart in memory.
 *
 * @param name - for error messages
 * @param budget - the remaining limits, shared by all archives of a chart
 * @throws TerminalError if the archive is invalid or exceeds the budget
 */
export async function unpackChart(
  archive: Buffer,
  name: string,
  budget: FolderLimits,
): Promise<ChartFiles> {
  const invalid = (reason: string, cause?: unknown) =>
    new TerminalError(
      `The archive ${name} ${reason}. Package the chart with \`helm package\`.`,
      { cause },
    );
  const tooLarge = new TerminalError(
    `With the archive ${name}, the charts exceed the limit of ${FOLDER_LIMITS.files} files or ${FOLDER_LIMITS.bytes} bytes. Use fewer or smaller dependencies.`,
  );
  const tar = await promisify(gunzip)(archive, {
    maxOutputLength: Math.max(budget.bytes, 1),
  }).catch(error => {
    throw error.code === 'ERR_BUFFER_TOO_LARGE'
      ? tooLarge
      : invalid('is not compressed with gzip', error);
  });
  budget.bytes -= tar.length;
  const files: ChartFiles = new Map();
  for (const entry of readEntries(tar, error => invalid('is damaged', error))) {
    // Like Helm, ignore the top directory, and read links as empty files.
    const path = posix.normalize(
      entry.path.replaceAll('\\', '/').replace(/^[^/]*\/*/, ''),
    );
    if (--budget.files < 0) {
      throw tooLarge;
    }
    if (/^\.\.?(\/|$)|\0|\/$/.test(path)) {
      throw invalid('contains a path outside the chart');
    }
    files.set(path, entry.content);
  }
  return files;
}

/** Yields the entries of an uncompressed archive, except its directories. */
function* readEntries(tar: Buffer, toError: (cause: unknown) => Error) {
  const parser = new Parser({ strict: true });
  parser.push(tar);
  parser.end();
  let entry: EntryData | undefined;
  let chunks: Uint8Array[] = [];
  try {
    for (let event = parser.next(); event; event = parser.next()) {
      if (event.type === 'entry') {
        entry = event.entry;
        chunks = [];
      } else if (event.type === 'body') {
        chunks.push(event.data);
      } else if (
        event.type === 'entryEnd' &&
        entry &&
        entry.type !== 'Directory'
      ) {
        yield { path: entry.path, content: Buffer.concat(chunks) };
      }
    }
  } catch (error) {
    throw toError(error);
  }
}

/** Packs regular files only, so that every tar reader sees the same chart. */
export function packChart(files: ChartFiles): Promise<Buffer> {
  const blocks = [...files].flatMap(([name, content]) => {
    const path = `chart/${name}`;
    const header = Buffer.alloc(BLOCK);
    const size = content.length;
    new Header({ path: 'file', type: 'File', mode: 0o644, size }).encode(
      header,
    );
    const padding = Buffer.alloc((BLOCK - (size % BLOCK)) % BLOCK);
    return [new Pax({ path }).encode(), header, content, padding];
  });
  return promisify(gzip)(Buffer.concat([...blocks, Buffer.alloc(2 * BLOCK)]), {
    level: 1,
  });
}
