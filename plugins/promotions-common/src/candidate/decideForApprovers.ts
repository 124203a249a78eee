import { createDecider } from '../decision/decide';
import { snapshotIndex } from '../decision/SnapshotIndex';
import type {
  Decision,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../model';
import { nextTogether } from './together';

/**
 * The decision that approvers of the freight are shown. A member of the next set
 * is looked at with that set: alone it may fail a gate that comes before people.
 *
 * @public
 */
export function decideForApprovers(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  freight: FreightWithStatus;
  now: Date;
}): Decision {
  const { snapshot, stage, freight, now } = options;
  const pending = pendingWith(snapshot, stage, freight.id);
  // Gates find the set of a pending promotion by themselves.
  const together = !pending && setForApprovers(snapshot, stage, freight.id);
  const decide = createDecider(
    together ? { ...snapshot, together } : snapshot,
    now,
  );
  return decide(stage, freight, pending?.requestedBy);
}

/**
 * Ids of all that ships once the freight may: the set in which it waits, or else
 * the next set of the stage, if it is a member.
 *
 * @public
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
