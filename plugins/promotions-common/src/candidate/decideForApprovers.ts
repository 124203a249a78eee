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
  const pending = snapshotIndex(snapshot)
    .inFlight(stage.name, freight.id)
    .find(({ phase }) => phase === 'Pending');
  const together =
    stage.promotion.together && !pending
      ? nextTogether(snapshot, stage).map(({ id }) => id)
      : [];
  const decide = createDecider(
    together.includes(freight.id) ? { ...snapshot, together } : snapshot,
    now,
  );
  return decide(stage, freight, pending?.requestedBy);
}
