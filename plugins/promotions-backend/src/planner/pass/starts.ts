import {
  memberDecisions,
  isAlternative,
  namesOfChange,
  ENGINE_ACTOR,
  isLiveRequest,
  PipelineSnapshot,
  planDefinition,
  isSuperseding,
  supersedingActor,
  promotionPhrase,
  promotionName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Decision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';
import { gateOf } from './gates';
import { comparePending } from '../steps/queueOrder';
import { assessRequest } from './requests';
import { holdAfterRollback } from './rollback/rollback';
import { rollbackAtStart } from './rollback/rollbackAtStart';

/**
 * Starts at most one pending promotion per stage. The decision is re-evaluated
 * for the requester. A promotion that is not eligible stays pending with a
 * message and does not block the next one. A running promotion that only waits
 * for a merge or a deployment is superseded by a later one. A starting promotion takes its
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
      const { request, message, decision, plan } = assessRequest(
        snapshot,
        promotion,
        now,
      );
      const isReady =
        isLiveRequest({ request }) &&
        !request.awaitsUpstream &&
        !request.awaitsTurn &&
        decision?.verdict === 'Eligible';
      if (!taken && isReady) {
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
        isReady &&
        !superseded &&
        isSuperseding(snapshot, promotion, running)
      ) {
        superseded = true;
        supersede(changes, context, running, promotion);
      }
      if (request.outdatedBy === 'plan' && promotion.message !== message) {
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
        // Keep the message, the state and their decision in sync.
        changes.promotionsUpdated.push({
          id: promotion.id,
          request,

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
  const isHotfix = snapshot.freight.some(
    it => newer.freight.includes(it.id) && isAlternative(snapshot.pipeline, it),
  );
  // A later release contains the version that it supersedes. A hotfix is built from
  // another branch and does not, so the message says how to get that version back.
  const wayOn = isHotfix
    ? ` Promote ${before} again if it has the same fix, or else a later version that does.`
    : '';
  const message = `Superseded by ${after}.${wayOn}`;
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
    message: `The ${name} was superseded by ${after} while ${
      running.landing?.state === 'landed'
        ? 'it waited for the deployment'
        : 'its pull request was open'
    }.`,
  });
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
