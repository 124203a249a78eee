import { versionText } from '../versionChange';
import {
  DesiredState,
  FieldReading,
  Freight,
  HeldVersions,
  PipelineSnapshot,
  Stage,
  VersionField,
} from '../../model';
import { mainOrigins } from '../alternatives';
import { compareFreight } from '../compare';
import { requireFreight } from '../partial';
import { baseName, imagesIn, parseReference } from '../reference';
import { revisionNames } from '../revision';
import { readVersion, Version } from '../version';
import { versionScorer, wordsOf } from '../versionScorer';
import { withJoinedDigests } from './fieldChanges';
import { isPlaceholder } from './placeholders';
import { isPublicValue } from './publicValues';

/** The versions of a pipeline, and where they were promoted. */
export type KnownVersions = Pick<PipelineSnapshot, 'current'> & {
  freight: readonly Freight[];
};

type HeldFields = Pick<DesiredState, 'freight' | 'value' | 'fields' | 'error'>;

const MAX_SHOWN_VALUES = 3;
const ORDERS = ['newer', 'older'] as const;

/** Whether the field stands for a whole file. */
export function isFileHash({ key, linePrefix }: VersionField): boolean {
  return key === undefined && linePrefix === undefined;
}

/**
 * Answers which versions a stage's version fields hold: those of the promotions
 * that wrote these values, or else those that the values name.
 */
export function versionsHeld(
  snapshot: KnownVersions,
  stage: Pick<Stage, 'name' | 'freight'>,
  reading: FieldReading,
): HeldVersions {
  const { written } = reading;
  const fields = withoutLabels(withJoinedDigests(reading.fields));
  // A whole-file hash counts only if the file depends on a version. Once such a file has
  // changed, its hash matches no freight, so the version is unknown.
  const values = fields.filter(it => !isFileHash(it) || it.origin);
  requireFreight(snapshot, { freight: written });
  const held = mainOrigins(stage.freight).flatMap(origin => {
    const all = snapshot.freight.filter(item => item.origin === origin);
    const current = snapshot.current.find(
      entry => entry.stage === stage.name && entry.origin === origin,
    );
    const own = all.find(({ id }) => written.includes(id));
    if (own) {
      return own;
    }
    const revisions = values.flatMap(({ value = '' }) => wordsOf(value));
    requireFreight(snapshot, { revisions });
    return namedFreight(all, values, current?.freight) ?? [];
  });
  const unmatched = fields.filter(({ origin }) =>
    origin === undefined
      ? held.length === 0
      : !held.some(item => item.origin === origin),
  );
  const value = describeValues(unmatched);
  return { freight: held.map(({ id }) => id), ...(value && { value }) };
}

/** An annotation or a label only repeats the version that another field deploys. */
function withoutLabels(fields: VersionField[]): VersionField[] {
  const isLabel = ({ key = [] }: VersionField) =>
    ['annotations', 'labels'].includes(`${key.at(-2)}`);
  return fields.filter(
    field =>
      !isLabel(field) ||
      !fields.some(
        it => !isLabel(it) && !isFileHash(it) && it.origin === field.origin,
      ),
  );
}

/**
 * Selects the freight of one origin that all its fields name. A field whose
 * origin is not known counts only if it names any of them.
 */
function namedFreight(
  all: Freight[],
  fields: VersionField[],
  currentId: string | undefined,
): Freight | undefined {
  const distinct = new Map(
    fields.map(it => [`${it.origin} ${findImageName(it)} ${it.value}`, it]),
  );
  const scores = [...distinct.values()].flatMap(field => {
    const { origin, value = '' } = field;
    if (origin !== undefined && origin !== all[0]?.origin) {
      return [];
    }
    const score = versionScorer(value, { known: all });
    const ofField = all.map(it => score(selectArtifacts(it, field)));
    return origin !== undefined || ofField.some(Boolean) ? [ofField] : [];
  });
  const ranked = all
    .flatMap((freight, index) => {
      const own = scores.map(ofField => ofField[index]);
      return own.length > 0 && own.every(Boolean)
        ? {
            freight,
            score: own.reduce<number>((sum, n) => sum + n, 0),
            named: countNamedImages(freight, fields),
          }
        : [];
    })
    .sort(
      (a, b) =>
        b.score - a.score ||
        b.named - a.named ||
        Number(b.freight.id === currentId) -
          Number(a.freight.id === currentId) ||
        compareFreight(a.freight, b.freight),
    );
  return ranked[0]?.freight;
}

/** Returns the last part of the image name in a field's value, or in its Kustomize entry. */
function findImageName({ key = [], value = '' }: VersionField) {
  const entry = key[0] === 'images' && /^name=(.+)/.exec(key[1] ?? '')?.[1];
  const repository = parseReference(value).repository || entry;
  return repository ? baseName(repository) : undefined;
}

/**
 * Selects the artifacts to compare a field with: the image that the field names, if the freight
 * has it, and otherwise all of them.
 */
function selectArtifacts(freight: Freight, field: VersionField) {
  const name = findImageName(field);
  const named = imagesIn([freight]).filter(
    it => baseName(it.repository) === name,
  );
  return named.length > 0 ? { artifacts: named } : freight;
}

/**
 * Counts the images whose version is in a field, each of which holds at most one. Two fields
 * with 1.0 fit api 1.0 with ui 1.0 better than api 1.1 with ui 1.0, although both have that tag.
 */
function countNamedImages(freight: Freight, fields: VersionField[]): number {
  const named = imagesIn([freight]).filter(image =>
    fields.some(({ value = '' }) =>
      versionScorer(value)({ artifacts: [image] }),
    ),
  );
  return Math.min(named.length, fields.length);
}

/** Returns the value of the fields, if they have only one and it may be shown. */
export function findSingleValue(all: VersionField[]): string | undefined {
  const fields = withoutLabels(withJoinedDigests(all)).filter(it => it.value);
  const [value, other] = new Set(fields.map(it => it.value));
  return other === undefined &&
    fields.every(it => !isFileHash(it) && isPublicValue(it))
    ? value
    : undefined;
}

function describeValues(fields: VersionField[]): string {
  const values = fields.flatMap(field => {
    if (isFileHash(field)) {
      return 'other contents';
    }
    if (field.value && !isPublicValue(field)) {
      return 'a hidden value';
    }
    return field.value ?? (field.origin === undefined ? [] : 'no value');
  });
  return [...new Set(values)].slice(0, MAX_SHOWN_VALUES).join(', ');
}

/**
 * Returns the versions of a stored desired state. A value can match freight
 * that was created after it was read.
 */
export function versionsInGit(
  snapshot: KnownVersions,
  stage: Pick<Stage, 'name' | 'freight'>,
  { freight, value, fields }: HeldFields,
): HeldVersions {
  requireFreight(snapshot, { freight });
  return value === undefined
    ? { freight }
    : versionsHeld(snapshot, stage, { fields, written: freight });
}

/**
 * Says whether the desired state has a newer or an older version than the
 * freight, including one that the pipeline does not know.
 *
 * @returns undefined if it has the freight, or a value that has no order
 */
export function heldOrder(
  snapshot: KnownVersions,
  stage: Pick<Stage, 'name' | 'freight'>,
  state: HeldFields,
  freight: Freight,
): 'newer' | 'older' | undefined {
  const ids = versionsInGit(snapshot, stage, state).freight;
  const held = snapshot.freight.find(
    ({ id, origin }) => origin === freight.origin && ids.includes(id),
  );
  if (held || state.error !== undefined) {
    const order = held ? compareFreight(held, freight) : 0;
    return order === 0 ? undefined : ORDERS[Number(order > 0)];
  }
  const fields = listFields(stage, state, freight);
  return ORDERS.find(order =>
    fields.some(({ value = '' }) => hasOrder(value, order, freight)),
  );
}

/**
 * Whether the desired state has a value that may be newer than the freight: one
 * that is no version of the origin, no placeholder, and has no order.
 */
export function holdsUnorderedValue(
  snapshot: KnownVersions,
  stage: Pick<Stage, 'name' | 'freight'>,
  state: HeldFields,
  freight: Freight,
): boolean {
  const ids = versionsInGit(snapshot, stage, state).freight;
  if (
    state.error !== undefined ||
    snapshot.freight.some(
      it => it.origin === freight.origin && ids.includes(it.id),
    )
  ) {
    return false;
  }
  const fields = withoutLabels(
    withJoinedDigests(listFields(stage, state, freight)),
  );
  // The steps may also set keys that hold no version.
  const versions = fields.some(isPublicValue)
    ? fields.filter(isPublicValue)
    : fields;
  return versions.some(
    ({ value = '' }) =>
      !isEmptyReference(value) &&
      !versionScorer(value)(freight) &&
      !hasOrder(value, 'older', freight),
  );
}

function isEmptyReference(value: string): boolean {
  const {
    repository,
    tag = repository ? '' : value,
    digest,
  } = parseReference(value);
  return digest === undefined && isPlaceholder(tag);
}

/** Lists the fields that hold the freight's origin. */
function listFields(
  stage: Pick<Stage, 'freight'>,
  { fields }: HeldFields,
  freight: Freight,
): VersionField[] {
  const isOnlyOrigin = mainOrigins(stage.freight).length === 1;
  return fields
    .filter(field => !isFileHash(field))
    .filter(({ origin }) => isOnlyOrigin || origin === freight.origin);
}

/**
 * Whether the value is newer, or older, than the freight. It is unknown which artifact the
 * value refers to, so the order must hold for all comparable artifacts.
 */
function hasOrder(
  value: string,
  order: (typeof ORDERS)[number],
  { artifacts }: Freight,
): boolean {
  const own = artifacts.flatMap(it => comparable(versionText(it)));
  return revisionNames(value)
    .flatMap(comparable)
    .some(({ line, key }) => {
      const sameLine = own.filter(version => version.line === line);
      return (
        sameLine.length > 0 &&
        sameLine.every(it => (order === 'newer' ? it.key < key : it.key > key))
      );
    });
}

/**
 * Parses a version for comparison. Build numbers such as `4` get another `line` than dotted
 * versions such as `1.2.0`, so that the two are never compared.
 */
function comparable(text = ''): Version[] {
  const version = readVersion(text);
  const scheme = text.includes('.') ? 'dotted' : 'number';
  return version ? [{ ...version, line: `${version.line} ${scheme}` }] : [];
}
