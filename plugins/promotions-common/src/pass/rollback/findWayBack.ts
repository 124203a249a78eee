import {
  isVerifiedIn,
  reportAbout,
  runningOn,
} from '../../execution/lifecycle';
import { isRunOf } from '../../execution/lifecycle/isRunOf';
import {
  hasFailedByItself,
  hasOrigin,
  listFailures,
  listReleases,
  readStageRecords,
} from '../../execution/releases';
import { own } from '../../lib/own';
import { compareInstants } from '../../lib/time/instant';
import {
  CurrentFreight,
  FreightWithStatus,
  PipelineSnapshot,
  Promotion,
  Stage,
} from '../../model';
import { desiredStatesOf, isReplacedOutside } from '../../rules/desired';
import { snapshotIndex } from '../../rules/lookup/SnapshotIndex';
import { compareFreight } from '../../versions';
import { currentSets } from '../../versions/sets';
import { goodBaseline, verifiedBefore } from './verifiedBefore';

interface Options {
  /** ID of the current freight to go back from. Defaults to the one that has failed, or the latest. */
  from?: string;
  /** The promotion to undo. Defaults to the latest that has landed without success. */
  unfinished?: Promotion;
  /** Whether no objection rules a version out. */
  accepts(freight: FreightWithStatus): boolean;
}

/** Finds the last good version of each origin that a rollback changes, for users and policies. */
export function findWayBack(
  snapshot: PipelineSnapshot,
  stage: Stage,
  { from, accepts, ...options }: Options,
): FreightWithStatus[] | undefined {
  const { unfinished = from ? undefined : findUnfinished(snapshot, stage)[0] } =
    options;
  const stays = snapshot.current
    .filter(entry => entry.stage === stage.name)
    .filter(entry => from === undefined || entry.freight === from)
    .sort((a, b) => compareInstants(b.since, a.since));
  // If git is ahead of the current freight, the way back leads to that freight.
  const kept = stays.filter(
    entry =>
      (unfinished && hasOrigin(snapshot, unfinished.freight, entry.origin)) ||
      (!from && isBehindGit(snapshot, entry)),
  );
  if (kept.length > 0 && !kept.some(entry => hasFailed(snapshot, entry))) {
    return kept.flatMap(
      it => snapshotIndex(snapshot).freight(it.freight) ?? [],
    );
  }
  const baseline = ({ origin }: { origin: string }) => {
    const freight = goodBaseline(snapshot, stage, origin);
    return freight && accepts(freight) ? freight : undefined;
  };
  if (unfinished && kept.length === 0) {
    const members = snapshot.freight
      .filter(({ id }) => unfinished.freight.includes(id))
      .flatMap(freight => baseline(freight) ?? []);
    if (members.length === unfinished.freight.length) {
      return members;
    }
  }
  const before = (entry: CurrentFreight) => {
    const isCandidate = (it: FreightWithStatus) =>
      accepts(it) && precedes(snapshot, it, entry);
    return (
      listStillRunning(snapshot, entry).find(isCandidate) ??
      verifiedBefore(snapshot, entry, isCandidate) ??
      baseline(entry)
    );
  };
  const bad = stays.filter(
    entry => stays.length > 1 && isBad(snapshot, stage, entry),
  );
  const sets = currentSets(snapshot.current, stage);
  for (const entry of bad.length > 0 ? bad : stays) {
    const others = sets
      .filter(set => set.includes(entry))
      .flat()
      .filter(item => item !== entry);
    const members = [entry, ...others].flatMap(item => before(item) ?? []);
    if (members.length > others.length) {
      return members;
    }
  }
  return undefined;
}

/** A version that has drifted into a stage, or is only its baseline, has passed no gate. */
export function wasReleased(
  snapshot: PipelineSnapshot,
  stage: string,
  { id, status }: FreightWithStatus,
): boolean {
  return (
    isVerifiedIn(status, stage) ||
    snapshotIndex(snapshot)
      .promotions(stage)
      .some(it => it.phase === 'Succeeded' && it.freight.includes(id))
  );
}

/** Lists the versions that run because the current one has failed to deploy, newest first. */
function listStillRunning(
  snapshot: PipelineSnapshot,
  { stage, origin, freight }: CurrentFreight,
): FreightWithStatus[] {
  const index = snapshotIndex(snapshot);
  const states = snapshot.targets.filter(it => it.stage === stage);
  if (!states.some(it => reportAbout(it, freight)?.phase === 'Failed')) {
    return [];
  }
  return index
    .loaded(origin)
    .filter(({ id }) => states.some(it => runningOn(it, origin) === id))
    .filter(it => wasReleased(snapshot, stage, it))
    .filter(({ id }) => !hasFailedByItself(index.newestRun(stage, id)));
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
    listFailures(readStageRecords(snapshot, stage)).some(
      ({ state, release }) =>
        state === 'failed' &&
        hasOrigin(snapshot, release.subject.freight, entry.origin),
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
