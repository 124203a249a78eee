import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  appendTimeline,
  ENGINE_ACTOR,
  GIT_STEP,
  hasEnded,
  personName,
  promotionName,
  STEPS_THAT_WAIT_FOR_MERGE,
  withPromotionUpdates,
  writesOf,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { EngineSnapshot, PipelineAccess } from '../../changePipeline';

const ABORTED = ' Its running promotion is aborted.';
const CONTINUES =
  ' Its running promotion has already changed the stage, and continues. Abort it or roll back.';

/**
 * Aborts the running promotions that a new rejection applies to, unless they
 * have already changed their stage.
 *
 * @returns the snapshot, and a note to append to the rejection's message
 */
export async function abortRejected(
  { store }: PipelineAccess,
  snapshot: EngineSnapshot,
  { by, at }: { by: string; at: string },
  isRejected: (promotion: Promotion) => boolean,
): Promise<{ next: EngineSnapshot; note: string }> {
  const message = `Rejected by ${personName(by)}.`;
  const rejected = snapshot.promotions.filter(
    it => it.phase === 'Running' && !it.abortRequestedBy && isRejected(it),
  );
  let next = snapshot;
  let note = '';
  for (const promotion of rejected) {
    const { id, stage, freight } = promotion;
    if (await isTooLate(store, id)) {
      note = CONTINUES;
      continue;
    }
    note ||= ABORTED;
    const abort = { id, abortRequestedBy: ENGINE_ACTOR, message };
    next = appendTimeline(withPromotionUpdates(next, [abort]), {
      at,
      kind: 'promotion.abortRequested',
      actor: by,
      stage,
      freight: freight[0],
      promotionId: id,
      message: `Aborting the ${promotionName(snapshot, promotion)}. ${message}`,
    });
  }
  return { next, note };
}

/**
 * An open pull request is always closed. A tag or a copied image does not
 * change the stage while its push or merge is still to come.
 */
async function isTooLate(store: PipelineAccess['store'], id: string) {
  const stored = await store.getPromotion(id);
  const steps = (stored?.steps ?? []).map(step => ({
    ...step,
    config: stored?.plan.stage.promotion.steps[step.index].with,
  }));
  const waitsForMerge = steps.some(
    ({ uses, state }) =>
      state === 'Running' && STEPS_THAT_WAIT_FOR_MERGE.includes(uses),
  );
  const publishing = [GIT_STEP.push, ...STEPS_THAT_WAIT_FOR_MERGE];
  const willPublish = steps.some(
    step => !hasEnded(step) && publishing.includes(step.uses),
  );
  return (
    !waitsForMerge &&
    writesOf(steps).some(
      ({ result, branch }) => result === 'landed' && (branch || !willPublish),
    )
  );
}
