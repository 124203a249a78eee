import { decideTogether, memberDecisions } from '../decision';
import { toldHere } from '../decision/toldHere';
import { memberName, namesOfChange, setNameIn } from '../freight/name';
import { Decision, isControlFlow, PipelineSnapshot, Promotion } from '../model';
import { planToRun } from '../releasePlan/pending';
import { planDefinition } from '../releasePlan/releasePlan';
import { isSuperseding, supersedingActor } from '../steps/superseding';
import { noChanges, PassChanges } from './changes';
import { ENGINE_ACTOR, PassContext } from './context';
import { gateOf, isOpen } from './gates';
import { comparePending } from './promotions';
import { holdAfterRollback } from './rollback';

/**
 * Starts at most one pending promotion a stage. The decision is taken again,
 * for who asked for the promotion: what has become ineligible, or waits for
 * people, stays pending, says why, and lets the next one through. One that only
 * waits for its request to be merged gives way to a later one. What starts
 * takes its locks; of those that want the same one, the first starts.
 *
 * @internal
 */
export function planStarts(context: PassContext): PassChanges {
  const changes = noChanges();
  const { snapshot, now } = context;
  const locked = new Set<string>();
  // Not those of the document: a stage may be gone while promotions wait.
  for (const stage of new Set(snapshot.promotions.map(p => p.stage))) {
    const here = snapshot.promotions.filter(p => p.stage === stage);
    const declared = snapshot.pipeline.stages.find(s => s.name === stage);
    const running = here.find(p => p.phase === 'Running');
    let taken = running !== undefined;
    let givenWay = false;
    for (const promotion of here
      .filter(p => p.phase === 'Pending')
      .sort(comparePending)) {
      const decision = decisionOf(context, stage, promotion);
      const plan =
        declared && decision && planToRun(declared, promotion, decision);
      const obsolete = whyObsolete(snapshot, promotion, plan);
      if (!taken && !obsolete && decision?.verdict === 'Eligible') {
        const locks = locksOf(snapshot, stage, decision);
        if (locks.some(lock => locked.has(lock))) {
          // What has just started holds it: the next round says so.
          continue;
        }
        locks.forEach(lock => locked.add(lock));
        taken = true;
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
          ...(locks.length > 0 && { locks }),
        });
        changes.timeline.push({
          at,
          kind: 'promotion.started',
          actor: ENGINE_ACTOR,
          stage,
          freight: promotion.freight[0],
          promotionId: promotion.id,
          message: `The promotion of ${setNameIn(
            snapshot,
            promotion.freight,
          )} to ${stage} started.`,
          data: { decision },
        });
        holdAfterRollback(context, promotion, changes);
        continue;
      }
      if (
        running &&
        !obsolete &&
        !givenWay &&
        decision?.verdict === 'Eligible' &&
        isSuperseding(snapshot, promotion, running)
      ) {
        givenWay = true;
        supersede(changes, context, running, promotion);
      }
      const message = obsolete ?? whyPending(snapshot, stage, decision);
      if (
        promotion.message !== message ||
        (decision && waitsUntil(decision) !== waitsUntil(promotion.decision))
      ) {
        // The sentence and what it is about belong together.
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

/** When time alone lets in what waits; null where that is not known. @public */
export function waitsUntil({ verdict, eligibleAt }: Decision): string | null {
  return verdict === 'Waiting' ? eligibleAt : null;
}

/** Explains why a promotion has to be requested again, if it has to. */
function whyObsolete(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  plan: ReturnType<typeof planToRun> | undefined,
): string | undefined {
  const { stage } = promotion;
  if (hasStageMoved(snapshot, promotion)) {
    return `${stage} belongs to another environment than when the promotion was requested. Abort it, and promote again.`;
  }
  return plan === 'none'
    ? `The plan of ${stage} has changed since the promotion was requested. Abort it, and promote again.`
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
    : `The pipeline no longer has a stage ${stage} to promote to. Abort the promotion, or declare the stage again.`;
}

/** Its worker ends it, and closes its request; then the newer one starts. */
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
    message: `The promotion of ${before} to ${running.stage}, whose pull request is open, is superseded by ${after}.`,
  });
}

/**
 * Whether the stage belongs to another environment by now. What it runs was
 * planned before, and must not escape the rules of where it goes.
 *
 * @public
 */
export function hasStageMoved(
  snapshot: PipelineSnapshot,
  { stage: name, environment }: Promotion,
): boolean {
  const stage = snapshot.pipeline.stages.find(each => each.name === name);
  return stage !== undefined && stage.environment !== environment;
}

/** Undefined where the stage is gone, or promotes nothing any more. */
function decisionOf(
  { snapshot, now }: PassContext,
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

/** Why a promotion with that decision has not started. @public */
export function waitingFor({ requirements }: Decision): string {
  const open = requirements.find(isOpen);
  return open
    ? toldHere(open)
    : 'Waits until the previous promotion to the stage has ended.';
}
