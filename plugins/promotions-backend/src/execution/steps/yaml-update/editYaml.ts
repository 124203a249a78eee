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

/** What is to become of one key. */
export interface Change {
  key: KeySegment[];
  /** Without it, the key is removed. */
  value?: Value;
  /** Whether what does not exist of the key is made. */
  create?: boolean;
}

export interface Options {
  /** Which document is meant, of a file that has several. */
  document?: DocumentChoice;
  /** Up to so many characters are read as a whole. */
  small?: number;
}

/**
 * Changes values in the text of a YAML file, one after the other, and nothing
 * else of the text. Others get their turn in between.
 *
 * @throws TerminalError when it is not YAML, or one of them cannot be changed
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
    // It has to be read as a whole after all.
    const whole = new PartedText(document.toString(), Infinity);
    whole.edit(edit, WHOLE);
    return whole;
  }
}
