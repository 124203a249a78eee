import { replacedByHotfix, undoesAlternative } from './alternatives';
import { snapshotIndex, type SnapshotIndex } from '../lookup/SnapshotIndex';
import {
  compareFreight,
  isRequestOf,
  mainOrigins,
  requestFor,
  requireNewerFreight,
} from '../../versions';
import type { FreightWithStatus, PipelineSnapshot, Stage } from '../../model';
import { isSuspect } from '../objections';
import { own } from '../../lib/own';

/**
 * Returns the next set for a stage with `together`: per origin, the newest
 * freight that has reached the stage or the upstream's current freight, unless
 * it is already current. Eligibility is ignored, because falling back to older
 * freight of one origin would produce an untested combination. Rolled-back
 * freight is skipped.
 */
export function nextTogether(
  snapshot: PipelineSnapshot,
  stage: Stage,
): FreightWithStatus[] {
  const index = snapshotIndex(snapshot);
  const reaches = index.reaching(stage);
  const arrived = newestOfEach(index, stage, reaches);
  // Also wait for unverified freight that was deployed when a member was
  // verified.
  const wasBeside = (freight: FreightWithStatus) =>
    (requestFor(stage, freight)?.sources.stages ?? []).some(name => {
      const stay = own(freight.status.currentlyIn, name);
      return (
        stay &&
        arrived.some(
          member =>
            member.origin !== freight.origin &&
            stay.since <=
              (own(member.status.verifiedIn, name)?.verifiedAt ?? ''),
        )
      );
    });
  return newestOfEach(index, stage, item => reaches(item) || wasBeside(item));
}

function newestOfEach(
  index: SnapshotIndex,
  stage: Stage,
  reaches: (freight: FreightWithStatus) => boolean,
): FreightWithStatus[] {
  const found = stage.freight.flatMap(request => {
    const { origin, sources } = request;
    const runsIn = (name = '') => index.currentFreight(name, origin);
    const current = runsIn(stage.name);
    if (sources.selection === 'MatchUpstream') {
      const upstream = runsIn(sources.stages[0]);
      return upstream &&
        upstream !== current &&
        !undoesAlternative(upstream, current) &&
        !isSuspect('suggest', index.snapshot, stage, upstream)
        ? upstream
        : [];
    }
    const newest = index
      .loaded(origin)
      .find(
        item =>
          isRequestOf(request, item) &&
          reaches(item) &&
          !isSuspect('suggest', index.snapshot, stage, item),
      );
    requireNewerFreight(index.snapshot, stage.name, [request], newest);
    return newest && (!current || compareFreight(newest, current) < 0)
      ? newest
      : [];
  });
  return mainOrigins(stage.freight).flatMap(origin => {
    const isReplaced = replacedByHotfix(index, stage, origin);
    return (
      found
        .filter(item => item.origin === origin && !isReplaced(item))
        .sort(compareFreight)[0] ?? []
    );
  });
}
