import { landingOf } from '@promotions/backstage-plugin-promotions-common/engine';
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
