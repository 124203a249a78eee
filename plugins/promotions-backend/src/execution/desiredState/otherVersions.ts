import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  compareReference,
  imagesIn,
  versionScorer,
  parseReference,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Mention, Role, without } from './mentions';

/** A tag in a base manifest, which an overlay replaces. */
const PLACEHOLDER = /(^|:)(\D+|v?0\.0\.0)$/;
/** Matches `image` and `web.image.tag`, but no record such as `lastTag`. */
const WORKLOAD_IMAGE = /(^|\.)images?(\.|$)/;

export interface MentionDiff {
  before: Mention[];
  after: Mention[];
  /** Those of deleted files, which may have been renamed. */
  deleted?: Mention[];
  isRollback?: boolean;
}

export interface Versions {
  /** The promoted freight, and the stage's freight of its other origins. */
  approved: Freight[];
  /** The pipeline's freight that the values can name. */
  known: Freight[];
}

interface Change extends MentionDiff {
  versions: Versions;
  /** The mentions of an approved version after the change. */
  written: Mention[];
  /** The mentions that the change has removed or replaced. */
  removed: Mention[];
  /** The part of `removed` that an approved version has replaced. */
  displaced: Mention[];
}

/** Whether a tag, digest or revision is that of the freight, or derived from it. */
function isVersion(value: string, freight: Freight, known?: Freight[]) {
  return versionScorer(value, { known, mayBeDerived: true })(freight) > 0;
}

export function versionOf(value: string, known: Freight[]) {
  const candidates = known.filter(it => isVersion(value, it));
  return candidates.find(it => isVersion(value, it, candidates));
}

/**
 * Compares a mention with the approved artifacts that it names.
 *
 * @returns undefined if it names none, so that only its value can be compared
 */
function compareNamed(
  { value, names }: Mention,
  { approved, known }: Versions,
): 'same' | 'other' | undefined {
  const scope = { known: imagesIn(known), mayBeDerived: true };
  const reference = parseReference(value);
  const matches = approved.flatMap(freight =>
    freight.artifacts.flatMap(artifact => {
      if (artifact.kind !== 'image') {
        return artifact.kind === 'chart' && names.includes(artifact.name)
          ? isVersion(value, { ...freight, artifacts: [artifact] }, known)
          : [];
      }
      // An image can also be tagged with its commit, or by a step.
      const artifacts = freight.artifacts.filter(
        it => it.kind !== 'image' || it.repository === artifact.repository,
      );
      const isRelated = names.some(
        repository =>
          compareReference({ ...reference, repository }, artifact, scope) !==
          'unrelated',
      );
      return isRelated
        ? isVersion(value, { ...freight, artifacts }, known)
        : [];
    }),
  );
  if (matches.length === 0) {
    return undefined;
  }
  return matches.includes(true) ? 'same' : 'other';
}

/** Whether a tag such as `1.2` abbreviates that of an approved image. */
function isShortTag({ value, role }: Mention, { approved, known }: Versions) {
  const { tag = '', digest } = parseReference(value);
  const short = /^v?(\d+\.\d+)(-|$)/.exec(tag)?.[1];
  return (
    role === Role.Image &&
    !digest &&
    imagesIn(approved).some(it =>
      it.tag?.replace(/^v/, '').startsWith(`${short}.`),
    ) &&
    !versionOf(value, known)
  );
}

function isApproved(mention: Mention, versions: Versions): boolean {
  const match = compareNamed(mention, versions);
  const { approved, known } = versions;
  return (
    (match
      ? match === 'same'
      : approved.some(freight => isVersion(mention.value, freight, known))) ||
    isShortTag(mention, versions)
  );
}

/** The role of the values that select what runs. */
function deployingRole({ approved }: Versions): Role {
  return imagesIn(approved).length > 0 ? Role.Image : Role.Version;
}

/** Whether a mention selects an approved version, unlike a label. */
export function deploysApproved(mention: Mention, versions: Versions) {
  return (
    mention.role >= deployingRole(versions) && isApproved(mention, versions)
  );
}

function isKustomizeImage({ path, label }: Mention): boolean {
  return /(^|\/)kustomization[^/]*$/i.test(path) && label.startsWith('images.');
}

/** The key that Helm charts use for their own image. */
function isMainTag({ label, names }: Mention): boolean {
  return /(^|values\.|parameters\.)image\.tag$/.test(label) && !names.length;
}

/** Finds a reference that a change sets to a version that is not approved. */
export function findOtherVersion(
  diff: MentionDiff,
  versions: Versions,
): Mention | undefined {
  const written = diff.after.filter(it => isApproved(it, versions));
  const removed = without(diff.before, diff.after);
  const displaced = removed.filter(old =>
    written.some(it => isSamePlace(it, old)),
  );
  const change: Change = { ...diff, versions, written, removed, displaced };
  return without(diff.after, diff.before).find(
    it =>
      !written.includes(it) &&
      (compareNamed(it, versions) || looksLikeReference(it, change)) &&
      !isBlueGreen(it, change) &&
      !isOverridden(it, change) &&
      !isPlaceholder(it, change) &&
      !isInRenamedFile(it, change),
  );
}

/**
 * Whether a mention appears to select a version of this pipeline. A matching value
 * is not enough, because unrelated software can have the same version number.
 */
function looksLikeReference(mention: Mention, change: Change): boolean {
  const role: Role = Math.min(mention.role, deployingRole(change.versions));
  const isApprovedMissing = !setsApproved(role, change);
  const hadVersion = replacesVersion(mention, role, change);
  if (role === Role.Other || mention.names.length > 0) {
    return hadVersion && isApprovedMissing && isKnown(mention, change);
  }
  const isMain = role === Role.Image && isMainTag(mention);
  const isVersionField = hadVersion || isMain;
  // It switches between versions, or stands in for the approved one.
  const selectsVersion = isKnown(mention, change)
    ? isVersionField || isApprovedMissing
    : isVersionField && isApprovedMissing;
  const replacesCurrentImage =
    role === Role.Image &&
    findReplaced(mention, change).some(old => isDisplaced(old, change));
  return selectsVersion || replacesCurrentImage || (isMain && hadVersion);
}

/** Whether its place had a version of this pipeline before the change. */
function replacesVersion(mention: Mention, role: Role, change: Change) {
  return findReplaced(mention, change).some(
    old =>
      (role === Role.Image || !isApproved(old, change.versions)) &&
      (isKnown(old, change) ||
        (role !== Role.Other && isDisplaced(old, change))),
  );
}

/**
 * Whether the mention keeps the replaced version in a second slot, as in a blue-green deployment.
 * A rollback replaces a bad version, so it may keep that in a workload only by swapping the slots.
 */
function isBlueGreen(mention: Mention, change: Change): boolean {
  const { isRollback, versions } = change;
  return (
    isDisplaced(mention, change) &&
    (!isRollback ||
      !WORKLOAD_IMAGE.test(mention.label) ||
      findReplaced(mention, change).some(old => isApproved(old, versions)))
  );
}

/** Whether a kustomization sets the same image to the approved version. */
function isOverridden(mention: Mention, { written }: Change): boolean {
  const { repository } = parseReference(mention.value);
  return (
    !isKustomizeImage(mention) &&
    written
      .filter(isKustomizeImage)
      .some(({ names: [name] }) => name && name === repository)
  );
}

function isPlaceholder(mention: Mention, change: Change): boolean {
  return (
    PLACEHOLDER.test(mention.value) &&
    findReplaced(mention, change).length === 0 &&
    setsApproved(Role.Image, change)
  );
}

function isInRenamedFile(mention: Mention, change: Change): boolean {
  const { place, value } = mention;
  const { deleted = [] } = change;
  return (
    deleted.some(old => old.place === place && old.value === value) &&
    findReplaced(mention, change).length === 0 &&
    (!isKnown(mention, change) || setsApproved(Role.Image, change))
  );
}

/** Whether it has the value that the approved version replaces. */
function isDisplaced({ value, role }: Mention, change: Change): boolean {
  const { tag, digest } = parseReference(value);
  return change.displaced.some(old => {
    const earlier = parseReference(old.value);
    return (
      (old.role !== Role.Other || role === Role.Other) &&
      (digest ? digest === earlier.digest : tag && tag === earlier.tag)
    );
  });
}

function findReplaced(mention: Mention, { removed }: Change) {
  return removed.filter(old => isSamePlace(mention, old));
}

function isSamePlace(a: Mention, b: Mention): boolean {
  return a.path === b.path && a.place === b.place;
}

function isKnown({ value }: Mention, { versions }: Change): boolean {
  return Boolean(versionOf(value, versions.known));
}

function setsApproved(role: Role, { written }: Change): boolean {
  return written.some(it => it.role >= role);
}

/** Lists the references to other versions, unless the files deploy the approved one. */
export function findStaleVersions(mentions: Mention[], versions: Versions) {
  const role = deployingRole(versions);
  return mentions.some(it => deploysApproved(it, versions))
    ? []
    : mentions.filter(
        it =>
          it.role >= role &&
          !PLACEHOLDER.test(it.value) &&
          (compareNamed(it, versions) ||
            isMainTag(it) ||
            (it.names.length === 0 && versionOf(it.value, versions.known))),
      );
}
