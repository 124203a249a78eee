import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { Document } from 'yaml';
import { z } from 'zod';
import { formatKey, KeySegment, parseKey } from '../files/keyPath';
import { AmbiguousItemError } from '../files/listItems';
import { isBlank } from './document';
import { locate, resolvesTo } from './locate';
import { Value } from '../files/value';

/**
 * Selects a document of a file, by zero-based index or by values that it
 * contains.
 */
export const documentSelector = z.union([
  z.int().min(0),
  z
    .record(z.string(), z.json())
    .refine(
      values => Object.keys(values).length > 0,
      'Specify a value that the document contains, such as `kind: Deployment`.',
    ),
]);

export type DocumentSelector = z.output<typeof documentSelector>;

const SELECTOR_HINT =
  "Select one with 'document', such as 'document: { kind: Deployment }'.";

/**
 * Returns the index of the document to edit. Without a selector, this is the
 * only document that has the key.
 *
 * @throws TerminalError unless exactly one document matches
 */
export function selectDocument(
  documents: Document[],
  selector: DocumentSelector | undefined,
  key: KeySegment[],
): number {
  const count = documents.length;
  if (typeof selector === 'number') {
    if (selector >= count) {
      throw new TerminalError(
        `The file has only ${count} YAML documents; the last is 'document: ${
          count - 1
        }'.`,
      );
    }
    return selector;
  }
  if (selector) {
    const found = matchingDocuments(
      documents,
      Object.entries(selector).map(([name, value]) => ({
        key: parseKey(name),
        value,
      })),
    );
    if (found.length !== 1) {
      throw new TerminalError(
        `${found.length || 'None'} of the ${count} YAML documents ${
          found.length > 0 ? 'match' : 'matches'
        } 'document'. Exactly one must match.`,
      );
    }
    return found[0];
  }
  const nonEmpty = [...documents.keys()].filter(
    index => !isBlank(documents[index]),
  );
  if (nonEmpty.length <= 1) {
    return nonEmpty[0] ?? 0;
  }
  const found = matchingDocuments(documents, [{ key }]);
  if (found.length !== 1) {
    throw new TerminalError(
      `The file has ${nonEmpty.length} YAML documents, of which ${
        found.length || 'none'
      } ${found.length > 1 ? 'have' : 'has'} '${formatKey(
        key,
      )}'. ${SELECTOR_HINT}`,
    );
  }
  return found[0];
}

/** A key that a document must have, optionally with a value. */
interface Criterion {
  key: KeySegment[];
  value?: Value;
}

function matchingDocuments(
  documents: Document[],
  criteria: Criterion[],
): number[] {
  return [...documents.keys()].filter(index =>
    criteria.every(criterion => matches(documents[index], criterion)),
  );
}

function matches(document: Document, { key, value }: Criterion): boolean {
  try {
    const { node, missing, merged } = locate(document, key);
    return (
      (missing.length === 0 || merged !== undefined) &&
      (value === undefined || resolvesTo(merged ?? node, value, document))
    );
  } catch (error) {
    // The key path does not fit the structure of this document.
    if (
      error instanceof TerminalError &&
      !(error instanceof AmbiguousItemError)
    ) {
      return false;
    }
    throw error;
  }
}
