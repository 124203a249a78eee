import { compareInstants } from '../../lib/time/instant';
import { personName } from '../../lib/sentences';
import { FreightWithStatus } from '../../model';
import { isMadeByHand } from '../../rules/retraction';
import { compareFreight, displayVersion, mainOrigins } from '../../versions';
import { freightMadeAt } from '../../versions/compare';
import { skipsNumbers } from '../../versions/findMistakes';
import { isUnlisted } from '../../versions/isUnlisted';
import { Check, currentIds, Draft, draft } from '../Draft';
import { StageFacts } from '../stageFacts';

/** Number of an origin's highest versions that are compared. Every snapshot has them. */
const MAX_COMPARED = 3;

/** Reports a version that a user created, and that outranks one that was built later. */
export const checkHeldBack: Check = facts =>
  mainOrigins(facts.requests).flatMap(origin => {
    const [highest, ...lower] = listHighest(facts, origin);
    const held = lower.find(it => isBuiltAfter(it, highest));
    if (!held || !isMadeByHand(highest)) {
      return [];
    }
    const { currentlyIn, verifiedIn, rolledBackFrom = {} } = highest.status;
    const isReleased = Object.keys({ ...currentlyIn, ...verifiedIn }).some(
      stage =>
        facts.finalStages?.includes(stage) &&
        !Object.hasOwn(rolledBackFrom, stage),
    );
    const isAffected =
      currentIds(facts).includes(highest.id) ||
      facts.requests.some(it => it.origin === origin && it.sources.direct);
    const hasPassed =
      Object.hasOwn(held.status.verifiedIn, facts.name) ||
      currentIds(facts).includes(held.id);
    // A release is meant to outrank a later hotfix, unless its number looks mistyped.
    const isMeant = isReleased && !skipsNumbers(highest.artifacts, held);
    return isAffected && !isMeant && !hasPassed && !held.via
      ? draft('heldBack', {
          freight: [highest.id],
          since: held.createdAt,
          cause: {
            message: `${displayVersion(
              held,
            )} is newer, but has a lower number. ${personName(
              highest.createdBy,
            )} created ${displayVersion(highest)} by hand.`,
          },
        })
      : [];
  });

/**
 * Whether a version was built after the other was created. Its own creation
 * time does not say so, because Promotions can learn of an old version late. For
 * example, the first promotion of 1.1.0 records the 1.0.0 that it replaced in git.
 */
function isBuiltAfter(freight: FreightWithStatus, other: FreightWithStatus) {
  if (isUnlisted(freight) || freight.status.baselineOf) {
    return false;
  }
  return compareInstants(freightMadeAt(freight), other.createdAt) > 0;
}

/** Whether a final stage runs the version of a finding, which prevents its retraction. */
export function runsInFinalStage({ freight }: Draft, facts: StageFacts) {
  const version = facts.freight.find(
    (it): it is FreightWithStatus => it.id === freight[0] && 'status' in it,
  );
  return Object.keys(version?.status.currentlyIn ?? {}).some(stage =>
    facts.finalStages?.includes(stage),
  );
}

/** A version with an objection is in the way only where it is current. */
function listHighest(facts: StageFacts, origin: string): FreightWithStatus[] {
  const all = facts.freight.filter(
    (it): it is FreightWithStatus => it.origin === origin && 'status' in it,
  );
  // Most pipelines have no such version, and need no sorting.
  if (!all.some(isMadeByHand)) {
    return [];
  }
  return all
    .sort(compareFreight)
    .slice(0, MAX_COMPARED)
    .filter(
      ({ id, withdrawn, status }) =>
        (!withdrawn && status.rejections.length === 0) ||
        (currentIds(facts).includes(id) && !withdrawn?.retractedBy),
    );
}
