import { decideTogether } from '../../decision';
import { stagesOfRequirement } from '../../decision/hideStages';
import { toldHere } from '../../decision/toldHere';
import { originName, versionsIn } from '../../freight';
import { Decision, FreightWithStatus } from '../../model';
import { compareInstants } from '../../time/instant';
import { isOpen } from '../gates';
import { Stay } from './Stay';
import { verifiedBefore } from './verifiedBefore';

/** Freight to go back to, and the decision that lets it in. */
export interface WayBack {
  /** One for each stay. */
  members: FreightWithStatus[];
  decision: Decision;
}

/** Where one stay would go back to, or why nowhere. */
function freightBefore(stay: Stay): FreightWithStatus | { why: string } {
  const { context, stage, entry } = stay;
  const { snapshot } = context;
  if (stage.promotion.manual) {
    return {
      why: `The pipeline document allows only people to promote to ${stage.name}.`,
    };
  }
  const hold = snapshot.holds.find(
    ({ stage: name, origin, at }) =>
      name === stage.name &&
      origin === entry.origin &&
      compareInstants(at, entry.since) >= 0,
  );
  if (hold) {
    return {
      why: `There is a hold${hold.reason ? `: ${hold.reason}` : '.'}`,
    };
  }
  const [freight] = verifiedBefore(snapshot, entry);
  if (!freight) {
    return {
      why: `There is no other version of ${originName(
        entry.origin,
      )} that was verified there and is not rejected.`,
    };
  }
  const [version] = versionsIn(snapshot, [freight.id, entry.freight]);
  const waiting = snapshot.promotions.some(
    promotion =>
      promotion.phase === 'Pending' &&
      promotion.stage === stage.name &&
      promotion.freight.includes(freight.id),
  );
  if (waiting) {
    return { why: `A promotion of ${version} is already pending.` };
  }
  return freight;
}

/** The way back for all that came together, or why there is none. */
export function wayBack(...stays: Stay[]): WayBack | { why: string } {
  const [{ context, stage, entry, by }] = stays;
  const { snapshot, now } = context;
  const members: FreightWithStatus[] = [];
  for (const before of stays.map(freightBefore)) {
    if ('why' in before) {
      return before;
    }
    members.push(before);
  }
  const decision = decideTogether({
    snapshot,
    stage,
    members,
    now,
    requestedBy: by,
  });
  if (decision.verdict !== 'Blocked') {
    return { members, decision };
  }
  const [version] = versionsIn(snapshot, [decision.freight, entry.freight]);
  const [open] = decision.requirements.filter(isOpen);
  // Kept without the decision, and read by people who may see this stage only.
  const why =
    stagesOfRequirement(open).length === 0
      ? toldHere(open)
      : `The requirement ${open.id} is not met.`;
  return { why: `${version} may not enter it now. ${why}` };
}
