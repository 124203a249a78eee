import {
  Artifact,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  versionNumbers,
  versionsByArtifact,
  versionText,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** Describes how artifacts differ from the origin's newest freight in ways that are rarely meant. */
export function findMistakes(artifacts: Artifact[], newest: Freight): string[] {
  const name = displayVersion(newest);
  const missing = newest.artifacts.flatMap(earlier => {
    const { kind } = earlier;
    const own = artifacts.find(
      it => it.kind === kind && it.name === earlier.name,
    );
    if (!own) {
      return `${name} has the ${kind} ${earlier.name}, and this version has none. A step that reads it will fail.`;
    }
    return hasDigest(earlier) && !hasDigest(own)
      ? `${name} has a digest for ${own.name}, and this version has none. A step that reads it will fail.`
      : [];
  });
  return findNumberGap(artifacts, newest)
    ? [
        `This skips numbers after ${name}, the newest version. If it is a typo, it blocks every later version with a lower number.`,
        ...missing,
      ]
    : missing;
}

function hasDigest(artifact: Artifact): boolean {
  return artifact.kind === 'image' && artifact.digest !== undefined;
}

/**
 * Says where a version skips numbers after an earlier one: in its `last` number,
 * as 1.2.5 does after 1.2.3 and build 1050 after 1045, or in a `leading` one.
 */
export function findNumberGap(
  artifacts: Artifact[],
  earlier: Freight,
): 'leading' | 'last' | undefined {
  const before = versionsByArtifact(earlier);
  const gaps = artifacts.flatMap(artifact => {
    const [[key, version] = []] = versionsByArtifact({ artifacts: [artifact] });
    const old = key === undefined ? undefined : before.get(key);
    if (!old || old.line !== version?.line) {
      return [];
    }
    const [from, to] = [old, version].map(versionNumbers);
    const n = from.findIndex((it, index) => it !== to[index]);
    if (n < 0 || Number(to[n]) <= Number(from[n]) + 1) {
      return [];
    }
    const count = versionText(artifact)?.split('.').length ?? 1;
    return n < Math.min(count, to.length) - 1 ? 'leading' : 'last';
  });
  return (['leading', 'last'] as const).find(it => gaps.includes(it));
}
