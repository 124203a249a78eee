import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';

/**
 * Helm resolves references in a chart's values schema to any local file and, in
 * some versions, any URL. Charts are untrusted, so their schemas are checked
 * before Helm runs.
 */
const SCHEMA = 'values.schema.json';

/** Meta-schemas that Helm resolves without fetching. */
const DRAFTS =
  /^https?:\/\/json-schema\.org\/(draft-0[3467]|draft\/(2019-09|2020-12))\/schema#?$/;

// Subchart archives. Helm treats an archive elsewhere as a plain file.
const ARCHIVE = /(^|\/)charts\/[^/]+\.tgz$/;

const REFERENCES = ['$ref', '$dynamicRef', '$recursiveRef'];

// Tar headers and contents are aligned to this size.
const TAR_BLOCK = 512;

const MAX_UNPACKED = 100 * 1024 * 1024;

const SKIP = 'set `skipSchemaValidation`';

/** Maps a chart-relative path to the path shown in messages. */
type DisplayPath = (file: string) => string;

/**
 * @param chart - absolute path
 * @param files - paths relative to the chart
 * @throws TerminalError if a schema has, or may have, an external reference
 */
export async function checkSchemas(
  chart: string,
  files: string[],
  displayPath: DisplayPath,
): Promise<void> {
  for (const file of files) {
    const name = file.slice(file.lastIndexOf('/') + 1);
    if (name === SCHEMA) {
      checkSchema(await readFile(`${chart}/${file}`), displayPath(file));
    } else if (
      ARCHIVE.test(file) &&
      (await mayContainSchema(`${chart}/${file}`))
    ) {
      throw new TerminalError(
        `The archive ${displayPath(
          file,
        )} may contain a ${SCHEMA}, which could reference files on the backend host. Unpack the archive in place, or ${SKIP}.`,
      );
    }
  }
}

function checkSchema(bytes: Buffer, displayPath: string): void {
  let schema: unknown;
  try {
    schema = JSON.parse(
      new TextDecoder('utf-8', { fatal: true }).decode(bytes),
    );
  } catch (error) {
    throw new TerminalError(
      `${displayPath} is not valid JSON. Fix it, or ${SKIP}.`,
      {
        cause: error,
      },
    );
  }
  const outside = findExternalReference(schema);
  if (outside !== undefined) {
    throw new TerminalError(
      `${displayPath} references '${outside}', but external references are not allowed. Inline the content, or ${SKIP}.`,
    );
  }
}

/** Returns the first external reference of a schema. */
function findExternalReference(schema: unknown): string | undefined {
  const open = [schema];
  for (let value = open.pop(); value !== undefined; value = open.pop()) {
    if (typeof value !== 'object' || value === null) {
      continue;
    }
    for (const [key, inner] of Object.entries(value)) {
      if (typeof inner === 'string' && !isInternal(key, inner)) {
        return inner;
      }
      open.push(inner);
    }
  }
  return undefined;
}

function isInternal(key: string, value: string): boolean {
  if (key === '$schema') {
    return DRAFTS.test(value);
  }
  return !REFERENCES.includes(key) || value.startsWith('#');
}

/**
 * Whether an archive may contain a schema. True for nested and unreadable
 * archives.
 */
async function mayContainSchema(file: string): Promise<boolean> {
  let tar: Buffer;
  try {
    tar = await promisify(gunzip)(await readFile(file), {
      maxOutputLength: MAX_UNPACKED,
    });
  } catch {
    return true;
  }
  if (tar.includes(SCHEMA)) {
    return true;
  }
  for (let at = 0; at + 2 < tar.length; at += TAR_BLOCK) {
    if (tar[at] === 0x1f && tar[at + 1] === 0x8b) {
      return true;
    }
  }
  return false;
}
