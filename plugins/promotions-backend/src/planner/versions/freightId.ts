import { hashText } from '@promotions/backstage-plugin-promotions-common/internal';
import { Artifact } from '@promotions/backstage-plugin-promotions-common';

/**
 * Computes the id of freight: a hash of its origin and artifact versions.
 *
 * The order of the artifacts and descriptive fields (a commit's subject, author
 * and branch, links, build times) are ignored, so that a subscription and a CI
 * job that report the same build produce the same freight.
 *
 * @returns SHA-256 in hex, 64 characters.
 */
export function freightId(
  origin: string,
  artifacts: readonly Artifact[],
): string {
  const versions = [...new Set(artifacts.map(canonicalForm))].sort();
  const form = JSON.stringify([origin, versions]);
  return hashText(form);
}

/** JSON keeps the fields unambiguous. Absent fields are null. */
function canonicalForm(artifact: Artifact): string {
  const identity: Array<string | null> = [artifact.kind, artifact.name];
  switch (artifact.kind) {
    case 'image':
      identity.push(
        artifact.repository,
        artifact.tag ?? null,
        artifact.digest ?? null,
      );
      break;
    case 'chart':
      identity.push(artifact.repository, artifact.version);
      break;
    case 'commit':
      identity.push(artifact.repository, artifact.commit, artifact.tag ?? null);
      break;
    case 'generic':
      identity.push(artifact.version);
      break;
    default:
      throw unknownKind(artifact);
  }
  return JSON.stringify(identity);
}

function unknownKind(artifact: never): Error {
  const { kind } = artifact as { kind: unknown };
  return new Error(`Unknown artifact kind '${kind}'.`);
}
