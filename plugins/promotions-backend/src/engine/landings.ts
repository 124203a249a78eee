import {
  firstObjection,
  landingOf,
  stoppingObjection,
} from '@promotions/backstage-plugin-promotions-common/engine';
import type { EngineSnapshot, PipelineAccess } from './changePipeline';

/** Adds how far the running promotions have landed, from their stored plans. */
export async function withLandings(
  { store, registry }: PipelineAccess,
  snapshot: EngineSnapshot,
): Promise<EngineSnapshot> {
  const landings: EngineSnapshot['landings'] = {};
  for (const { id, phase } of snapshot.promotions) {
    const stored = phase === 'Running' && (await store.getPromotion(id));
    if (stored) {
      const { steps } = stored.plan.stage.promotion;
      landings[id] = landingOf(stored.steps, steps, uses =>
        registry.steps.get(uses),
      );
    }
  }
  return { ...snapshot, landings };
}

/** Says what the pass will do to the running promotions that were just rejected. */
export async function rejectionNote(
  access: PipelineAccess,
  snapshot: EngineSnapshot,
  at: string,
): Promise<string> {
  const rejected = snapshot.promotions
    .filter(it => it.phase === 'Running' && !it.abortRequestedBy)
    .filter(it => firstObjection(snapshot, it)?.at === at);
  if (rejected.length === 0) {
    return '';
  }
  const landed = await withLandings(access, snapshot);
  return rejected.every(it => stoppingObjection(landed, it))
    ? ' Its running promotion is aborted.'
    : ' Its running promotion has already changed the stage, and continues. Abort it or roll back.';
}
