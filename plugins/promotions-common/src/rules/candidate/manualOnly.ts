import { formatList } from '../../lib/sentences';
import { Freight, PipelineSnapshot, Stage } from '../../model';
import { freightVersion } from '../../versions';
import { reintroductions } from '../decision/reintroductions';
import { snapshotIndex } from '../decision/SnapshotIndex';
import { whyOverChangeLimit } from './changeLimit';

/**
 * Explains why a policy leaves freight to a user, although the stage suggests
 * it. Undefined if it does not.
 *
 * @param promoted - Freight that a user promotes. It replaces the current one.
 */
export function whyManualOnly(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: Freight,
  promoted?: Freight,
): string | undefined {
  const index = snapshotIndex(snapshot);
  const [rollback] = reintroductions(index, stage, freight);
  const isAccepted =
    promoted && reintroductions(index, stage, promoted).length > 0;
  // The warnings of the decision name the stage, to callers who can view it.
  return rollback && !isAccepted
    ? `${freightVersion(
        freight,
      )} needs a manual promotion: it contains ${formatList(
        rollback.artifacts,
      )} from a rolled-back version.`
    : whyOverChangeLimit(snapshot, stage, freight, promoted);
}
