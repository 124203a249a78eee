import { decideTogether } from '../../rules/decision';
import { snapshotIndex } from '../../rules/lookup/SnapshotIndex';
import { desiredStatesOf, isReplacedOutside } from '../../rules/desired';
import { compareFreight } from '../../versions';
import { currentSets } from '../../versions/sets';
import {
  CurrentFreight,
  Decision,
  Freight,
  FreightWithStatus,
  PipelineSnapshot,
  Promotion,
  Stage,
  withDefaultFacts,
} from '../../model';
import {
  hasOrigin,
  listReleases,
  readStageRecords,
} from '../../execution/releases';
import { own } from '../../lib/own';
import { compareInstants } from '../../lib/time/instant';
import { isRunOf } from '../../execution/lifecycle/isRunOf';
import { findFailures } from './failures';
import { goodBaseline, isWayBack, verifiedBefore } from './verifiedBefore';

/**
 * Returns the decision for the freight that a user would roll a stage back to:
 * the most recently deployed verified freight that precedes the current one,
 * so that a second rollback never goes forward. With several origins, it
 * prefers one that has failed, then the latest to change. A set is rolled back
 * as a whole. After a promotion that has landed and not succeeded, or a commit of a newer
 * version, the way back leads to the current freight, unless that has failed
 * too. The last resort is the baseline.
 *
 * @public
 */
export function suggestRollback(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  now: Date;
  /** Entity ref of the caller. Optional. */
  actor?: string;
  /** ID of the current freight to roll back from. Optional. */
  from?: string;
  /** Excludes freight as a rollback target. */
  avoid?: (freight: Freight) => boolean;
}): Decision | undefined {
  const { snapshot, stage, now, actor, from, avoid } = options;
  const stays = snapshot.current
    .filter(entry => entry.stage === stage.name)
    .filter(entry => from === undefined || entry.freight === from)
    .sort((a, b) => compareInstants(b.since, a.since));
  const [unfinished] = from ? [] : findUnfinished(snapshot, stage);
  const kept = stays.filter(
    entry =>
      (unfinished && hasOrigin(snapshot, unfinished.freight, entry.origin)) ||
      (!from && isBehindGit(snapshot, entry)),
  );
  if (kept.length > 0 && !kept.some(entry => hasFailed(snapshot, entry))) {
    const members = kept.flatMap(
      ({ freight }) => snapshotIndex(snapshot).freight(freight) ?? [],
    );
    return decideTogether({ snapshot, stage, members, now, actor });
  }
  const baseline = ({ origin }: { origin: string }) => {
    const freight = goodBaseline(snapshot, stage, origin);
    return freight && !avoid?.(freight) ? freight : undefined;
  };
  if (unfinished && kept.length === 0) {
    const members = snapshot.freight
      .filter(({ id }) => unfinished.freight.includes(id))
      .flatMap(freight => baseline(freight) ?? []);
    if (members.length === unfinished.freight.length) {
      return decideTogether({ snapshot, stage, members, now, actor });
    }
  }
  const bad = stays.filter(
    entry => stays.length > 1 && isBad(snapshot, stage, entry),
  );
  const before = (entry: CurrentFreight) =>
    verifiedBefore(
      snapshot,
      entry,
      freight =>
        isWayBack(snapshot, stage, freight) &&
        precedes(snapshot, freight, entry) &&
        !avoid?.(freight),
    ) ?? baseline(entry);
  const sets = currentSets(snapshot.current, stage);
  for (const entry of bad.length > 0 ? bad : stays) {
    const others = sets
      .filter(set => set.includes(entry))
      .flat()
      .filter(item => item !== entry);
    const members = [entry, ...others].flatMap(item => before(item) ?? []);
    if (members.length > others.length) {
      return decideTogether({ snapshot, stage, members, now, actor });
    }
  }
  return undefined;
}

/**
 * Whether freight is older than the current one, or was in the stage first, as
 * a release is before the hotfix of an older release line.
 */
export function precedes(
  snapshot: PipelineSnapshot,
  freight: FreightWithStatus,
  { stage, freight: id, since }: CurrentFreight,
): boolean {
  const current = snapshotIndex(snapshot).freight(id);
  const firstAt = ({ status }: FreightWithStatus) =>
    [
      own(status.baselineOf ?? {}, stage)?.replacedAt,
      own(status.verifiedIn, stage)?.verifiedAt,
    ].sort()[0] ?? since;
  return (
    current !== undefined &&
    (compareFreight(current, freight) < 0 ||
      compareInstants(firstAt(freight), firstAt(current)) < 0)
  );
}

/**
 * Returns the promotions of other freight that may have changed the stage, and
 * are still running or did not succeed, newest first. A rollback undoes them.
 */
export function findUnfinished(
  snapshot: PipelineSnapshot,
  stage: Stage,
): Promotion[] {
  const isNew = (freight: string) =>
    !snapshot.current.some(
      entry => entry.stage === stage.name && entry.freight === freight,
    ) && !isReplacedOutside(snapshot, { stage: stage.name, freight });
  return listReleases(readStageRecords(snapshot, stage))
    .filter(({ landing, run, isRollback }) => landing && !run && !isRollback)
    .flatMap(({ promotion }) => promotion ?? [])
    .filter(({ freight }) => freight.some(isNew));
}

function isBehindGit(snapshot: PipelineSnapshot, entry: CurrentFreight) {
  const index = snapshotIndex(snapshot);
  const current = index.freight(entry.freight);
  return (
    current !== undefined &&
    isReplacedOutside(snapshot, entry) &&
    desiredStatesOf(snapshot, entry.stage)
      .flatMap(({ freight }) => freight.flatMap(id => index.freight(id) ?? []))
      .some(it => it.origin === entry.origin && compareFreight(it, current) < 0)
  );
}

function isBad(
  snapshot: PipelineSnapshot,
  stage: Stage,
  entry: CurrentFreight,
): boolean {
  const index = snapshotIndex(snapshot);
  const freight = index.freight(entry.freight);
  return (
    findFailures(withDefaultFacts(snapshot), stage).some(it =>
      it.entries.includes(entry),
    ) ||
    hasFailed(snapshot, entry) ||
    Boolean(freight && index.rejections().find(stage, freight))
  );
}

/** For a manual rollback, an aborted run also counts as failed. */
function hasFailed(snapshot: PipelineSnapshot, entry: CurrentFreight): boolean {
  return snapshot.runs.some(
    run => run.state === 'Failed' && isRunOf(run, entry),
  );
}
