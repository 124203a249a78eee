import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { formatKey, KeySegment, parseKey } from '../files/keyPath';
import { PartedText } from './PartedText';
import { hasContent } from './parts';
import { WHOLE } from './region';
import { holds } from './setValue';
import { Value } from '../files/value';

/** Which document of a file is meant: its place from 0, or what it has. */
export const documentChoice = z.union([
  z.int().min(0),
  z
    .record(z.string(), z.json())
    .refine(
      values => Object.keys(values).length > 0,
      'Say what the document has, as in `kind: Deployment`.',
    ),
]);

export type DocumentChoice = z.output<typeof documentChoice>;

const SAY_WHICH =
  "Say which one is meant with 'document', as in 'document: { kind: Deployment }'.";

/**
 * Finds the document that a key is to be changed in. Where nothing is said, it
 * is the only one that has the key.
 *
 * @throws TerminalError where there is none, or more than one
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
        `The file has ${count} YAML documents, of which the last is 'document: ${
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
        `${found.length || 'None'} of the ${count} YAML documents of the file ${
          found.length > 0 ? 'have' : 'has'
        } what 'document' asks for. Exactly one must have it.`,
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

/** What a document is to have: a key, with this value if one is given. */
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

/** Text that YAML has only one way to write, unless by `\\`. */
const PLAIN = /^(?!(?:true|false|null)$)[A-Za-z_][\w./-]*$/;

/** No is sure, without reading the document. */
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
    // The key leads elsewhere in this one.
    if (!(error instanceof TerminalError)) {
      throw error;
    }
  }
  return found;
}
