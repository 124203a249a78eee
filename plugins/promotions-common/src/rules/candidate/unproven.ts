import { compareInstants } from '../../lib/time/instant';
import {
  Freight,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
  takesPromotions,
} from '../../model';
import {
  compareFreight,
  displayVersion,
  mainOrigins,
  requestFor,
  requireNewerFreight,
} from '../../versions';
import { whyBehindGit, whyProtected } from '../desired';
import { SnapshotIndex, snapshotIndex } from '../lookup/SnapshotIndex';
import { findEffect, objectionsTo } from '../objections';
import {
  assessFirstRun,
  findUnprovenSince,
  FirstRun,
  isUnproven,
} from '../objections/unproven';
import { replacedByHotfix, undoesAlternative } from './alternatives';
import { findHold, whyManualOnly, whyNotAutomatic } from './automation';

/** The versions that a stage's policy passes over because they have not run. */
export interface UnprovenWait {
  /** IDs of the newest waiting freight of each origin. */
  newest: string[];
  /** IDs of all waiting freight. */
  freight: string[];
  /** The time of the oldest waiting verification. */
  since: string;
  /** The first run of the newest waiting freight. */
  firstRun: FirstRun;
}

/**
 * Explains why a policy skips freight: it needs a manual promotion, or it has not
 * run yet. Undefined if neither applies.
 *
 * @param promoted - Freight that a user promotes. If it has not run either, the
 * user accepts that, so the promotion does not overrule the policy.
 */
export function whyPolicySkips(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  promoted?: Freight,
): string | undefined {
  const index = snapshotIndex(snapshot);
  const waits = (it?: FreightWithStatus) =>
    it !== undefined && findUnprovenSince(index, stage, it) !== undefined;
  return (
    whyManualOnly(snapshot, stage, freight, promoted) ??
    (waits(freight) && !waits(promoted && index.freight(promoted.id))
      ? `Waiting for the first ready pod of ${displayVersion(freight)}.`
      : undefined)
  );
}

/**
 * Finds the versions that the stage's policy would take next if they had run.
 *
 * It ignores gates, freezes and soak times. Approvals and checks are requested
 * only after the first run, so waiting for them would hide the cause forever.
 */
export function findUnprovenWait(
  snapshot: PipelineSnapshot,
  stage: Stage,
): UnprovenWait | undefined {
  if (
    !takesPromotions(stage) ||
    whyNotAutomatic(snapshot, stage) ||
    !snapshot.freight.some(isUnproven) ||
    whyProtected(snapshot, stage)
  ) {
    return undefined;
  }
  const index = snapshotIndex(snapshot);
  const origins = mainOrigins(stage.freight);
  const free = origins.filter(it => !findHold(snapshot, stage.name, it));
  if (stage.promotion.together && free.length < origins.length) {
    return undefined;
  }
  const byOrigin = free.map(origin => listWaiting(index, stage, origin));
  const [since] = byOrigin
    .flat()
    .flatMap(it => findUnprovenSince(index, stage, it) ?? [])
    .sort(compareInstants);
  return since === undefined
    ? undefined
    : {
        newest: byOrigin.flatMap(all => all.at(0)?.id ?? []),
        freight: byOrigin.flat().map(({ id }) => id),
        since,
        firstRun: assessFirstRun(index, byOrigin.flat()[0]),
      };
}

/**
 * Lists the waiting freight of an origin, newest first. The list ends at a version
 * that has run or already has a promotion, since a policy takes nothing older.
 */
function listWaiting(
  index: SnapshotIndex,
  stage: Stage,
  origin: string,
): FreightWithStatus[] {
  const candidates = listCandidates(index, stage, origin);
  const promoted = index.promotions(stage.name).flatMap(it => it.freight);
  const end = candidates.findIndex(
    it => promoted.includes(it.id) || !findUnprovenSince(index, stage, it),
  );
  const waiting = end < 0 ? candidates : candidates.slice(0, end);
  if (waiting.length > 0 && end < 0) {
    const requests = stage.freight.filter(it => it.origin === origin);
    requireNewerFreight(index.snapshot, stage.name, requests);
  }
  return waiting;
}

/** Lists the freight that has reached the stage and that a policy may choose, newest first. */
function listCandidates(
  index: SnapshotIndex,
  stage: Stage,
  origin: string,
): FreightWithStatus[] {
  const { snapshot } = index;
  const current = index.currentFreight(stage.name, origin);
  const reaches = index.reaching(stage);
  const isReplaced = replacedByHotfix(index, stage, origin);
  const isAllowed = (freight: FreightWithStatus) =>
    reaches(freight) &&
    !isReplaced(freight) &&
    !findEffect(objectionsTo(snapshot, stage, freight), 'policy', 'no') &&
    !whyManualOnly(snapshot, stage, freight) &&
    !whyBehindGit(snapshot, stage, freight);
  return index.loaded(origin).filter(freight => {
    const isNewer = !current || compareFreight(freight, current) < 0;
    const sources = requestFor(stage, freight)?.sources;
    if (sources?.selection !== 'MatchUpstream') {
      return isNewer && isAllowed(freight);
    }
    const followed = index.currentFreight(sources.stages[0], origin);
    if (!followed || followed === current) {
      return false;
    }
    // Its predecessors count too, or every new build would restart the wait.
    const isInLine =
      freight === followed
        ? !undoesAlternative(freight, current)
        : isNewer &&
          compareFreight(freight, followed) > 0 &&
          !findEffect(
            objectionsTo(snapshot, stage, followed),
            'policy',
            'no',
          ) &&
          !whyManualOnly(snapshot, stage, followed);
    return isInLine && isAllowed(freight);
  });
}
