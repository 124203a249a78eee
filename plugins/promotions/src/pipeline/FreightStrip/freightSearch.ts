import {
  Artifact,
  artifactVersion,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { plainVersion } from '@promotions/backstage-plugin-promotions-common/pages';

/**
 * Whether every word of the query occurs in the freight's alias, versions,
 * commits, subjects, authors or labels.
 */
export function matchesFreight(
  freight: Freight,
  query: string,
  origin?: string,
): boolean {
  if (origin && (freight.via ?? freight.origin) !== origin) {
    return false;
  }
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) {
    return true;
  }
  const text = searchableText(freight);
  return words.every(word => text.includes(word));
}

/** Moves exact versions first, so that `1.1.1` precedes `1.1.100`. */
export function exactFirst<T extends Freight>(found: T[], query: string): T[] {
  const wanted = plainVersion(query.trim());
  const isExact = ({ artifacts }: T) =>
    artifacts.some(it => plainVersion(artifactVersion(it)) === wanted);
  return [...found.filter(isExact), ...found.filter(it => !isExact(it))];
}

function searchableText(freight: Freight): string {
  return [
    freight.alias,
    freight.id,
    freight.origin,
    freight.via,
    freight.createdBy,
    ...freight.artifacts.flatMap(artifactTexts),
    ...Object.entries(freight.labels).map(([key, value]) => `${key}=${value}`),
  ]
    .join('\n')
    .toLowerCase();
}

function artifactTexts(artifact: Artifact): Array<string | undefined> {
  const texts = [artifact.name, artifactVersion(artifact)];
  switch (artifact.kind) {
    case 'commit':
      return [
        ...texts,
        artifact.commit,
        artifact.subject,
        artifact.author,
        artifact.branch,
      ];
    case 'image':
      return [...texts, artifact.digest, artifact.repository];
    default:
      return texts;
  }
}
