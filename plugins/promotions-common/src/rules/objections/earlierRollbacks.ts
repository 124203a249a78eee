import { own } from '../../lib/own';
import { FreightWithStatus, RollbackMark, Stage } from '../../model';
import { compareFreight } from '../../versions';
import { SnapshotIndex } from '../lookup/SnapshotIndex';

/**
 * Finds the newest version that the stage has rolled back, and that lies between
 * its current version and the freight. After a rollback from 1.1.1 to 1.1.0,
 * promoting 1.2.0 probably brings the changes of 1.1.1 back.
 */
export function findRolledBackBetween(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): { from: FreightWithStatus; mark: RollbackMark } | undefined {
  const rolledBack = index.rolledBackFreight();
  const current =
    rolledBack.length > 0 && index.currentFreight(stage.name, freight.origin);
  if (!current) {
    return undefined;
  }
  return rolledBack
    .filter(
      it =>
        it.origin === freight.origin &&
        compareFreight(it, current) < 0 &&
        compareFreight(freight, it) < 0,
    )
    .sort(compareFreight)
    .flatMap(from => {
      const mark = own(from.status.rolledBackFrom ?? {}, stage.name);
      return mark ? { from, mark } : [];
    })
    .at(0);
}
