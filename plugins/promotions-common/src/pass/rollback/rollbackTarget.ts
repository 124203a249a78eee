import { endingVerb } from '../../lib/sentences';
import { isAdoptedIn } from '../../rules/baseline';
import { decideTogether } from '../../rules/decision';
import { stagesOfRequirement } from '../../rules/decision/hideStages';
import { snapshotIndex } from '../../rules/lookup/SnapshotIndex';
import { localRequirementMessage } from '../../rules/decision/redactedMessage';
import { runningOn } from '../../execution/lifecycle/targetReports';
import { whyProtected } from '../../rules/desired';
import {
  describeObjection,
  findEffect,
  objectionsTo,
} from '../../rules/objections';
import { displayVersion, originName, versionsIn } from '../../versions';
import { isVerifiedIn } from '../../execution/lifecycle';
import {
  CurrentFreight,
  Decision,
  EarlierRelease,
  FreightWithStatus,
  isLiveRequest,
  isManualHold,
  PipelineSnapshot,
  Promotion,
  Stage,
} from '../../model';
import { blamesRelease, findDoubtAbout } from '../../findings/suspects';
import { compareInstants } from '../../lib/time/instant';
import { PassContext } from '../context';
import { isOpen } from '../gates';
import { FailureCase, hasFailedByItself } from './failures';
import { lastRollback } from './lastRollback';
import { releasedPlan } from './releasedPlan';
import { goodBaseline, verifiedBefore } from './verifiedBefore';

/** The freight to roll back to, and the decision for it. */
export interface RollbackTarget {
  /** One for each entry of the incident. */
  members: FreightWithStatus[];
  decision: Decision;
  /** The release whose plan it runs. Absent outside environments. */
  release?: EarlierRelease;
}

export const TOO_OLD = 'The release is more than a day old.';

interface Refusal {
  why: string;
}

/**
 * Whether an automatic rollback replaces a request, because that would not
 * start by itself. A policy does not replace its own, which would never end.
 */
export function yieldsToPolicy(promotion: Promotion): boolean {
  const { phase, rollbackOf } = promotion;
  return (
    phase === 'Pending' && rollbackOf === undefined && !isLiveRequest(promotion)
  );
}

/** Chooses where a policy rolls back to, or explains why it must not. */
export function chooseRollbackTarget(
  { snapshot, now }: PassContext,
  stage: Stage,
  incident: FailureCase,
  requestedBy: string,
): RollbackTarget | Refusal {
  const why = whyNotAutomatic(snapshot, stage, incident);
  if (why !== undefined) {
    return { why };
  }
  const members: FreightWithStatus[] = [];
  for (const entry of incident.entries) {
    const freight = lastGood(snapshot, stage, incident, entry);
    if (!freight) {
      const baseline = goodBaseline(snapshot, stage, entry.origin);
      return {
        why: baseline
          ? `Roll back manually to ${displayVersion(baseline)}, which ${
              stage.name
            } had before its first promotion.`
          : `${stage.name} has no other verified version of ${originName(
              entry.origin,
            )} that is not rejected or rolled back.`,
      };
    }
    members.push(freight);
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
  const doubt = findDoubtAbout(incident.facts, members);
  if (doubt !== undefined) {
    return { why: doubt };
  }
  const nameOf = (id: string) =>
    versionsIn(snapshot, [id, ...incident.from])[0];
  for (const member of members) {
    const all = objectionsTo(snapshot, stage, member);
    const objection = findEffect(all, 'autoRollback', 'no');
    if (objection && !isRunning(snapshot, incident, member)) {
      return { why: describeObjection(member, objection) };
    }
  }
  const waiting = members.find(
    ({ id }) => !index.inFlight(stage.name, id).every(yieldsToPolicy),
  );
  if (waiting) {
    return { why: `A promotion of ${nameOf(waiting.id)} is already pending.` };
  }
  const decision = decideTogether({
    snapshot,
    stage,
    members,
    now,
    requestedBy,
  });
  if (decision.verdict !== 'Blocked') {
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

/** Restoring what the stage runs promotes nothing new. */
function isRunning(
  { targets }: PipelineSnapshot,
  { entries }: FailureCase,
  { id, origin }: FreightWithStatus,
): boolean {
  return entries.some(
    ({ stage, freight }) =>
      freight === id ||
      targets.some(
        state => state.stage === stage && runningOn(state, origin) === id,
      ),
  );
}

function whyNotAutomatic(
  snapshot: PipelineSnapshot,
  stage: Stage,
  { entries, evidence, suspects }: FailureCase,
): string | undefined {
  if (stage.promotion.manual) {
    return `The pipeline document allows only manual promotion to ${stage.name}.`;
  }
  const outsideChange = whyProtected(snapshot, stage);
  if (outsideChange !== undefined) {
    return outsideChange;
  }
  // Health belongs to the whole stage, so a rollback of any origin answers it.
  const earlier = lastRollback(
    snapshot,
    stage,
    evidence.cause === 'health'
      ? snapshot.current.filter(entry => entry.stage === stage.name)
      : entries,
    evidence.since,
  );
  if (earlier) {
    return earlier.phase === 'Succeeded'
      ? `${stage.name} has already been rolled back once.`
      : `The rollback of ${stage.name} ${endingVerb(earlier.phase)}.`;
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
  return blamesRelease(suspects)
    ? suspects[0].doubt
    : suspects.at(0)?.evidence ?? TOO_OLD;
}

/** A hold from before the release was not meant to prevent its rollback. */
function changedAt(
  { promotions }: PipelineSnapshot,
  entry: CurrentFreight,
  { promotionId }: FailureCase['evidence'],
): string {
  return (
    promotions.find(({ id }) => id === promotionId)?.finishedAt ?? entry.since
  );
}

/** Never goes below a version that runs, unless that version has failed. */
function lastGood(
  snapshot: PipelineSnapshot,
  stage: Stage,
  { from, evidence }: FailureCase,
  entry: CurrentFreight,
): FreightWithStatus | undefined {
  const index = snapshotIndex(snapshot);
  if (!from.includes(entry.freight)) {
    return index.freight(entry.freight);
  }
  // A version that drifted in has passed no gate.
  const wasReleased = ({ id, status }: FreightWithStatus) =>
    isVerifiedIn(status, entry.stage) ||
    index
      .promotions(entry.stage)
      .some(item => item.phase === 'Succeeded' && item.freight.includes(id));
  const isCandidate = (freight: FreightWithStatus) =>
    !from.includes(freight.id) &&
    !findEffect(objectionsTo(snapshot, stage, freight), 'autoRollback', 'skip');
  const stillRunning = snapshot.targets
    .filter(state => state.stage === entry.stage)
    .flatMap(state => index.freight(runningOn(state, entry.origin) ?? '') ?? [])
    .filter(
      freight =>
        evidence.cause === 'deployment' &&
        isCandidate(freight) &&
        wasReleased(freight) &&
        !hasFailedByItself(index.newestRun(entry.stage, freight.id)),
    );
  const [newest] = index
    .loaded(entry.origin)
    .filter(freight => stillRunning.includes(freight));
  return newest ?? verifiedBefore(snapshot, entry, isCandidate);
}
