import { snapshotIndex } from '../decision/SnapshotIndex';
import { compareFreight } from '../freight';
import type { FreightWithStatus, PipelineSnapshot, Stage } from '../model';

/**
 * The set that a stage with `together` takes next: of each origin the newest
 * that has come as far as the stage, or what its upstream runs, unless it is
 * there already. Whether it may enter plays no part: to fall back to older
 * freight of one origin would make a mix that nobody has tried.
 *
 * @internal
 */
export function nextTogether(
  snapshot: PipelineSnapshot,
  stage: Stage,
): FreightWithStatus[] {
  const index = snapshotIndex(snapshot);
  const reaches = index.reaching(stage);
  return stage.freight.flatMap(({ origin, sources }) => {
    const runsIn = (name = '') =>
      index.freight(index.current(name, origin) ?? '');
    const current = runsIn(stage.name);
    if (sources.selection === 'MatchUpstream') {
      const upstream = runsIn(sources.stages[0]);
      return upstream && upstream !== current ? upstream : [];
    }
    const newest = index.newestFirst(origin).find(reaches);
    return newest && (!current || compareFreight(newest, current) < 0)
      ? newest
      : [];
  });
}
