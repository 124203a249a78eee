import {
  fieldId,
  isFileHash,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { VersionField } from '@promotions/backstage-plugin-promotions-common';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  Cache,
  CommittedFile,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { withPathInErrors } from '../steps/files/errors';
import { parseKey } from '../steps/files/keyPath';
import { AS_WRITTEN } from '../steps/files/numbers';
import { isFormat } from '../steps/formats/formats';
import { readFileVariables, readYamlDocuments } from '../steps/yaml';
import { nodeAt, textAt, textOf, withActualEntry } from './fieldKeys';

export type Files = ReadonlyMap<string, CommittedFile>;

/** A longer value is cut, because values are stored and shown. */
export const MAX_VALUE_LENGTH = 300;

/** A word of a text file, which may be a version or an image. */
export const WORD = /[^\s"',;()=]+/g;

/** Excludes URLs, which can contain credentials. */
const IMAGE_NAME = /^[\w.:-]+(\/[\w.-]+)*$/;

const PARSED_BYTES_PER_CHARACTER = 4;

/**
 * Parsed files by hash. Includes invalid files, which would otherwise occupy
 * the YAML worker at every poll.
 */
const parsed = new Cache<Promise<unknown[]>>({
  // A file that exceeded the time limit on a busy machine gets another attempt.
  ttlMs: 3_600_000,
});

/** Removes fields that an earlier one already identifies. */
export function distinctFields<Field extends VersionField>(
  fields: Field[],
): Field[] {
  const ids = fields.map(fieldId);
  return fields.filter((_, index) => ids.indexOf(ids[index]) === index);
}

export function pathsOf(fields: VersionField[]): string[] {
  return [...new Set(fields.map(({ path }) => path))];
}

/** Whether a list has the field, with the same value. */
export function hasValue(fields: VersionField[], field: VersionField): boolean {
  return fields.some(
    other => other.value === field.value && fieldId(other) === fieldId(field),
  );
}

/**
 * Returns the fields with the values that they have in the files.
 *
 * @throws TerminalError if a file cannot be parsed
 */
export async function withValues<Field extends VersionField>(
  fields: Field[],
  files: Files,
): Promise<Field[]> {
  const result: Field[] = [];
  for (const field of fields) {
    const file = files.get(field.path);
    const { value, image } = (file && (await readField(field, file))) ?? {};
    result.push({
      ...field,
      value: value?.slice(0, MAX_VALUE_LENGTH),
      image: image?.slice(0, MAX_VALUE_LENGTH),
    });
  }
  return result;
}

/** Whether the fields still have their values in the files. False if one cannot be parsed. */
export async function haveSameValues(
  fields: VersionField[],
  files: Files,
): Promise<boolean> {
  const read = await withValues(fields, files).catch(() => undefined);
  return (
    read?.every(
      ({ value, image }, n) =>
        value === fields[n].value && image === fields[n].image,
    ) ?? false
  );
}

/**
 * Parses a file, by default as YAML or JSON. Numbers keep their spelling, such
 * as `1.20`.
 */
export function documentsOf(
  path: string,
  { hash, text }: CommittedFile,
  format?: string,
): Promise<unknown[]> {
  const id = `${hash} ${format}`;
  return withPathInErrors(path, () => {
    let documents = parsed.get(id);
    if (!documents) {
      documents = isFormat(format)
        ? readFileVariables(format, text, true).then(({ variables }) => [
            nodeAt(variables, [AS_WRITTEN, 'document']),
          ])
        : readYamlDocuments(text, { asWritten: true });
      parsed.set(id, documents, text.length * PARSED_BYTES_PER_CHARACTER);
      documents.catch(error => {
        if (!(error instanceof TerminalError)) {
          parsed.delete(id);
        }
      });
    }
    return documents;
  });
}

/** Returns the first document of a file in which a field is set. */
export async function documentOf(
  { path, format, document, key = [], value }: VersionField,
  file: CommittedFile,
): Promise<unknown> {
  const documents = await documentsOf(path, file, format);
  return withPathInErrors(path, () =>
    documents.find(
      (root, index) =>
        isSelected(root, index, document) &&
        textAt(root, withActualEntry(root, key, value)) !== undefined,
    ),
  );
}

/** The lines of a file, with their spacing normalized. */
export function linesOf({ text }: CommittedFile): string[] {
  return text.split('\n').map(line => line.trim().replace(/\s+/g, ' '));
}

async function readField(
  field: VersionField,
  file: CommittedFile,
): Promise<Pick<VersionField, 'value' | 'image'>> {
  const { linePrefix } = field;
  if (isFileHash(field)) {
    return { value: file.hash };
  }
  if (linePrefix !== undefined) {
    const line = linesOf(file).find(each => each.startsWith(linePrefix));
    return { value: line?.slice(linePrefix.length).match(WORD)?.[0] };
  }
  const root = await documentOf(field, file);
  const key = withActualEntry(root, field.key ?? [], field.value);
  return { value: textAt(root, key), image: imageBeside(root, key) };
}

/** The `newName` of a kustomization's image, or the `repository` beside a tag. */
function imageBeside(root: unknown, key: string[]): string | undefined {
  const entry = /tag$/i.test(key.at(-1) ?? '') ? key.slice(0, -1) : key;
  return ['newName', 'repository']
    .map(name => textOf(nodeAt(root, [...entry, name])))
    .find(name => name !== undefined && IMAGE_NAME.test(name));
}

function isSelected(
  document: unknown,
  index: number,
  selector: VersionField['document'],
): boolean {
  if (selector === undefined || typeof selector === 'number') {
    return (selector ?? index) === index;
  }
  return Object.entries(selector).every(([path, value]) => {
    const key = parseKey(path).map(segment => segment.key);
    return textOf(nodeAt(document, key)) === textOf(value);
  });
}
