import { decideTogether } from '../../decision';
import { snapshotIndex } from '../../decision/SnapshotIndex';
import { compareFreight } from '../../freight';
import { currentSets } from '../../freight/together';
import {
  CurrentFreight,
  Decision,
  Freight,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { compareInstants } from '../../time/instant';
import { isRunOf } from '../context';
import { healthFailure } from './health';
import { verifiedBefore } from './verifiedBefore';

/**
 * The decision for the freight that a person would take a stage back to: of
 * what the rollback by policy would choose, what is older than the current one.
 * Who has gone back once is not offered the way forward as another rollback.
 * In a stage with several origins it is the one that is bad, where one is, and
 * else the one that came last. What came together goes back together.
 *
 * @public
 */
export function suggestRollback(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  now: Date;
  /** Entity ref; nobody if absent. */
  actor?: string;
  /** Id of the current freight to go back from, where the caller knows it. */
  from?: string;
  /** Freight not to go back to. */
  avoid?: (freight: Freight) => boolean;
}): Decision | undefined {
  const { snapshot, stage, now, actor, from, avoid } = options;
  const index = snapshotIndex(snapshot);
  const stays = snapshot.current
    .filter(entry => entry.stage === stage.name)
    .filter(entry => from === undefined || entry.freight === from)
    .sort((a, b) => compareInstants(b.since, a.since));
  const bad = stays.filter(entry => isBad(snapshot, stage, entry));
  const before = (entry: CurrentFreight) => {
    const current = index.freight(entry.freight);
    return verifiedBefore(snapshot, entry).find(
      freight =>
        current && compareFreight(current, freight) < 0 && !avoid?.(freight),
    );
  };
  const sets = currentSets(snapshot.current, stage);
  for (const entry of bad.length > 0 ? bad : stays) {
    const others = sets
      .filter(set => set.includes(entry))
      .flat()
      .filter(one => one !== entry);
    const members = [entry, ...others].flatMap(one => before(one) ?? []);
    if (members.length > others.length) {
      return decideTogether({ snapshot, stage, members, now, actor });
    }
  }
  return undefined;
}

/** To a person also what was aborted has failed. */
function isBad(
  snapshot: PipelineSnapshot,
  stage: Stage,
  entry: CurrentFreight,
): boolean {
  return (
    healthFailure(snapshot, stage)?.entries.includes(entry) ||
    snapshot.runs.some(run => run.state === 'Failed' && isRunOf(run, entry))
  );
}
