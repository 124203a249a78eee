import { createDecider } from '../decision/decide';
import { snapshotIndex } from '../lookup/SnapshotIndex';
import type {
  Decision,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { nextTogether } from './together';

/**
 * Returns the decision to show to approvers. A member of the next set is
 * evaluated with that set, because on its own it could fail a gate that
 * precedes approval.
 */
export function decideForApprovers(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  freight: FreightWithStatus;
  now: Date;
}): Decision {
  const { snapshot, stage, freight, now } = options;
  const pending = pendingWith(snapshot, stage, freight.id);
  // Gates look up the set of a pending promotion themselves.
  const together = !pending && setForApprovers(snapshot, stage, freight.id);
  const decide = createDecider(
    together ? { ...snapshot, together } : snapshot,
    now,
  );
  return decide(stage, freight, pending?.requestedBy);
}

/**
 * Returns the IDs of all freight that would be promoted with this one: the set
 * of its pending promotion, or else the stage's next set if it is a member.
 */
export function setForApprovers(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: string,
): string[] | undefined {
  const pending = pendingWith(snapshot, stage, freight);
  if (pending || !stage.promotion.together) {
    return pending?.freight;
  }
  const next = nextTogether(snapshot, stage).map(({ id }) => id);
  return next.includes(freight) ? next : undefined;
}

function pendingWith(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: string,
) {
  return snapshotIndex(snapshot)
    .inFlight(stage.name, freight)
    .find(({ phase }) => phase === 'Pending');
}
