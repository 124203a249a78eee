import {
  isVerifiedIn,
  isRunOf,
  hasFailedByItself,
  hasOrigin,
  listFailures,
  listReleases,
  readStageRecords,
  own,
  compareInstants,
  PipelineSnapshot,
  isReplacedOutside,
  snapshotIndex,
  currentSets,
  desiredStatesOf,
  readServing,
  readVersionFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  FreightWithStatus,
  Promotion,
  Stage,
  compareFreight,
} from '@promotions/backstage-plugin-promotions-common';
import { goodBaseline, verifiedBefore } from './verifiedBefore';

interface Options {
  /** ID of the current freight to go back from. Defaults to the one that has failed, or the latest. */
  from?: string;
  /** The promotion to undo. Defaults to the latest that has landed without success. */
  unfinished?: Promotion;
  /** Whether no objection rules a version out. */
  accepts(freight: FreightWithStatus): boolean;
}

/**
 * Finds the last good version of each origin that a rollback changes, for users and
 * policies. The first of these that exists is the way back:
 *
 * 1. The current freight, if an unfinished promotion or a commit has replaced it,
 *    and it has not failed itself.
 * 2. The baseline, if the first promotion of its origins is unfinished.
 * 3. The version before the current one. See {@link findPredecessor}.
 */
export function findWayBack(
  snapshot: PipelineSnapshot,
  stage: Stage,
  options: Options,
): FreightWithStatus[] | undefined {
  if (stage.promotion.forwardOnly) {
    return undefined;
  }
  const { from, accepts } = options;
  const search = { snapshot, stage, accepts };
  const unfinished =
    options.unfinished ??
    (from ? undefined : findUnfinished(snapshot, stage)[0]);
  const entries = snapshot.current
    .filter(entry => entry.stage === stage.name)
    .filter(entry => from === undefined || entry.freight === from)
    .sort((a, b) => compareInstants(b.since, a.since));
  const replaced = entries.filter(
    entry =>
      (unfinished && hasOrigin(snapshot, unfinished.freight, entry.origin)) ||
      (!from && isBehindGit(snapshot, entry)),
  );
  return (
    returnToCurrent(search, replaced) ??
    (replaced.length === 0
      ? returnToBaselines(search, unfinished)
      : undefined) ??
    returnToPredecessors(search, entries)
  );
}

interface Search extends Pick<Options, 'accepts'> {
  snapshot: PipelineSnapshot;
  stage: Stage;
}

function returnToCurrent({ snapshot }: Search, replaced: CurrentFreight[]) {
  return replaced.length > 0 && !replaced.some(it => hasFailed(snapshot, it))
    ? replaced.flatMap(it => snapshotIndex(snapshot).freight(it.freight) ?? [])
    : undefined;
}

function returnToBaselines(search: Search, unfinished: Promotion | undefined) {
  const members = search.snapshot.freight
    .filter(({ id }) => unfinished?.freight.includes(id))
    .flatMap(({ origin }) => findBaseline(search, origin) ?? []);
  return members.length === unfinished?.freight.length ? members : undefined;
}

/**
 * Of several origins, one that has failed goes back, or else the latest to change.
 * A set goes back only as a whole.
 *
 * @param entries - the latest first
 */
function returnToPredecessors(search: Search, entries: CurrentFreight[]) {
  const { snapshot, stage } = search;
  const bad = entries.filter(
    it => entries.length > 1 && isBad(snapshot, stage, it),
  );
  const sets = currentSets(snapshot.current, stage);
  for (const entry of bad.length > 0 ? bad : entries) {
    const others = sets
      .filter(set => set.includes(entry))
      .flat()
      .filter(item => item !== entry);
    const members = [entry, ...others].flatMap(
      it => findPredecessor(search, it) ?? [],
    );
    if (members.length > others.length) {
      return members;
    }
  }
  return undefined;
}

/**
 * Prefers the version that the current one has failed to replace, then the last
 * verified one, and then the baseline.
 */
function findPredecessor(search: Search, entry: CurrentFreight) {
  const { snapshot, accepts } = search;
  const isCandidate = (it: FreightWithStatus) =>
    accepts(it) && precedes(snapshot, it, entry);
  return (
    listUnreplaced(search, entry).find(isCandidate) ??
    verifiedBefore(snapshot, entry, isCandidate) ??
    findBaseline(search, entry.origin)
  );
}

function findBaseline({ snapshot, stage, accepts }: Search, origin: string) {
  const freight = goodBaseline(snapshot, stage, origin);
  return freight && accepts(freight) ? freight : undefined;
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

/** Lists the released versions that the current one has failed to replace, newest first. */
function listUnreplaced(
  { snapshot, stage }: Search,
  { origin, freight }: CurrentFreight,
): FreightWithStatus[] {
  const index = snapshotIndex(snapshot);
  const { facts } = readServing(readVersionFacts(snapshot, stage));
  if (
    !facts.some(
      ({ report }) => report?.phase === 'Failed' && report.freight === freight,
    )
  ) {
    return [];
  }
  const remaining = facts.flatMap(it => it.previous ?? it.given?.freight ?? []);
  return index
    .loaded(origin)
    .filter(({ id }) => remaining.includes(id))
    .filter(it => wasReleased(snapshot, stage.name, it))
    .filter(({ id }) => !hasFailedByItself(index.newestRun(stage.name, id)));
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
  // Git shows a merge before the step does, by hours if the forge's API is down.
  const isMerged = (promotion?: Promotion) =>
    promotion?.phase === 'Running' &&
    promotion.freight.some(
      id => isNew(id) && isInGit(snapshot, stage.name, id),
    );
  return listReleases(readStageRecords(snapshot, stage))
    .filter(({ landing, promotion }) => landing ?? isMerged(promotion))
    .filter(({ run, isRollback }) => !run && !isRollback)
    .flatMap(({ promotion }) => promotion ?? [])
    .filter(({ freight }) => freight.some(isNew));
}

/** Whether the last read of a stage's files has found the freight. */
export function isInGit(
  snapshot: PipelineSnapshot,
  stage: string,
  id: string,
): boolean {
  return desiredStatesOf(snapshot, stage).some(it => it.freight.includes(id));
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
