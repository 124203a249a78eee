import { formatList } from '../../lib/sentences';
import {
  Freight,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../../model';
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
  freight: FreightWithStatus,
  promoted?: Freight,
): string | undefined {
  const [rollback] = reintroductions(snapshotIndex(snapshot), stage, freight);
  // The warnings of the decision name the stage, to callers who can view it.
  return rollback && freight.id !== promoted?.id
    ? `${freightVersion(
        freight,
      )} needs a manual promotion: a rollback removed ${formatList(
        rollback.artifacts,
      )}, which it contains.`
    : whyOverChangeLimit(snapshot, stage, freight, promoted);
}
