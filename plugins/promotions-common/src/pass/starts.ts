import { decideTogether, memberDecisions } from '../rules/decision';
import { localRequirementMessage } from '../rules/decision/redactedMessage';
import { memberName, namesOfChange } from '../versions/name';
import {
  Decision,
  ENGINE_ACTOR,
  isControlFlow,
  PipelineSnapshot,
  Promotion,
} from '../model';
import { PlanToRun, planToRun } from '../rules/releasePlan/pending';
import { planDefinition } from '../rules/releasePlan/releasePlan';
import { hasPlanChanged } from '../rules/releasePlan/requests';
import {
  isSuperseding,
  supersedingActor,
} from '../execution/steps/superseding';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';
import { gateOf, isOpen } from './gates';
import { promotionNoun, promotionPhrase } from '../rules/rollbackMarks';
import { promotionName } from './promotionName';
import { comparePending } from '../execution/steps/queueOrder';
import { holdAfterRollback } from './rollback';
import { rollbackAtStart } from './rollback/rollbackAtStart';

/**
 * Starts at most one pending promotion per stage. The decision is re-evaluated
 * for the requester. A promotion that is not eligible stays pending with a
 * message and does not block the next one. A running promotion that only waits
 * for a merge is superseded by a later one. A starting promotion takes its
 * locks, and the first to start wins.
 */
export function planStarts(context: PassContext): PassChanges {
  const changes = noChanges();
  const { snapshot, now } = context;
  const locked = new Set<string>();
  // Iterate over promotions, because a stage can be removed while they wait.
  for (const stage of new Set(snapshot.promotions.map(p => p.stage))) {
    const here = snapshot.promotions.filter(p => p.stage === stage);
    const declared = snapshot.pipeline.stages.find(s => s.name === stage);
    const running = here.find(p => p.phase === 'Running');
    let taken = running !== undefined;
    let superseded = false;
    for (const promotion of here
      .filter(p => p.phase === 'Pending')
      .sort(comparePending)) {
      const decision = pendingDecision(context, stage, promotion);
      const plan =
        declared &&
        decision &&
        planToRun(snapshot, declared, promotion, decision);
      const obsolete = whyObsolete(snapshot, promotion, plan);
      if (!taken && !obsolete && decision?.verdict === 'Eligible') {
        const locks = locksOf(snapshot, stage, decision);
        if (locks.some(lock => locked.has(lock))) {
          // A promotion that just started holds the lock. The next round
          // reports it.
          continue;
        }
        locks.forEach(lock => locked.add(lock));
        taken = true;
        const rollback = rollbackAtStart(snapshot, promotion);
        const at = now.toISOString();
        changes.promotionsUpdated.push({
          id: promotion.id,
          phase: 'Running',
          startedAt: at,
          message: '',
          decision,
          ...(declared &&
            plan === 'current' && {
              planDigest: planDefinition(declared).digest,
            }),
          ...(rollback && { rollback }),
          ...(locks.length > 0 && { locks }),
        });
        changes.timeline.push({
          at,
          kind: 'promotion.started',
          actor: ENGINE_ACTOR,
          stage,
          freight: promotion.freight[0],
          promotionId: promotion.id,
          message: `The ${promotionName(snapshot, promotion)} started.`,
          data: { decision },
        });
        holdAfterRollback(context, promotion, changes);
        continue;
      }
      if (
        running &&
        !obsolete &&
        !superseded &&
        decision?.verdict === 'Eligible' &&
        isSuperseding(snapshot, promotion, running)
      ) {
        superseded = true;
        supersede(changes, context, running, promotion);
      }
      const message = obsolete ?? whyPending(snapshot, stage, decision);
      if (
        plan === 'none' &&
        promotion.message !== message &&
        !hasStageMoved(snapshot, promotion)
      ) {
        changes.timeline.push({
          at: now.toISOString(),
          kind: 'promotion.planChanged',
          actor: ENGINE_ACTOR,
          stage,
          freight: promotion.freight[0],
          promotionId: promotion.id,
          message,
        });
      }
      if (
        promotion.message !== message ||
        (decision && waitsUntil(decision) !== waitsUntil(promotion.decision))
      ) {
        // Keep the message and its decision in sync.
        changes.promotionsUpdated.push({
          id: promotion.id,
          message,
          ...(decision && { decision }),
        });
      }
    }
  }
  return changes;
}

/**
 * Returns when a waiting decision becomes eligible, or null if that is unknown.
 */
export function waitsUntil({ verdict, eligibleAt }: Decision): string | null {
  return verdict === 'Waiting' ? eligibleAt : null;
}

/**
 * Returns whether a pending promotion cannot start until it is confirmed or
 * requested again.
 */
export function isObsolete(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  now: Date,
): boolean {
  const stage = snapshot.pipeline.stages.find(s => s.name === promotion.stage);
  // The decision is expensive, and only matters if the plan has changed.
  const decision =
    stage &&
    (promotion.planDigest !== planDefinition(stage).digest ||
      hasPlanChanged(snapshot, promotion))
      ? pendingDecision({ snapshot, now }, stage.name, promotion)
      : undefined;
  const plan =
    stage && decision && planToRun(snapshot, stage, promotion, decision);
  return whyObsolete(snapshot, promotion, plan) !== undefined;
}

/** Explains why a promotion has to be confirmed or requested again, if it has to. */
function whyObsolete(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  plan: PlanToRun | undefined,
): string | undefined {
  const { stage } = promotion;
  const since = `since the ${promotionNoun(promotion)} was requested`;
  if (hasStageMoved(snapshot, promotion)) {
    return `${stage} has moved to another environment ${since}. Abort it, and request it again.`;
  }
  return plan === 'none'
    ? `The plan of ${stage} has changed ${since}. Review the changes and confirm them, or abort it.`
    : undefined;
}

function whyPending(
  snapshot: PipelineSnapshot,
  stage: string,
  decision: Decision | undefined,
): string {
  const member =
    decision?.with && snapshot.freight.find(f => f.id === decision.freight);
  if (member && decision.verdict !== 'Eligible') {
    return `${memberName(member)}: ${waitingFor(decision)}`;
  }
  return decision
    ? waitingFor(decision)
    : `Stage ${stage} no longer accepts promotions. Abort the promotion, or restore the stage.`;
}

/**
 * Requests an abort. The worker closes the pull request, and then the newer
 * promotion starts.
 */
function supersede(
  changes: PassChanges,
  { snapshot, now }: PassContext,
  running: Promotion,
  newer: Promotion,
): void {
  const [before, after] = namesOfChange(
    snapshot,
    running.freight,
    newer.freight,
  );
  const name = promotionPhrase(running, before, running.stage);
  const message = `Superseded by ${after}.`;
  changes.promotionsUpdated.push({
    id: running.id,
    abortRequestedBy: supersedingActor(newer),
    message,
  });
  changes.timeline.push({
    at: now.toISOString(),
    kind: 'promotion.abortRequested',
    actor: ENGINE_ACTOR,
    stage: running.stage,
    freight: running.freight[0],
    promotionId: running.id,
    message: `The ${name} was superseded by ${after} while its pull request was open.`,
  });
}

/**
 * Returns whether the stage has moved to another environment since the
 * promotion was requested. Its plan must not bypass the new environment's
 * rules.
 */
export function hasStageMoved(
  snapshot: PipelineSnapshot,
  { stage: name, environment }: Promotion,
): boolean {
  const stage = snapshot.pipeline.stages.find(each => each.name === name);
  return stage !== undefined && stage.environment !== environment;
}

/** Undefined if the stage was removed or is now a control-flow stage. */
export function pendingDecision(
  { snapshot, now }: Pick<PassContext, 'snapshot' | 'now'>,
  stageName: string,
  promotion: Promotion,
): Decision | undefined {
  const stage = snapshot.pipeline.stages.find(s => s.name === stageName);
  const { freight, requestedBy } = promotion;
  const members = freight.flatMap(
    id => snapshot.freight.find(f => f.id === id) ?? [],
  );
  return stage && !isControlFlow(stage) && members.length === freight.length
    ? decideTogether({ snapshot, stage, members, now, requestedBy })
    : undefined;
}

/** A lock whose gate was overridden is not taken. */
function locksOf(
  snapshot: PipelineSnapshot,
  stageName: string,
  decision: Decision,
): string[] {
  const met = memberDecisions(decision)
    .flatMap(({ requirements }) => requirements)
    .filter(({ status }) => status === 'Met');
  const locks = snapshot.pipeline.stages
    .filter(({ name }) => name === stageName)
    .flatMap(stage => met.map(({ id }) => gateOf(snapshot, stage, 'lock', id)));
  return [...new Set(locks.flatMap(gate => gate?.lock ?? []))];
}

/** Explains why a promotion with this decision has not started. */
export function waitingFor({ requirements }: Decision): string {
  const open = requirements.find(isOpen);
  return open
    ? localRequirementMessage(open)
    : 'Waiting for the previous promotion to finish.';
}
