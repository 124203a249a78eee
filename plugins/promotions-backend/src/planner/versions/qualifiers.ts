import {
  Freight,
  artifactVersion,
  compareFreight,
  freightVersion,
} from '@promotions/backstage-plugin-promotions-common';

const MAX_NAMED_ARTIFACTS = 2;

/**
 * Computes the missing qualifiers of new freight and of the freight that shares
 * its version. Each is compared with its predecessor, and the oldest with its
 * successor. They are stored, so that a name does not depend on what is loaded.
 *
 * @returns the qualifiers by freight ID
 */
export function findQualifiers(
  created: Freight,
  known: readonly Freight[],
): Map<string, string> {
  const namesakes = [created, ...known]
    .filter(it => it.origin === created.origin)
    .filter(it => freightVersion(it) === freightVersion(created))
    .sort(compareFreight);
  return new Map(
    namesakes.flatMap((freight, index) => {
      const other = namesakes[index + 1] ?? namesakes[index - 1];
      const changes = other && describeChanges(freight, other);
      return changes && !freight.qualifier ? [[freight.id, changes]] : [];
    }),
  );
}

function describeChanges({ artifacts }: Freight, other: Freight): string {
  const [first, ...rest] = artifacts;
  const changed = rest.filter(artifact =>
    other.artifacts
      .filter(it => it.kind === artifact.kind && it.name === artifact.name)
      .some(it => artifactVersion(it) !== artifactVersion(artifact)),
  );
  // Name commits only if nothing else differs, because a changed commit is
  // usually just the source of a changed image or chart.
  const built = changed.filter(it => it.kind !== 'commit');
  return (built.length > 0 ? built : changed)
    .slice(0, MAX_NAMED_ARTIFACTS)
    .map(
      it =>
        `${it.name === first.name ? it.kind : it.name} ${artifactVersion(it)}`,
    )
    .join(', ');
}
