import { Artifact, Freight } from '../model';
import { readVersion, Version } from './version';

/** In ascending order of size. */
const VERSION_CHANGES = ['none', 'patch', 'minor', 'major'] as const;

export type VersionChange = (typeof VERSION_CHANGES)[number];

/** Returns the major, minor and patch numbers as digits, of any length. */
export function versionNumbers({ semver }: Version): string[] {
  return semver.split('-')[0].split('.');
}

/**
 * Returns the most significant part in which two versions differ, in either
 * direction. Anything after the patch number counts as a patch.
 */
export function versionChange(from: Version, to: Version): VersionChange {
  const [before, after] = [from, to].map(versionNumbers);
  if (before[0] !== after[0]) {
    return 'major';
  }
  if (before[1] !== after[1]) {
    return 'minor';
  }
  return from.key === to.key ? 'none' : 'patch';
}

/**
 * Returns the largest change among the versioned artifacts of two freight.
 * Undefined if they have none, or if one lacks a comparable counterpart.
 */
export function freightChange(
  from: Pick<Freight, 'artifacts'>,
  to: Pick<Freight, 'artifacts'>,
): VersionChange | undefined {
  const [before, after] = [from, to].map(versionsByArtifact);
  if (after.size === 0 || before.size !== after.size) {
    return undefined;
  }
  let largest = 0;
  for (const [artifact, version] of after) {
    const previous = before.get(artifact);
    if (previous?.line !== version.line) {
      return undefined;
    }
    const change = versionChange(previous, version);
    largest = Math.max(largest, VERSION_CHANGES.indexOf(change));
  }
  return VERSION_CHANGES[largest];
}

export function versionsByArtifact({
  artifacts,
}: Pick<Freight, 'artifacts'>): Map<string, Version> {
  return new Map(
    artifacts.flatMap(artifact => {
      const { order } = artifact;
      // A subscription's `extract` says which part of the tag is the version.
      const text =
        order?.by === 'version' ? order.value : versionText(artifact);
      const version = readVersion(text ?? '');
      return version ? [[`${artifact.kind}/${artifact.name}`, version]] : [];
    }),
  );
}

/** Never a hash or digest, which may happen to consist of digits. */
export function versionText(artifact: Artifact): string | undefined {
  return artifact.kind === 'image' || artifact.kind === 'commit'
    ? artifact.tag
    : artifact.version;
}
