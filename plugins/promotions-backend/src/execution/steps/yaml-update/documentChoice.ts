import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { formatKey, KeySegment, parseKey } from '../files/keyPath';
import { PartedText } from './PartedText';
import { hasContent } from './parts';
import { WHOLE } from './region';
import { holds } from './setValue';
import { Value } from '../files/value';

/**
 * Selects a document of a file, by zero-based index or by values that it
 * contains.
 */
export const documentChoice = z.union([
  z.int().min(0),
  z
    .record(z.string(), z.json())
    .refine(
      values => Object.keys(values).length > 0,
      'Specify a value that the document contains, such as `kind: Deployment`.',
    ),
]);

export type DocumentChoice = z.output<typeof documentChoice>;

const SAY_WHICH =
  "Select one with 'document', such as 'document: { kind: Deployment }'.";

/**
 * Returns the index of the document to edit. Without a selector, this is the
 * only document that has the key.
 *
 * @throws TerminalError unless exactly one document matches
 */
export function* placeOfDocument(
  documents: PartedText[],
  choice: DocumentChoice | undefined,
  key: KeySegment[],
): Generator<void, number> {
  const count = documents.length;
  if (typeof choice === 'number') {
    if (choice >= count) {
      throw new TerminalError(
        `The file has only ${count} YAML documents; the last is 'document: ${
          count - 1
        }'.`,
      );
    }
    return choice;
  }
  if (choice) {
    const found = yield* placesWith(
      documents,
      Object.entries(choice).map(([name, value]) => ({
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
  const full = [...documents.keys()].filter(place =>
    hasContent(String(documents[place])),
  );
  if (full.length <= 1) {
    return full[0] ?? 0;
  }
  const found = yield* placesWith(documents, [{ key }]);
  if (found.length !== 1) {
    throw new TerminalError(
      `The file has ${full.length} YAML documents, of which ${
        found.length || 'none'
      } ${found.length > 1 ? 'have' : 'has'} '${formatKey(key)}'. ${SAY_WHICH}`,
    );
  }
  return found[0];
}

/** A key that a document must have, optionally with a value. */
interface Wanted {
  key: KeySegment[];
  value?: Value;
}

function* placesWith(
  documents: PartedText[],
  wanted: Wanted[],
): Generator<void, number[]> {
  const places: number[] = [];
  for (const [place, document] of documents.entries()) {
    const text = String(document);
    if (wanted.every(each => mayHave(text, each))) {
      yield;
      if (wanted.every(each => has(document, each))) {
        places.push(place);
      }
    }
  }
  return places;
}

/** Strings that YAML can spell in only one way, apart from escape sequences. */
const PLAIN = /^(?!(?:true|false|null)$)[A-Za-z_][\w./-]*$/;

/** Fast check without parsing. False is certain; true is not. */
function mayHave(text: string, { key, value }: Wanted): boolean {
  const names = [...key.map(segment => segment.key), value];
  return (
    text.includes('\\') ||
    names.every(
      name =>
        typeof name !== 'string' || !PLAIN.test(name) || text.includes(name),
    )
  );
}

function has(document: PartedText, { key, value }: Wanted): boolean {
  let found = false;
  try {
    document.edit(
      {
        key,
        run: region => {
          found = holds(region, key, value);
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
