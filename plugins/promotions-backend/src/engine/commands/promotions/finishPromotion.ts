import {
  ConditionWatch,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ENGINE_ACTOR,
  Landing,
  StoredDesiredState,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { authorizeTasks } from '../../../planner/pass/taskAuthorization';
import {
  moveFreight,
  withHealthChecks,
} from '../../../planner/pass/state/stays';
import { withLanding } from '../../../planner/pass/landings';
import { withPromotionUpdates } from '../../../planner/pass/state/work';
import { withRedeployment } from '../../../planner/pass/redeployment';
import { withWrittenStates } from '../../../planner/pass/state/desiredStates';
import { changePipeline } from '../../changePipeline';
import { readFacts, withPinnedInputs } from '../../work/facts';
import { ofPromotion } from '../../work/work';
import { checksAfter } from '../../healthChecks';
import { endedEntry, EndPhase } from './endedEntry';
import { PipelineAccess } from '../../PipelineAccess';
import { EngineSnapshot } from '../../administration/rules';

/** The results of a promotion's steps. */
export interface StepsReport
  extends Pick<Promotion, 'message' | 'cause'>, Pick<Landing, 'rollout'> {
  /** Conditions to watch after success, while the freight is in the stage. */
  healthChecks?: ConditionWatch[];
  /** Whether the steps changed the stage. Absent if they did not. */
  desiredState?: Promotion['desiredState'];
  /** The desired states that the steps have just pushed. */
  written?: StoredDesiredState[];
}

/**
 * Ends a promotion on behalf of its lease owner. If the steps succeeded, the
 * freight becomes current in the stage.
 *
 * @throws LeaseLostError if the worker has lost its lease
 */
export async function finishPromotion(
  access: PipelineAccess,
  promotion: Promotion,
  fence: number,
  phase: EndPhase,
  report: StepsReport = {},
): Promise<void> {
  const { id, pipelineId } = promotion;
  const { healthChecks = [], desiredState, written = [] } = report;
  const stored =
    phase === 'Succeeded' && promotion.environment !== undefined
      ? await access.store.getPromotion(id)
      : undefined;
  const facts =
    stored &&
    withPinnedInputs(await readFacts(access.store, ofPromotion(stored)));

  const finish = (snapshot: EngineSnapshot, now: Date) => {
    const at = now.toISOString();
    // The worker's copy is from before the steps ran, and a user may have
    // requested an abort since.
    const latest = snapshot.promotions.find(p => p.id === id);
    const { message, cause } = explainEnd(latest, phase, report);
    const landed = latest
      ? recordLanding(snapshot, latest, phase, report, at)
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
        cause,
        // Clear a message such as "Superseded", which the engine set when it
        // requested an abort that came too late.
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
 * If the engine stopped the promotion, for example because a rollback replaces
 * it, the steps only know that they were aborted. The engine's message stays.
 */
function explainEnd(
  latest: Promotion | undefined,
  phase: EndPhase,
  report: StepsReport,
): Pick<Promotion, 'message' | 'cause'> {
  return phase === 'Aborted' && latest?.abortRequestedBy === ENGINE_ACTOR
    ? { message: latest.message }
    : report;
}

/**
 * Records that the version has reached the stage's desired state. A push has
 * recorded that already. Steps that only start or watch a deployment have not, so
 * they land when they succeed, or when they fail after starting a rollout.
 */
function recordLanding(
  snapshot: EngineSnapshot,
  promotion: Promotion,
  phase: EndPhase,
  { rollout, desiredState }: StepsReport,
  at: string,
): EngineSnapshot {
  if (promotion.landing) {
    return withLanding(snapshot, promotion, { ...promotion.landing, rollout });
  }
  if (phase === 'Succeeded' || (rollout && desiredState)) {
    const landing = { state: 'landed' as const, at: promotion.startedAt ?? at };
    return withLanding(snapshot, promotion, { ...landing, rollout });
  }
  return snapshot;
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
