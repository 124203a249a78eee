import {
  Artifact,
  FreightWithStatus,
  takesPromotions,
  Stage,
} from '../../model';
import { compareFreight, fullImageName, withoutScheme } from '../../versions';
import {
  deploysCommits,
  listMissingArtifacts,
} from '../availability/missingArtifacts';
import { baselineIn } from '../baseline';
import { SnapshotIndex } from '../lookup/SnapshotIndex';
import { copyDestinations } from '../objections/withdrawal';

/** Returns the missing artifacts that keep freight out of a stage. */
export function findAwaitedArtifacts(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): Artifact[] {
  return freight.missing && !goesBack(index, stage, freight)
    ? findNeededArtifacts(index, stage, freight)
    : [];
}

/** Returns the missing artifacts that a stage would deploy, and that its steps cannot create. */
export function findNeededArtifacts(
  { snapshot }: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): Artifact[] {
  const missing = listMissingArtifacts(freight);
  if (
    missing.length === 0 ||
    !takesPromotions(stage) ||
    snapshot.buildingStages?.includes(stage.name)
  ) {
    return [];
  }
  const copied = copyDestinations(snapshot, stage).map(repositoryName);
  return missing.filter(artifact =>
    artifact.kind === 'image' || artifact.kind === 'chart'
      ? !copied.includes(repositoryName(artifact.repository))
      : deploysCommits(stage, freight.artifacts),
  );
}

/** A rollback must not wait: the cluster may still have the image. */
function goesBack(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): boolean {
  const current = index.currentFreight(stage.name, freight.origin);
  return (
    Object.hasOwn(freight.status.verifiedIn, stage.name) ||
    baselineIn(stage, freight) !== undefined ||
    (current !== undefined && compareFreight(freight, current) >= 0)
  );
}

function repositoryName(address: string): string {
  return fullImageName(withoutScheme(address));
}
