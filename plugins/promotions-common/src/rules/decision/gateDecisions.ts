import { Approval, PipelineSnapshot } from '../../model';
import { compareInstants } from '../../lib/time/instant';
import { SnapshotIndex } from '../lookup/SnapshotIndex';

/** Oldest first. At the same instant, a rejection counts as the later one. */
export function compareApprovals(a: Approval, b: Approval): number {
  return (
    compareInstants(a.at, b.at) ||
    Number(a.decision === 'reject') - Number(b.decision === 'reject') ||
    (a.by < b.by ? -1 : 1)
  );
}

/**
 * Returns a user's latest decision at a gate. It may be a rejection in another
 * stage of the same environment.
 */
export function findApproval(
  snapshot: PipelineSnapshot,
  key: Pick<Approval, 'stage' | 'freight' | 'gate' | 'by'>,
): Approval | undefined {
  return new SnapshotIndex(snapshot)
    .approvals(key.stage, key.freight)
    .filter(({ gate, by }) => gate === key.gate && by === key.by)
    .sort(compareApprovals)
    .pop();
}
