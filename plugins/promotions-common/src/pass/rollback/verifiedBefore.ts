import { snapshotIndex } from '../../rules/decision/SnapshotIndex';
import { compareFreight, requireAllFreight } from '../../versions';
import { hasRunFailed } from '../../execution/lifecycle';
import {
  CurrentFreight,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { own } from '../../lib/own';
import { compareInstants } from '../../lib/time/instant';
import { baselineIn } from '../../rules/baseline';

/**
 * Finds the most recently deployed of the other freight that the stage has
 * verified. Leaves out freight that is rejected, has failed there since, or was
 * rolled back there.
 */
export function verifiedBefore(
  snapshot: PipelineSnapshot,
  entry: CurrentFreight,
  accepts: (freight: FreightWithStatus) => boolean,
): FreightWithStatus | undefined {
  const { stage } = entry;
  const lastVerifiedAt = ({ status }: FreightWithStatus) => {
    const verified = own(status.verifiedIn, stage);
    return verified?.leftAt ?? verified?.verifiedAt ?? '';
  };
  const found = snapshot.freight
    .filter(
      freight =>
        freight.origin === entry.origin &&
        freight.id !== entry.freight &&
        lastVerifiedAt(freight) !== '' &&
        isGoodFor(snapshot, stage, freight),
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
        !freight.withdrawn &&
        freight.id !== index.current(stage.name, origin) &&
        isGoodFor(snapshot, stage.name, freight),
    );
}

function isGoodFor(
  snapshot: PipelineSnapshot,
  stage: string,
  freight: FreightWithStatus,
): boolean {
  const index = snapshotIndex(snapshot);
  const declared = index.stage(stage);
  const run = index.newestRun(stage, freight.id);
  return (
    !index.rollbacks(freight).some(each => each.stage === stage) &&
    !(declared && index.rejections().find(declared, freight)) &&
    !(run && hasRunFailed(run, freight.status))
  );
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
