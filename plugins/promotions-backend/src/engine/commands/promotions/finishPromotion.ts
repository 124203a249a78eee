import {
  ConditionWatch,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  appendTimeline,
  authorizeTasks,
  ENGINE_ACTOR,
  Landing,
  moveFreight,
  StoredDesiredState,
  withHealthChecks,
  withLanding,
  withPromotionUpdates,
  withRedeployment,
  withWrittenStates,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  changePipeline,
  EngineSnapshot,
  PipelineAccess,
} from '../../changePipeline';
import { readFacts, withPinnedInputs } from '../../work/facts';
import { ofPromotion } from '../../work/work';
import { checksAfter } from '../../healthChecks';
import { endedEntry, EndPhase } from './endedEntry';

/**
 * Ends a promotion on behalf of its lease owner. If the steps succeeded, the
 * freight becomes current in the stage.
 *
 * @param healthChecks - conditions to watch after success, while the freight is
 * in the stage
 * @param desiredState - whether the steps changed the stage; absent if not
 * @param written - the desired states that the steps have just pushed
 * @throws LeaseLostError if the worker has lost its lease
 */
export async function finishPromotion(
  access: PipelineAccess,
  promotion: Promotion,
  fence: number,
  phase: EndPhase,
  reason?: string,
  healthChecks: ConditionWatch[] = [],
  desiredState?: Promotion['desiredState'],
  written: StoredDesiredState[] = [],
  { cause, rollout }: Pick<Promotion, 'cause'> & Pick<Landing, 'rollout'> = {},
): Promise<void> {
  const { id, pipelineId } = promotion;
  const stored =
    phase === 'Succeeded' && promotion.environment !== undefined
      ? await access.store.getPromotion(id)
      : undefined;
  const facts =
    stored &&
    withPinnedInputs(await readFacts(access.store, ofPromotion(stored)));

  const finish = (snapshot: EngineSnapshot, now: Date) => {
    const at = now.toISOString();
    // Use the current record: an abort may have been requested while the steps
    // ran.
    const latest = snapshot.promotions.find(p => p.id === id);
    // Only the engine knows why it stopped the promotion.
    const isStopped =
      phase === 'Aborted' && latest?.abortRequestedBy === ENGINE_ACTOR;
    const message = isStopped ? latest.message : reason;
    // Steps that only watch a deployment report no change, but have released.
    // If they fail, only a step that may have written something has.
    const watched =
      phase === 'Succeeded' || (rollout && desiredState)
        ? { state: 'landed' as const, at: latest?.startedAt ?? at }
        : undefined;
    const landing = latest?.landing ?? watched;
    const landed =
      latest && landing
        ? withLanding(snapshot, latest, { ...landing, rollout })
        : snapshot;
    const pushed = withWrittenStates(landed, id, written);
    const repeated =
      phase === 'Succeeded'
        ? withRedeployment(
            pushed,
            latest ?? promotion,
            {
              change: desiredState,
              hasSynced: healthChecks.some(({ blocking }) => blocking),
            },
            now,
          )
        : undefined;
    const after = withPromotionUpdates(repeated?.next ?? pushed, [
      {
        id,
        phase,
        finishedAt: at,
        desiredState: phase === 'Succeeded' ? undefined : desiredState,
        unchanged: repeated?.unchanged || undefined,
        cause: isStopped ? undefined : cause,
        // It may have succeeded before it could be superseded.
        message: message ?? (latest?.message ? '' : undefined),
      },
    ]);
    const entry = endedEntry(snapshot, promotion, {
      phase,
      actor: latest?.abortRequestedBy ?? promotion.requestedBy,
      at,
      message,
    });
    const entered =
      phase === 'Succeeded' ? enter(after, promotion, at, healthChecks) : after;
    const members = snapshot.freight.filter(
      item =>
        promotion.freight.includes(item.id) &&
        !isInFirstRound(entered, promotion.stage, item.id),
    );
    const next = stored
      ? authorizeTasks(entered, stored.plan.stage, members, facts)
      : entered;
    return { next: appendTimeline(next, entry), result: undefined };
  };
  await changePipeline(access, pipelineId, finish, {
    holder: { ref: { kind: 'promotion', id }, fence },
  });
}

/**
 * Whether an earlier promotion of the current freight may still start tasks.
 * They read that promotion's inputs, so they must keep its authorization.
 */
function isInFirstRound(
  { current, runs }: EngineSnapshot,
  stage: string,
  freight: string,
): boolean {
  const promotionId = current.find(
    entry => entry.stage === stage && entry.freight === freight,
  )?.promotionId;
  return (
    promotionId !== undefined &&
    runs.some(
      run =>
        run.promotionId === promotionId &&
        run.freight === freight &&
        run.round === 1 &&
        run.state !== 'Succeeded',
    )
  );
}

/**
 * Freight that is already current does not enter the stage again, so it keeps
 * its entry time. Adopted freight does, which starts its verification.
 */
function enter(
  snapshot: EngineSnapshot,
  { id: promotionId, stage, freight: promoted }: Promotion,
  since: string,
  requestedChecks: ConditionWatch[],
): EngineSnapshot {
  let next = snapshot;
  for (const { id: freight, origin } of snapshot.freight) {
    if (promoted.includes(freight)) {
      const healthChecks = checksAfter(
        snapshot,
        { stage, origin },
        requestedChecks,
      );
      const entry = {
        stage,
        origin,
        freight,
        since,
        promotionId,
        healthChecks,
      };
      const current = snapshot.current.find(
        it => it.stage === stage && it.freight === freight,
      );
      next =
        current && !current.adoptedFrom
          ? withHealthChecks(next, entry, healthChecks)
          : moveFreight(next, { entered: [{ ...entry, again: !!current }] });
    }
  }
  return next;
}
