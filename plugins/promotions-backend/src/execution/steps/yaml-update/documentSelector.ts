import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { formatKey, KeySegment, parseKey } from '../files/keyPath';
import { SplitText } from './SplitText';
import { hasContent } from './parts';
import { WHOLE } from './region';
import { hasKey } from './setValue';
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
export function* selectDocument(
  documents: SplitText[],
  selector: DocumentSelector | undefined,
  key: KeySegment[],
): Generator<void, number> {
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
    const found = yield* matchingDocuments(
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
  const nonEmpty = [...documents.keys()].filter(index =>
    hasContent(String(documents[index])),
  );
  if (nonEmpty.length <= 1) {
    return nonEmpty[0] ?? 0;
  }
  const found = yield* matchingDocuments(documents, [{ key }]);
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

function* matchingDocuments(
  documents: SplitText[],
  criteria: Criterion[],
): Generator<void, number[]> {
  const indexes: number[] = [];
  for (const [index, document] of documents.entries()) {
    const text = String(document);
    if (criteria.every(each => mayHave(text, each))) {
      yield;
      if (criteria.every(each => has(document, each))) {
        indexes.push(index);
      }
    }
  }
  return indexes;
}

/** Strings that YAML can spell in only one way, apart from escape sequences. */
const PLAIN = /^(?!(?:true|false|null)$)[A-Za-z_][\w./-]*$/;

/** Fast check without parsing. False is certain; true is not. */
function mayHave(text: string, { key, value }: Criterion): boolean {
  const names = [...key.map(segment => segment.key), value];
  return (
    text.includes('\\') ||
    names.every(
      name =>
        typeof name !== 'string' || !PLAIN.test(name) || text.includes(name),
    )
  );
}

function has(document: SplitText, { key, value }: Criterion): boolean {
  let found = false;
  try {
    document.edit(
      {
        key,
        run: region => {
          found = hasKey(region, key, value);
          return region.text;
        },
      },
      WHOLE,
    );
  } catch (error) {
    // The key path does not fit the structure of this document.
    if (!(error instanceof TerminalError)) {
      throw error;
    }
  }
  return found;
}
