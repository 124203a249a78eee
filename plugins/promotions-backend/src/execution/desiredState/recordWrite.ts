import {
  Freight,
  VersionField,
} from '@promotions/backstage-plugin-promotions-common';
import {
  fieldId,
  versionScorer,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CommitReader } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  PushRecord,
  WrittenField,
} from '../../database/promotions/versionFields';
import {
  distinctFields,
  Files,
  hasValue,
  pathsOf,
  withValues,
} from './fieldValues';
import { findReferences } from './findReferences';
import {
  changedImageEntries,
  isMovedField,
  movedItemMessage,
  namedFields,
} from './namedFields';

/** Maximum number of fields that are recorded, and of files that are searched. */
const MAX_FIELDS = 100;

export type WrittenValues = Pick<PushRecord, 'versions' | 'fields'>;

export interface PushedRange {
  reader: CommitReader;
  base: string;
  head: string;
  /** The promoted freight. */
  members: Freight[];
  /** The fields that the steps name. */
  declared: VersionField[];
  /** The values that the stage wrote previously. */
  previous?: WrittenValues;
}

/**
 * Determines the version fields of a change and their values. The result also
 * has those of the stage's other origins, so that it describes the whole stage.
 *
 * @returns `before`: the previous fields, with their values at the base.
 * `refusal`: why the change must not be pushed
 * @throws TerminalError if a file with a known field cannot be parsed
 */
export async function recordWrite(
  change: PushedRange,
): Promise<WrittenValues & { before: VersionField[]; refusal?: string }> {
  const { reader, base, head, members, declared, previous } = change;
  const known = previous?.fields ?? [];
  const changed = (await reader.changedPaths(base, head))
    .filter(path => !declared.some(field => field.path === path))
    .slice(0, MAX_FIELDS);
  const [old, files] = await reader.read(
    [base, head],
    [...new Set([...pathsOf([...declared, ...known]), ...changed])],
  );
  const before = await withValues(known, old);
  const after = await withValues(known, files);
  const isOfOtherOrigin = ({ origin }: VersionField) =>
    origin !== undefined && !members.some(item => item.origin === origin);
  // An outside change that this push leaves alone remains an outside change.
  const others = known
    .map((field, n) => (before[n].value === after[n].value ? field : after[n]))
    .filter(isOfOtherOrigin);
  const declaredIds = declared.map(fieldId);
  const kept = after.filter(
    field =>
      !isOfOtherOrigin(field) &&
      field.value !== undefined &&
      !declaredIds.includes(fieldId(field)) &&
      !declared.some(it => isMovedField(field, it)),
  );
  const stated = await namedFields(declared, files);
  const named = [
    ...stated,
    ...(await changedImageEntries(declared, old, files)),
    ...(await changedReferences(changed, { old, files }, members)),
    ...kept,
  ].flatMap(field => {
    const origin = originNamedBy(field, members);
    return origin === undefined ? [] : { ...field, origin };
  });
  const hashes = changed.flatMap((path): WrittenField[] => {
    const [value, replacedHash] = [files, old].map(it => it.get(path)?.hash);
    return value ? [{ path, value, replacedHash }] : [];
  });
  const own = [
    ...([named, stated, hashes, kept].find(it => it.length > 0) ?? []),
  ];
  // A version can keep its tag, and differ in the files that come with it.
  const added = members.find(it => previous?.versions[it.origin] !== it.id);
  if (added && named.length > 0 && named.every(it => hasValue(known, it))) {
    own.push(...hashes.map(field => ({ ...field, origin: added.origin })));
  }
  const isUnchanged = (field: VersionField) => hasValue(before, field);
  return {
    versions: {
      ...previous?.versions,
      ...Object.fromEntries(members.map(({ origin, id }) => [origin, id])),
    },
    fields: await withReplaced(
      old,
      distinctFields([
        // Fields of other origins that are unchanged come first and keep their
        // origin, because two origins can have the same version number.
        ...others.filter(field => isUnchanged(field)),
        ...own,
        ...others,
      ]).slice(0, MAX_FIELDS),
    ),
    before,
    refusal: await movedItemMessage(known, stated, old),
  };
}

/** Adds the values that the fields had before a change. */
export async function withReplaced(
  old: Files,
  fields: WrittenField[],
): Promise<WrittenField[]> {
  // Look the fields up without their values. Otherwise a new image entry could be matched to
  // an existing one with the same value, as if the image had moved (see `withActualEntry`).
  const places = fields.map(it => ({ ...it, value: undefined }));
  const before = await withValues(places, old).catch(() => []);
  return fields.map((it, n) => ({ ...it, replaced: before[n]?.value ?? '' }));
}

/** An image and its chart can have the same version. The key tells them apart. */
function originNamedBy(
  { value = '', key = [] }: VersionField,
  members: Freight[],
): string | undefined {
  const named = members.filter(versionScorer(value));
  const isImage = key.some(name => /image|tag/i.test(name));
  const fitting = named.find(
    ({ artifacts }) => artifacts.some(it => it.kind === 'image') === isImage,
  );
  return (fitting ?? named.at(0))?.origin;
}

/** The references to the version that the change adds or modifies. */
async function changedReferences(
  paths: string[],
  { old, files }: { old: Files; files: Files },
  members: Freight[],
): Promise<VersionField[]> {
  const references: VersionField[] = [];
  for (const path of paths) {
    const file = files.get(path);
    const found = file
      ? await findReferences(path, file, value =>
          members.some(versionScorer(value)),
        )
      : [];
    const candidates = distinctFields(found.slice(0, MAX_FIELDS));
    // Reading a field returns its first match in the file, which may not be the place
    // that was found. Keep only the candidates that read back with their value.
    const read = await withValues(candidates, files);
    const earlier = await withValues(candidates, old).catch(() => []);
    references.push(
      ...candidates.filter(it => hasValue(read, it) && !hasValue(earlier, it)),
    );
  }
  // Labels repeat the version, but do not decide what runs.
  const deciding = references.filter(
    ({ key = [] }) => !key.some(name => /^(labels|annotations)$/.test(name)),
  );
  return deciding.length > 0 ? deciding : references;
}
