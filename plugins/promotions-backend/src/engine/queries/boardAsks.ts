import { Decision } from '@promotions/backstage-plugin-promotions-common';
import {
  decideStepApproval,
  stepApprovals,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Store } from '../../database/Store';
import { withRunningPlan } from '../approvals/reviewedPlans';
import { EngineSnapshot } from '../administration/rules';

/**
 * Returns the approvals that running steps request. The board has no step
 * settings, so `details` reports whether the requester may approve.
 */
export function readAsks(
  store: Store,
  snapshot: EngineSnapshot,
  now: Date,
): Promise<Decision[]> {
  return Promise.all(
    stepApprovals(snapshot).map(async request => {
      const { preventSelfApproval } = request.gate;
      const decision = await withRunningPlan(
        store,
        snapshot,
        snapshot.promotions.find(({ id }) => id === request.work.id),
        decideStepApproval(snapshot, request, now),
      );
      return {
        ...decision,
        requirements: decision.requirements.map(requirement => ({
          ...requirement,
          details: { ...requirement.details, preventSelfApproval },
        })),
      };
    }),
  );
}
