import { runInSlices } from '../../../lib/timeSlices';
import { KeySegment } from '../files/keyPath';
import { Value } from '../files/value';
import { DocumentSelector, selectDocument } from './documentSelector';
import { parseFile } from './parseFile';
import { removeKey } from './removeKey';
import { setValue } from './setValue';
import { detectStyle } from './write';

/** An edit of one key. */
export interface KeyEdit {
  key: KeySegment[];
  /** If omitted, the key is removed. */
  value?: Value;
  /** Whether to create missing parts of the key path. */
  create?: boolean;
}

interface Edit {
  text: string;
  changes: KeyEdit[];
  selector?: DocumentSelector;
}

/** Returns the changed text. Yields to the event loop between changes. */
export function applyChanges(edit: Edit): Promise<string> {
  return runInSlices(applyEach(edit));
}

function* applyEach({
  text,
  changes,
  selector,
}: Edit): Generator<void, string> {
  const parts = parseFile(text);
  const style = detectStyle(text);
  for (const { key, value, create = false } of changes) {
    yield;
    const documents = parts.map(({ document }) => document);
    const part = parts[selectDocument(documents, selector, key)];
    Object.assign(
      part,
      value === undefined
        ? removeKey(part, key, style)
        : setValue(part, key, value, { create, style }),
    );
  }
  return parts.map(part => part.prefix + part.text).join('');
}
