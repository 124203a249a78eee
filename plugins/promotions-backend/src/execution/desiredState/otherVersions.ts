import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  compareReference,
  imagesIn,
  versionScorer,
  parseReference,
} from '@promotions/backstage-plugin-promotions-common/engine';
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

function isSamePlace(a: Mention, b: Mention): boolean {
  return a.path === b.path && a.place === b.place;
}

/** The key that Helm charts use for their own image. */
function isMainTag({ label, names }: Mention): boolean {
  return /(^|values\.|parameters\.)image\.tag$/.test(label) && !names.length;
}

/** Finds a reference that a change sets to a version that is not approved. */
export function findOtherVersion(
  { before, after, deleted = [], isRollback }: MentionDiff,
  versions: Versions,
): Mention | undefined {
  const [added, removed] = [without(after, before), without(before, after)];
  const written = after.filter(it => isApproved(it, versions));
  const displaced = removed.filter(old =>
    written.some(it => isSamePlace(it, old)),
  );
  const replacedBy = (it: Mention) =>
    removed.filter(old => isSamePlace(it, old));
  const isKnown = (it: Mention) => Boolean(versionOf(it.value, versions.known));
  const setsApproved = (role: Role) => written.some(it => it.role >= role);

  /** Whether it has the value that the approved version replaces. */
  const isDisplaced = ({ value, role }: Mention) => {
    const { tag, digest } = parseReference(value);
    return displaced.some(old => {
      const earlier = parseReference(old.value);
      return (
        (old.role !== Role.Other || role === Role.Other) &&
        (digest ? digest === earlier.digest : tag && tag === earlier.tag)
      );
    });
  };

  /** Any software can have the number of a version, so that is not enough. */
  const looksLikeReference = (it: Mention) => {
    const role: Role = Math.min(it.role, deployingRole(versions));
    const replaced = replacedBy(it);
    const heldVersion = replaced.some(
      old =>
        (role === Role.Image || !isApproved(old, versions)) &&
        (isKnown(old) || (role !== Role.Other && isDisplaced(old))),
    );
    if (role === Role.Other || it.names.length > 0) {
      return heldVersion && isKnown(it) && !setsApproved(role);
    }
    const isMain = role === Role.Image && isMainTag(it);
    const isVersionField = heldVersion || isMain;
    const switchesVersion = isVersionField && isKnown(it);
    const standsInForApproved =
      !setsApproved(role) && (isVersionField || isKnown(it));
    const leavesCurrentImage =
      role === Role.Image &&
      (replaced.some(isDisplaced) || (isMain && heldVersion));
    return switchesVersion || standsInForApproved || leavesCurrentImage;
  };

  /** A rollback may keep the bad version running only by swapping two slots. */
  const isBlueGreen = (it: Mention) =>
    isDisplaced(it) &&
    (!isRollback ||
      !WORKLOAD_IMAGE.test(it.label) ||
      replacedBy(it).some(old => isApproved(old, versions)));

  const isOverridden = (it: Mention) =>
    !isKustomizeImage(it) &&
    written
      .filter(isKustomizeImage)
      .some(
        ({ names: [name] }) =>
          name && name === parseReference(it.value).repository,
      );

  const isPlaceholder = (it: Mention) =>
    PLACEHOLDER.test(it.value) &&
    replacedBy(it).length === 0 &&
    setsApproved(Role.Image);

  const isInRenamedFile = (it: Mention) =>
    deleted.some(old => old.place === it.place && old.value === it.value) &&
    replacedBy(it).length === 0 &&
    (!isKnown(it) || setsApproved(Role.Image));

  const exemptions = [
    isBlueGreen,
    isOverridden,
    isPlaceholder,
    isInRenamedFile,
  ];
  return added.find(
    it =>
      !written.includes(it) &&
      (compareNamed(it, versions) || looksLikeReference(it)) &&
      !exemptions.some(applies => applies(it)),
  );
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
