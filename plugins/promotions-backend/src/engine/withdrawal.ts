import {
  Artifact,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { freightId } from '../planner/versions/freightId';
import { TrackedArtifact } from '../database/Store';

/** Returns the withdrawal of freight that has these artifacts, if there is one. */
export function withdrawalOf(
  artifacts: Artifact[],
  tracked: TrackedArtifact[],
  at: string,
): Freight['withdrawn'] {
  const identity = (artifact: Artifact) => freightId('', [artifact]);
  const ids = artifacts.map(identity);
  const gone = tracked.filter(
    it => it.withdrawn !== undefined && ids.includes(identity(it.artifact)),
  );
  const first = gone.find(({ missing }) => missing) ?? gone.at(0);
  return (
    first && {
      at,
      reason: first.withdrawn!,
      ...(first.missing && { missing: true }),
    }
  );
}
