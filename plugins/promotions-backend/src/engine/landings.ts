import {
  findLanding,
  findRolloutProblem,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { withLanding } from '../planner/pass/landings';
import { PipelineAccess } from './PipelineAccess';
import { EngineSnapshot } from './administration/rules';

/** Updates how far the running promotions have landed, from their stored steps. */
export async function withLandings(
  { store, registry }: PipelineAccess,
  snapshot: EngineSnapshot,
): Promise<EngineSnapshot> {
  let next = snapshot;
  for (const promotion of snapshot.promotions) {
    const { id, phase, landing } = promotion;
    const active = snapshot.activeSteps.filter(({ work }) => work.id === id);
    const mayChange =
      phase === 'Running' &&
      active.length > 0 &&
      (landing?.state !== 'landed' ||
        landing.rollout?.message !== findRolloutProblem(active)?.message);
    const stored = mayChange && (await store.getPromotion(id));
    if (stored) {
      const { steps } = stored.plan.stage.promotion;
      const found = findLanding(stored.steps, steps, uses =>
        registry.steps.get(uses),
      );
      next = withLanding(next, promotion, found);
    }
  }
  return next;
}
