import {
  Artifact,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  freightMadeAt,
  isSameImage,
  isUnlisted,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { freightId } from '../../../planner/versions/freightId';

/*
 * CI and subscriptions describe one build in different detail: with or without
 * its digest, and with or without the commit that it was built from.
 */

/**
 * Finds the freight that is the same version as the artifacts, and adds the
 * confirmed details that it lacks. A caller's own details are never added,
 * because the freight may already be verified or approved.
 *
 * @param freight - of one origin
 * @param confirmed - the artifacts that were read from a registry
 * @returns the same object if nothing was added
 */
export function findSameVersion<F extends Freight>(
  freight: readonly F[],
  artifacts: Artifact[],
  { confirmed, createdBy }: { confirmed: Artifact[]; createdBy: string },
): F | undefined {
  const matches = freight.filter(
    item =>
      isCovered(artifacts, item.artifacts) &&
      isCovered(item.artifacts, artifacts),
  );
  const complete = matches.filter(
    item => missingIn(item, artifacts).length === 0,
  );
  if (complete.length > 0) {
    // Several matches mean that a tag without a digest is ambiguous, so none is chosen.
    return complete.length === 1 ? complete[0] : undefined;
  }
  const isConfirmed = (artifact: Artifact) =>
    confirmed.some(other => isSame(artifact, other));
  for (const item of matches) {
    const missing = missingIn(item, artifacts);
    if (
      missing.every(isConfirmed) ||
      ((isDiscovered(item) || isUnlisted(item)) && !isDiscovered({ createdBy }))
    ) {
      return withDetails(item, missing.filter(isConfirmed));
    }
  }
  return undefined;
}

/** Adds the digests and source commits that a registry has for the freight's images. */
export function withConfirmedDetails<F extends Freight>(
  freight: F,
  confirmed: Artifact[],
): F {
  return withDetails(freight, missingIn(freight, confirmed));
}

export function isDiscovered({
  createdBy,
}: Pick<Freight, 'createdBy'>): boolean {
  return createdBy.startsWith('origin:');
}

/** Whether the others have each artifact, except for source commits. */
function isCovered(artifacts: Artifact[], others: Artifact[]): boolean {
  return artifacts.every(artifact => {
    const other = counterpart(artifact, others);
    return other ? isSame(artifact, other) : isSourceCommit(artifact, others);
  });
}

/**
 * Whether the commit is the source of one of the images or charts. Such a commit
 * is named after the artifact that was built from it. See `withBuiltFrom`.
 */
function isSourceCommit(commit: Artifact, builds: Artifact[]): boolean {
  return (
    commit.kind === 'commit' &&
    builds.some(
      ({ kind, name }) =>
        (kind === 'image' || kind === 'chart') &&
        [name, `${name}-${kind}`].includes(commit.name),
    )
  );
}

function counterpart({ kind, name }: Artifact, others: Artifact[]) {
  return others.find(other => other.kind === kind && other.name === name);
}

function isSame(a: Artifact, b: Artifact): boolean {
  if (a.kind === 'image' && b.kind === 'image') {
    const [tagged, other] = [a, b].map(it => ({ ...it, digest: undefined }));
    return isSameImage(a, b) && isSameImage(tagged, other);
  }
  return freightId('', [plain(a)]) === freightId('', [plain(b)]);
}

/** Labels and CI variables can differ in the `.git` suffix. */
function plain(artifact: Artifact): Artifact {
  return artifact.kind === 'commit'
    ? { ...artifact, repository: artifact.repository.replace(/\.git$/, '') }
    : artifact;
}

/** Returns the artifacts that the freight lacks, or has without a digest. */
export function missingIn(freight: Freight, artifacts: Artifact[]): Artifact[] {
  return artifacts.filter(artifact => {
    const own = counterpart(artifact, freight.artifacts);
    return !own || (digestOf(artifact) && !digestOf(own));
  });
}

function digestOf(artifact: Artifact): string | undefined {
  return artifact.kind === 'image' ? artifact.digest : undefined;
}

/** The freight keeps its ID and its position. */
function withDetails<F extends Freight>(freight: F, details: Artifact[]): F {
  if (details.length === 0) {
    return freight;
  }
  const artifacts = [
    ...freight.artifacts.map(own => {
      const found = counterpart(own, details);
      return own.kind === 'image' && found?.kind === 'image'
        ? {
            ...own,
            digest: found.digest,
            version: own.version ?? found.version,
          }
        : own;
    }),
    ...details.filter(detail => !counterpart(detail, freight.artifacts)),
  ];
  const madeAt = freight.madeAt ?? freightMadeAt(freight);
  return { ...freight, artifacts, madeAt };
}
