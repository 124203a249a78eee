import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';
import { VersionField } from '@promotions/backstage-plugin-promotions-common';
import { CommittedFile } from '@promotions/backstage-plugin-promotions-node/internal';
import { documentsOf, linesOf, MAX_VALUE_LENGTH, WORD } from './fieldValues';

const STRUCTURED = /\.(ya?ml|json)$|(^|\/)Kustomization$/;
/** A small number is a version only under such a key. */
const NUMERIC_VERSION_KEY = /tag|version|revision|build/i;
const CREDENTIALS = /:\/\/[^/]*@/;

type IsReference = (value: string) => boolean;

/**
 * Finds the places in a file whose values refer to a version. They are
 * addressed by names where possible, so that they survive other edits.
 */
export async function findReferences(
  path: string,
  file: CommittedFile,
  namesVersion: IsReference,
): Promise<VersionField[]> {
  const found = await valuesIn(path, file);
  const results = new Map<string, boolean>();
  const references: VersionField[] = [];
  for (const { value = '', ...place } of found) {
    const label = place.key?.at(-1) ?? place.linePrefix;
    if (
      /\d/.test(value) &&
      value.length <= MAX_VALUE_LENGTH &&
      !(label && /^\d{1,6}$/.test(value) && !NUMERIC_VERSION_KEY.test(label)) &&
      !CREDENTIALS.test(`${place.linePrefix}${value}`)
    ) {
      results.set(value, results.get(value) ?? namesVersion(value));
      if (results.get(value)) {
        references.push({ ...place, path, value });
      }
    }
  }
  return references;
}

export type FoundValue = Omit<VersionField, 'path'>;

/** Lists the strings of a YAML or JSON file, or the words of any other. */
export async function valuesIn(path: string, file: CommittedFile) {
  // A template has the extension of YAML, but not its syntax.
  const documents = STRUCTURED.test(path)
    ? await documentsOf(path, file).catch(() => undefined)
    : undefined;
  return documents ? valuesInDocuments(documents) : inLines(file);
}

export function* valuesInDocuments(
  documents: unknown[],
): Generator<FoundValue> {
  for (const [index, root] of documents.entries()) {
    const { kind, metadata } = isRecord(root)
      ? root
      : ({} as Record<string, unknown>);
    const name = isRecord(metadata) ? metadata.name : undefined;
    const position = documents.length > 1 ? index : undefined;
    const document =
      typeof kind === 'string' && typeof name === 'string'
        ? { kind, 'metadata.name': name }
        : position;
    for (const leaf of leavesOf(root, [])) {
      yield { document, ...leaf };
    }
  }
}

function* leavesOf(node: unknown, key: string[]): Generator<FoundValue> {
  if (typeof node === 'string') {
    yield { key, value: node };
  } else if (Array.isArray(node)) {
    const names = node.map(item => (isRecord(item) ? item.name : undefined));
    const isNamed =
      new Set(names).size === names.length &&
      names.every(name => typeof name === 'string');
    for (const [index, item] of node.entries()) {
      const segment = isNamed ? `name=${names[index]}` : String(index);
      yield* leavesOf(item, [...key, segment]);
    }
  } else if (isRecord(node)) {
    for (const [name, item] of Object.entries(node)) {
      yield* leavesOf(item, [...key, name]);
    }
  }
}

function* inLines(file: CommittedFile): Generator<FoundValue> {
  const lines = file.text.includes('\0') ? [] : linesOf(file);
  for (const line of lines.filter(it => it.length <= MAX_VALUE_LENGTH)) {
    for (const { 0: value, index } of line.matchAll(WORD)) {
      yield { linePrefix: line.slice(0, index), value };
    }
  }
}
