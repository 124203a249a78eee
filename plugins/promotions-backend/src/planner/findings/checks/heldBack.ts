import {
  compareInstants,
  listMissingArtifacts,
  newestByOrigin,
  isReleasedIn,
  displayVersion,
  mainOrigins,
  freightMadeAt,
  latestTime,
  isUnlisted,
  Check,
  currentIds,
  draft,
  StageFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { FreightWithStatus } from '@promotions/backstage-plugin-promotions-common';
import { findNumberGap } from '../../versions/findMistakes';

/** Number of an origin's highest versions that are compared. Every snapshot has them. */
const MAX_COMPARED = 3;

/** Reports a version whose number outranks the builds that follow it. */
export const checkHeldBack: Check = facts =>
  mainOrigins(facts.requests).flatMap(origin => {
    const [highest, ...lower] = listHighest(facts, origin);
    const later = lower.filter(it => isBuiltAfter(it, highest) && !it.via);
    const [held] = later;
    if (!held || !isBlocking(facts, { highest, next: lower[0], later })) {
      return [];
    }
    const isAffected =
      currentIds(facts).includes(highest.id) ||
      facts.requests.some(it => it.origin === origin && it.sources.direct);
    const hasPassed =
      Object.hasOwn(held.status.verifiedIn, facts.name) ||
      currentIds(facts).includes(held.id);
    return isAffected && !hasPassed
      ? draft('heldBack', {
          freight: [highest.id],
          since: held.createdAt,
          cause: {
            message: `${displayVersion(
              held,
            )} was built later, but has a lower number.`,
          },
        })
      : [];
  });

/**
 * Whether the builds have carried on below the highest number. One lower build can
 * have a good reason: hotfix 1.4.1 follows 1.5.0, or build 1045 finishes after
 * 1050. It is enough only if the highest skips whole releases, as 11.0.0 does after
 * 1.2.0. Any number of hotfixes can follow a version that skips no number, or
 * that a final stage has verified.
 *
 * @param versions - `next` has the second highest number
 */
function isBlocking(
  facts: StageFacts,
  versions: {
    highest: FreightWithStatus;
    next: FreightWithStatus;
    later: FreightWithStatus[];
  },
): boolean {
  const { highest, next, later } = versions;
  const gap = findNumberGap(highest.artifacts, next);
  return (
    (gap === 'leading' || (gap === 'last' && later.length > 1)) &&
    !isReleasedIn(facts.finalStages ?? [], highest)
  );
}

/**
 * Whether a version was built after the other. Its creation time alone does not
 * say so, because Promotions can learn of an old version late. For example, the
 * first promotion of 1.1.0 records the 1.0.0 that it replaced in git.
 */
function isBuiltAfter(freight: FreightWithStatus, other: FreightWithStatus) {
  if (isUnlisted(freight) || freight.status.baselineOf) {
    return false;
  }
  const hasBuildTime = latestTime(freight.artifacts) !== undefined;
  const since = hasBuildTime ? freightMadeAt(other) : other.createdAt;
  return compareInstants(freightMadeAt(freight), since) > 0;
}

/**
 * Lists the origin's highest versions. Omits those that no policy would promote, such as
 * rejected ones, unless they are current in the stage: only then can they block others.
 */
function listHighest(facts: StageFacts, origin: string): FreightWithStatus[] {
  const all = newestByOrigin(facts.freight as FreightWithStatus[]).get(origin);
  return (all ?? [])
    .slice(0, MAX_COMPARED)
    .filter(it => 'status' in it)
    .filter(
      it =>
        (!it.withdrawn &&
          it.status.rejections.length === 0 &&
          listMissingArtifacts(it).length === 0) ||
        (currentIds(facts).includes(it.id) && !it.withdrawn?.retractedBy),
    );
}
