import { own } from '../../lib/own';
import { compareInstants } from '../../lib/time/instant';
import {
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
  takesPromotions,
} from '../../model';
import {
  compareFreight,
  mainOrigins,
  requestFor,
  requireNewerFreight,
} from '../../versions';
import { baselineIn, isOnlyBaseline } from '../baseline';
import { whyProtected } from '../desired';
import { SnapshotIndex, snapshotIndex } from '../lookup/SnapshotIndex';
import { findEffect, objectionsTo } from '../objections';
import { listUpstreams } from '../objections/upstreamHealth';
import { replacedByHotfix, undoesAlternative } from './alternatives';
import { findHold, whyNotAutomatic } from './automation';
import { findPolicyObstacle, PolicyObstacle } from './policyObstacle';

/** The versions that a stage's policy passes over. */
export interface PolicyWait {
  /** IDs of the newest waiting freight of each origin. */
  newest: string[];
  /** When the oldest waiting freight reached the stage. */
  since: string;
  /** The obstacle of the newest waiting freight. */
  obstacle: PolicyObstacle;
}

/**
 * Finds the versions that the stage's policy would take next without their obstacles.
 *
 * It ignores gates, freezes and soak times. No approval or check is requested for
 * such a version, so waiting for them would hide the cause forever.
 */
export function findPolicyWait(
  snapshot: PipelineSnapshot,
  stage: Stage,
): PolicyWait | undefined {
  if (
    !takesPromotions(stage) ||
    whyNotAutomatic(snapshot, stage) ||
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
  const all = byOrigin.flat();
  return (
    all.at(0) && {
      newest: byOrigin.flatMap(it => it.at(0)?.id ?? []),
      since: all.map(it => findArrival(stage, it)).sort(compareInstants)[0],
      obstacle: findPolicyObstacle(snapshot, stage, all[0])!,
    }
  );
}

function findArrival(stage: Stage, freight: FreightWithStatus): string {
  const [first = freight.createdAt] = listUpstreams(stage, freight)
    .flatMap(name => own(freight.status.verifiedIn, name)?.verifiedAt ?? [])
    .sort(compareInstants);
  return first;
}

/**
 * Lists the waiting freight of an origin, newest first. The list ends at a version
 * that has no obstacle or already has a promotion, since a policy takes nothing older.
 */
function listWaiting(
  index: SnapshotIndex,
  stage: Stage,
  origin: string,
): FreightWithStatus[] {
  const candidates = listCandidates(index, stage, origin);
  const promoted = index.promotions(stage.name).flatMap(it => it.freight);
  const end = candidates.findIndex(
    it =>
      promoted.includes(it.id) ||
      !findPolicyObstacle(index.snapshot, stage, it),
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
    !isOnlyBaseline(freight) &&
    !baselineIn(stage, freight) &&
    !isReplaced(freight) &&
    !findEffect(objectionsTo(snapshot, stage, freight), 'policy', 'no');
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
    // While the upstream's current freight has an obstacle, the versions before it count as
    // waiting too. Otherwise, every new build would reset the start of the wait.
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
          findPolicyObstacle(snapshot, stage, followed);
    return isInLine && isAllowed(freight);
  });
}
