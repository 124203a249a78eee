import { takenBackBy } from '../../candidate/takenBack';
import { snapshotIndex } from '../../decision/SnapshotIndex';
import { compareFreight } from '../../freight';
import { hasRunFailed } from '../../lifecycle';
import {
  CurrentFreight,
  FreightWithStatus,
  PipelineSnapshot,
} from '../../model';
import { own } from '../../support/own';
import { compareInstants } from '../../time/instant';

/**
 * Other freight that was verified in the stage, what was there last first,
 * whatever its version. Not what is rejected or has failed there since, nor
 * what the stage was rolled back from itself.
 */
export function verifiedBefore(
  snapshot: PipelineSnapshot,
  entry: CurrentFreight,
): FreightWithStatus[] {
  const index = snapshotIndex(snapshot);
  const { stage } = entry;
  const left = new Set(
    index.promotions(stage).flatMap(one => takenBackBy(index, one)),
  );
  const lastThere = ({ status }: FreightWithStatus) => {
    const verified = own(status.verifiedIn, stage);
    return verified?.leftAt ?? verified?.verifiedAt ?? '';
  };
  const hasFailed = ({ id, status }: FreightWithStatus) => {
    const run = index.newestRun(stage, id);
    return run !== undefined && hasRunFailed(run, status);
  };
  return snapshot.freight
    .filter(
      freight =>
        freight.origin === entry.origin &&
        freight.id !== entry.freight &&
        !left.has(freight.id) &&
        lastThere(freight) !== '' &&
        !freight.status.rejections.some(
          ({ stage: of }) => of === undefined || of === stage,
        ) &&
        !hasFailed(freight),
    )
    .sort(
      (a, b) =>
        compareInstants(lastThere(b), lastThere(a)) || compareFreight(a, b),
    );
}
