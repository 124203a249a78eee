import { Freight, VersionField } from '../../model';
import {
  compareReference,
  imagesIn,
  parseReference,
  ReferenceMatch,
} from '../reference';

/** A version field whose reference differs from an earlier one. */
export interface FieldChange<Field> {
  before: Field;
  value?: string;
  /** The new tag, if the digest still selects the earlier version. */
  ineffectiveTag?: string;
}

/** Identifies a field, whatever its value. */
export function fieldId({ path, document, key, linePrefix }: VersionField) {
  return JSON.stringify([path, document, key, linePrefix]);
}

/** Joins a tag with the digest beside it, because they select one image. */
export function withJoinedDigests<Field extends VersionField>(
  fields: Field[],
): Field[] {
  const joined = new Map<Field, Field>();
  const parentOf = (field: Field) =>
    fieldId({ ...field, key: field.key?.slice(0, -1) });
  const named = (pattern: RegExp) =>
    fields.filter(({ key = [] }) => pattern.test(key.at(-1) ?? ''));
  for (const digest of named(/^(image)?digest$/i)) {
    const tag = named(/^(new|image)?tag$/i).find(
      field => parentOf(field) === parentOf(digest),
    );
    if (tag && !tag.value?.includes('@')) {
      joined.set(tag, digest);
    }
  }
  const digests = [...joined.values()];
  return fields
    .filter(field => !digests.includes(field))
    .map(field => {
      const digest = joined.get(field)?.value;
      const value = [field.value, digest].filter(Boolean).join('@');
      return digest ? { ...field, value } : field;
    });
}

/**
 * Lists the fields that no longer hold what they did. Pinning, unpinning or
 * mirroring the same version is no change.
 */
export function fieldChanges<Field extends VersionField>(
  earlier: Field[],
  later: VersionField[],
  freight: readonly Freight[],
): Array<FieldChange<Field>> {
  const values = new Map(
    withJoinedDigests(later).map(field => [fieldId(field), field.value]),
  );
  return withJoinedDigests(earlier).flatMap(before => {
    const value = values.get(fieldId(before));
    const match = compareValues(before.value, value, freight);
    const ineffectiveTag =
      match === 'retagged' ? parseReference(value ?? '').tag : undefined;
    return match === 'same' ? [] : { before, value, ineffectiveTag };
  });
}

function compareValues(
  before: string | undefined,
  value: string | undefined,
  freight: readonly Freight[],
): ReferenceMatch {
  if (before === value || !before || !value) {
    return before === value ? 'same' : 'other';
  }
  const known = imagesIn(freight);
  const [earlier, later] = [before, value].map(parseReference);
  // A tag alone can stand for several images, and for several builds of one.
  const images = known.filter(image =>
    earlier.digest
      ? image.digest === earlier.digest
      : compareReference(earlier, image) === 'same',
  );
  const names = earlier.repository ? [earlier.repository] : [];
  const matches = (images.length > 0 ? images : [earlier]).map(image =>
    compareReference(later, image, { known, names }),
  );
  return matches.includes('same') ? 'same' : matches[0];
}
