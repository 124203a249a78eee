import { snapshotIndex, type SnapshotIndex } from '../decision/SnapshotIndex';
import { compareFreight } from '../freight';
import type { FreightWithStatus, PipelineSnapshot, Stage } from '../model';
import { own } from '../support/own';

/**
 * The set that a stage with `together` takes next: of each origin the newest
 * that has come as far as the stage, or what its upstream runs, unless it is
 * there already. Whether it may enter plays no part: to fall back to older
 * freight of one origin would make a mix that nobody has tried. Freight that was
 * rolled back is skipped.
 *
 * @internal
 */
export function nextTogether(
  snapshot: PipelineSnapshot,
  stage: Stage,
): FreightWithStatus[] {
  const index = snapshotIndex(snapshot);
  const reaches = index.reaching(stage);
  const arrived = newestOfEach(index, stage, reaches);
  // What a member was verified beside is waited for, though not verified itself.
  const wasBeside = ({ origin, status }: FreightWithStatus) =>
    stage.freight
      .filter(request => request.origin === origin)
      .flatMap(({ sources }) => sources.stages)
      .some(name => {
        const stay = own(status.currentlyIn, name);
        return (
          stay &&
          arrived.some(
            member =>
              member.origin !== origin &&
              stay.since <=
                (own(member.status.verifiedIn, name)?.verifiedAt ?? ''),
          )
        );
      });
  return newestOfEach(index, stage, one => reaches(one) || wasBeside(one));
}

function newestOfEach(
  index: SnapshotIndex,
  stage: Stage,
  reaches: (freight: FreightWithStatus) => boolean,
): FreightWithStatus[] {
  return stage.freight.flatMap(({ origin, sources }) => {
    const runsIn = (name = '') =>
      index.freight(index.current(name, origin) ?? '');
    const current = runsIn(stage.name);
    if (sources.selection === 'MatchUpstream') {
      const upstream = runsIn(sources.stages[0]);
      return upstream && upstream !== current && !index.isSuspect(upstream)
        ? upstream
        : [];
    }
    const newest = index
      .newestFirst(origin)
      .find(one => reaches(one) && !index.isSuspect(one));
    return newest && (!current || compareFreight(newest, current) < 0)
      ? newest
      : [];
  });
}
