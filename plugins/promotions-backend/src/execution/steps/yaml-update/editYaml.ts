import { KeySegment } from '../files/keyPath';
import { inTurns } from '../../../lib/inTurns';
import { checkYaml } from '../yaml-parse/readYaml';
import { BYTE_ORDER_MARK, NotYaml } from './document';
import { DocumentChoice, placeOfDocument } from './documentChoice';
import { PartedText } from './PartedText';
import { documentsIn } from './parts';
import { AmbiguousAnchor, Edit, WHOLE } from './region';
import { removeKey } from './removeKey';
import { setValue } from './setValue';
import { Value } from '../files/value';
import { styleOf } from './write';

/** An edit of one key. */
export interface Change {
  key: KeySegment[];
  /** If omitted, the key is removed. */
  value?: Value;
  /** Whether to create missing parts of the key path. */
  create?: boolean;
}

export interface Options {
  /** Selects the document in a multi-document file. */
  document?: DocumentChoice;
  /** Texts up to this length are parsed in one piece. */
  small?: number;
}

/**
 * Applies changes to a YAML text in order, and preserves everything else.
 * Yields to the event loop between changes.
 *
 * @throws TerminalError if the text is not YAML or a change cannot be applied
 */
export async function editYaml(
  text: string,
  changes: Change[],
  options: Options = {},
): Promise<string> {
  return inTurns(edited(text, changes, options));
}

function* edited(
  text: string,
  changes: Change[],
  { document: choice, small }: Options,
): Generator<void, string> {
  yield* checkYaml(text);
  const mark = text.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : '';
  const documents = documentsIn(text.slice(mark.length)).map(
    part => new PartedText(part, small),
  );
  const style = styleOf(text);
  for (const change of changes) {
    yield;
    const { key, value, create = false } = change;
    const edit: Edit = {
      key,
      removes: value === undefined,
      run: region =>
        value === undefined
          ? removeKey(region, key, style)
          : setValue(region, key, value, { create, style }),
    };
    const place = yield* placeOfDocument(documents, choice, key);
    documents[place] = applied(documents[place], edit);
  }
  return mark + documents.join('');
}

function applied(document: PartedText, edit: Edit): PartedText {
  try {
    document.edit(edit, WHOLE);
    return document;
  } catch (error) {
    if (!(error instanceof NotYaml || error instanceof AmbiguousAnchor)) {
      throw error;
    }
    // Fall back to parsing the whole document.
    const whole = new PartedText(document.toString(), Infinity);
    whole.edit(edit, WHOLE);
    return whole;
  }
}
