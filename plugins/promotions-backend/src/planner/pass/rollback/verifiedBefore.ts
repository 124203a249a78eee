import {
  snapshotIndex,
  requireAllFreight,
  hasRunFailed,
  PipelineSnapshot,
  own,
  compareInstants,
  baselineIn,
  findEffect,
  objectionsTo,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  compareFreight,
  CurrentFreight,
  FreightWithStatus,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';

/**
 * Finds the most recently deployed of the other freight that the stage has
 * verified or adopted. Leaves out freight that has failed there since.
 */
export function verifiedBefore(
  snapshot: PipelineSnapshot,
  entry: CurrentFreight,
  accepts: (freight: FreightWithStatus) => boolean,
): FreightWithStatus | undefined {
  const { stage } = entry;
  const lastVerifiedAt = ({ status }: FreightWithStatus) => {
    const verified = own(status.verifiedIn, stage);
    const baseline = own(status.baselineOf ?? {}, stage);
    return baseline?.adopted
      ? baseline.replacedAt
      : (verified?.leftAt ?? verified?.verifiedAt ?? '');
  };
  const found = snapshot.freight
    .filter(
      freight =>
        freight.origin === entry.origin &&
        freight.id !== entry.freight &&
        lastVerifiedAt(freight) !== '' &&
        !hasFailedIn(snapshot, stage, freight),
    )
    .sort(
      (a, b) =>
        compareInstants(lastVerifiedAt(b), lastVerifiedAt(a)) ||
        compareFreight(a, b),
    )
    .find(accepts);
  if (mayOmitLater(snapshot, entry, found && lastVerifiedAt(found))) {
    requireAllFreight(snapshot);
  }
  return found;
}

/** Finds the baseline of an origin. If the targets differed, it is the newest. */
export function goodBaseline(
  snapshot: PipelineSnapshot,
  stage: Stage,
  origin: string,
): FreightWithStatus | undefined {
  const index = snapshotIndex(snapshot);
  return index
    .loaded(origin)
    .find(
      freight =>
        baselineIn(stage, freight) &&
        freight.id !== index.current(stage.name, origin) &&
        isWayBack(snapshot, stage, freight) &&
        !hasFailedIn(snapshot, stage.name, freight),
    );
}

export function isWayBack(...args: Parameters<typeof objectionsTo>): boolean {
  return !findEffect(objectionsTo(...args), 'wayBack', 'no');
}

function hasFailedIn(
  snapshot: PipelineSnapshot,
  stage: string,
  freight: FreightWithStatus,
): boolean {
  const run = snapshotIndex(snapshot).newestRun(stage, freight.id);
  return run !== undefined && hasRunFailed(run, freight.status);
}

/** Whether the snapshot may omit a release that the stage ran since `at`. */
function mayOmitLater(
  { gaps }: PipelineSnapshot,
  { stage, origin }: CurrentFreight,
  at = '',
): boolean {
  return (
    gaps !== undefined &&
    gaps.newestOmitted.some(it => it.origin === origin) &&
    !gaps.releases.some(
      ({ since, ...it }) =>
        it.stage === stage && it.origin === origin && (!since || at > since),
    )
  );
}
