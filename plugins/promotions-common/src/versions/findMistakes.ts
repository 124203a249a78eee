import { Artifact, Freight } from '../model';
import { displayVersion } from './name';
import { versionNumbers, versionsByArtifact } from './versionChange';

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
  return skipsNumbers(artifacts, newest)
    ? [
        `This skips numbers after ${name}, the newest version. If it is a typo, it blocks every later version with a lower number.`,
        ...missing,
      ]
    : missing;
}

function hasDigest(artifact: Artifact): boolean {
  return artifact.kind === 'image' && artifact.digest !== undefined;
}

/** Whether the first number that differs is more than one higher. */
export function skipsNumbers(artifacts: Artifact[], newest: Freight): boolean {
  const before = versionsByArtifact(newest);
  return [...versionsByArtifact({ artifacts })].some(([key, version]) => {
    const earlier = before.get(key);
    const from = earlier?.line === version.line ? versionNumbers(earlier) : [];
    const to = versionNumbers(version);
    const n = from.findIndex((it, index) => it !== to[index]);
    return n >= 0 && Number(to[n]) > Number(from[n]) + 1;
  });
}
