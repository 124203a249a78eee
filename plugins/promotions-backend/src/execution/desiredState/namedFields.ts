import { fieldId } from '@promotions/backstage-plugin-promotions-common/internal';
import { VersionField } from '@promotions/backstage-plugin-promotions-common';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { WrittenField } from '../../database/promotions/versionFields';
import { selectorOf } from '../steps/files/listItems';
import { formatKey } from '../steps/files/keyPath';
import {
  imageEntriesIn,
  isImageEntry,
  isMovedEntry,
  withActualEntry,
  withItemNames,
} from './fieldKeys';
import {
  documentOf,
  documentsOf,
  Files,
  hasValue,
  withValues,
} from './fieldValues';

/** A push would write to another list item than the stage did before. */
export class MovedItemError extends TerminalError {}

/** Identifies the field as the steps name it. */
export function declaredId(field: WrittenField): string {
  return fieldId({ ...field, key: field.declaredKey ?? field.key });
}

/** Whether a written image entry is a declared one in its previous registry. */
export function isMovedField(written: WrittenField, declared: VersionField) {
  return (
    written.path === declared.path &&
    declaredId(written) !== fieldId(declared) &&
    isMovedEntry(written.declaredKey ?? written.key, declared.key)
  );
}

/**
 * Returns the declared fields that are set, with their values. Each is addressed
 * by the name of the list item that it selects, so that it follows this item.
 */
export async function namedFields(
  declared: VersionField[],
  files: Files,
): Promise<WrittenField[]> {
  const fields: WrittenField[] = [];
  for (const field of declared) {
    const file = files.get(field.path);
    const root = file && (await documentOf(field, file));
    const key = withItemNames(root, withActualEntry(root, field.key ?? []));
    const named = { ...field, key, declaredKey: field.key };
    const isSame = fieldId(named) === fieldId(field);
    fields.push(isSame ? { ...field, declared: true } : named);
  }
  return (await withValues(fields, files)).filter(it => it.value !== undefined);
}

/**
 * Finds the changed entries of the declared kustomizations. A base can rename an
 * image, and then only the change shows which entry stands for it.
 */
export async function changedImageEntries(
  declared: VersionField[],
  old: Files,
  files: Files,
): Promise<WrittenField[]> {
  const byPath = new Map(
    declared.filter(it => isImageEntry(it.key)).map(it => [it.path, it.key]),
  );
  const fields: WrittenField[] = [];
  for (const [path, declaredKey] of byPath) {
    const file = files.get(path);
    const [root] = file ? await documentsOf(path, file) : [];
    for (const { key } of imageEntriesIn(root)) {
      fields.push({ path, key, declaredKey });
    }
  }
  const before = await withValues(fields, old).catch(() => []);
  return (await withValues(fields, files)).filter(it => !hasValue(before, it));
}

/**
 * Explains why a change must not be pushed, if an index in a key now selects
 * another item than the one that the stage wrote previously.
 */
export async function movedItemMessage(
  previous: WrittenField[],
  stated: WrittenField[],
  old: Files,
): Promise<string | undefined> {
  for (const field of previous) {
    const { path, key = [], declaredKey = [] } = field;
    const isOther = (it: WrittenField) =>
      declaredId(it) === declaredId(field) && fieldId(it) !== fieldId(field);
    if (!declaredKey.some(isIndex) || !stated.some(isOther)) {
      continue;
    }
    // The change itself may rename the item.
    const [found] = await namedFields([{ ...field, key: declaredKey }], old);
    if (found && isOther(found)) {
      const [written, was, is] = [declaredKey, key, found.key!].map(keyText);
      return `Nothing was pushed, because a list in ${path} has changed: ${written} was ${was}, and is now ${
        is === written ? 'another item' : is
      }. Select the item by name in the pipeline document, and promote again.`;
    }
  }
  return undefined;
}

function isIndex(segment: string): boolean {
  return /^\d+$/.test(segment);
}

function keyText(key: string[]): string {
  return formatKey(
    key.map(it => ({ key: it, index: isIndex(it) || !!selectorOf(it) })),
  );
}
