import {
  own,
  endingVerb,
  baselineIn,
  isAdoptedIn,
  decideTogether,
  stagesOfRequirement,
  snapshotIndex,
  localRequirementMessage,
  whyProtected,
  describeObjection,
  findEffect,
  objectionsTo,
  displayVersion,
  versionsIn,
  MAX_RELEASE_AGE_MS,
  EarlierRelease,
  isLiveRequest,
  isManualHold,
  PipelineSnapshot,
  assessRollback,
  findDoubt,
  isPending,
  describeDoubt,
  compareInstants,
  toMillis,
  readServing,
  readVersionFacts,
  isOpen,
  describeForwardOnly,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  Decision,
  FreightWithStatus,
  Promotion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { PassContext } from '../context';
import { RollbackCase } from './cases';
import { findEarlierRollback } from './lastRollback';
import { releasedPlan } from './releasedPlan';
import { findWayBack, wasReleased } from './findWayBack';

/** The freight to roll back to, and the decision for it. */
export interface RollbackTarget {
  /** One for each entry of the incident. */
  members: FreightWithStatus[];
  decision: Decision;
  /** The release whose plan it runs. Absent outside environments. */
  release?: EarlierRelease;
}

interface Refusal {
  why: string;
}

/**
 * Whether an automatic rollback replaces a pending request, because the request would not
 * start by itself. A policy never replaces its own rollback, which would repeat forever.
 */
export function yieldsToPolicy(promotion: Promotion): boolean {
  const { phase, rollbackOf } = promotion;
  return (
    phase === 'Pending' && rollbackOf === undefined && !isLiveRequest(promotion)
  );
}

/**
 * Chooses where a policy rolls back to. A rollback must be justified, and within
 * the limits of a policy, which are narrower than those of a user.
 */
export function chooseRollbackTarget(
  { snapshot, now }: PassContext,
  stage: Stage,
  incident: RollbackCase,
  requestedBy: string,
): RollbackTarget | Refusal | { waitsFor: string } {
  const { facts, failure } = incident;
  const { run, promotion, subject } = failure.release;
  const members = findWayBack(snapshot, stage, {
    ...(run ? { from: subject.freight[0] } : { unfinished: promotion }),
    accepts: it =>
      !findEffect(objectionsTo(snapshot, stage, it), 'autoRollback', 'skip'),
  });
  const decision =
    members && decideTogether({ snapshot, stage, members, now, requestedBy });
  const why = whyNotAutomatic(snapshot, stage, incident, now);
  if (why !== undefined) {
    return { why };
  }
  // The requirement that refuses the rollback is named below.
  const assessment = assessRollback(facts, failure, decision);
  const doubt = findDoubt({ ...assessment, possible: undefined });
  if (doubt || !members || !decision) {
    const text = describeDoubt(facts, doubt ?? { code: 'noWayBack' });
    return isPending(doubt) ? { waitsFor: text } : { why: text };
  }
  const index = snapshotIndex(snapshot);
  const adopted = incident.entries
    .flatMap(({ freight }) => index.freight(freight) ?? [])
    .concat(members)
    .find(freight => isAdoptedIn(stage.name, freight));
  if (adopted) {
    return {
      why: `${displayVersion(adopted)} was adopted after a restore, and ${
        stage.name
      } has not verified it since. Roll back manually.`,
    };
  }
  const baseline = members.find(
    it =>
      own(it.status.verifiedIn, stage.name)?.external ??
      (baselineIn(stage, it) && !wasReleased(snapshot, stage.name, it)),
  );
  if (baseline) {
    return {
      why: `Roll back manually to ${displayVersion(baseline)}, which ${
        stage.name
      } had before its first promotion.`,
    };
  }
  const nameOf = (id: string) =>
    versionsIn(snapshot, [id, ...incident.from])[0];
  for (const member of members) {
    const all = objectionsTo(snapshot, stage, member);
    const objection = findEffect(all, 'autoRollback', 'no');
    if (objection && !isRunning(snapshot, stage, incident, member)) {
      return { why: describeObjection(member, objection) };
    }
  }
  const waiting = members.find(
    ({ id }) => !index.inFlight(stage.name, id).every(yieldsToPolicy),
  );
  if (waiting) {
    return { why: `A promotion of ${nameOf(waiting.id)} is already pending.` };
  }
  if (!assessment.possible) {
    const plan = releasedPlan(snapshot, stage, members);
    return 'why' in plan ? plan : { members, decision, ...plan };
  }
  const [open] = decision.requirements.filter(isOpen);
  // The message is stored, and shown to users who may only view this stage.
  const blocker =
    stagesOfRequirement(open).length === 0
      ? localRequirementMessage(open)
      : `Requirement ${open.id} is not met.`;
  return { why: `${nameOf(decision.freight)} is blocked. ${blocker}` };
}

/** Restoring what the stage has, or had until the failed attempt, promotes nothing new. */
function isRunning(
  snapshot: PipelineSnapshot,
  stage: Stage,
  { entries }: RollbackCase,
  { id }: FreightWithStatus,
): boolean {
  return (
    entries.some(({ freight }) => freight === id) ||
    (entries.length > 0 &&
      readServing(readVersionFacts(snapshot, stage)).facts.some(
        it =>
          it.previous === id ||
          (it.report?.phase === 'Succeeded' && it.given?.freight.includes(id)),
      ))
  );
}

function whyNotAutomatic(
  snapshot: PipelineSnapshot,
  stage: Stage,
  incident: RollbackCase,
  now: Date,
): string | undefined {
  const { entries, evidence, failure, gracePeriod } = incident;
  if (stage.promotion.manual) {
    return `The pipeline document allows only manual promotion to ${stage.name}.`;
  }
  if (stage.promotion.forwardOnly) {
    return describeForwardOnly(stage);
  }
  const outsideChange = whyProtected(snapshot, stage);
  if (outsideChange !== undefined) {
    return outsideChange;
  }
  const earlier = findEarlierRollback(snapshot, stage, incident);
  if (earlier) {
    return `The rollback of ${stage.name} ${endingVerb(earlier.phase)}.`;
  }
  const hold = snapshot.holds
    .filter(isManualHold)
    .find(({ stage: name, origin, at }) =>
      entries.some(
        entry =>
          name === stage.name &&
          origin === entry.origin &&
          compareInstants(at, changedAt(snapshot, entry, evidence)) >= 0,
      ),
    );
  if (hold) {
    return `Automation is paused${hold.reason ? `: ${hold.reason}` : '.'}`;
  }
  // A policy that is turned on today does not act on last week's failure.
  const { run, promotion } = failure.release;
  const endedAt = (run ?? promotion)?.finishedAt ?? evidence.since;
  return now.getTime() - toMillis(endedAt) > MAX_RELEASE_AGE_MS + gracePeriod
    ? 'The release is more than a day old.'
    : undefined;
}

/** A hold from before the release was not meant to prevent its rollback. */
function changedAt(
  { promotions }: PipelineSnapshot,
  entry: CurrentFreight,
  { promotionId }: RollbackCase['evidence'],
): string {
  return (
    promotions.find(({ id }) => id === promotionId)?.finishedAt ?? entry.since
  );
}
