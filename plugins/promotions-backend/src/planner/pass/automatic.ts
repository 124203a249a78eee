import {
  selectCandidates,
  decideTogether,
  setName,
  takesPromotions,
  policyActor,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';
import { newPromotion } from './promotions';

/** Creates the promotions that policies select. */
export function planAutomatic(context: PassContext): PassChanges {
  const changes = noChanges();
  const { snapshot, now } = context;
  for (const stage of snapshot.pipeline.stages.filter(takesPromotions)) {
    const candidates = selectCandidates({ snapshot, stage, now });
    const sets = stage.promotion.together
      ? [candidates]
      : candidates.map(item => [item]);
    for (const set of sets) {
      const [candidate] = set;
      const members = set.flatMap(
        ({ promote }) => snapshot.freight.find(f => f.id === promote) ?? [],
      );
      const [freight, ...others] = members;
      if (!freight) {
        continue;
      }
      const requestedBy = policyActor(candidate.policy);
      const created = newPromotion({
        id: context.newId(),
        pipelineId: snapshot.pipelineId,
        stage,
        freight,
        with: others,
        current: snapshot.current,
        decision: decideTogether({
          snapshot,
          stage,
          members,
          now,
          requestedBy,
        }),
        trigger: 'policy',
        requestedBy,
        now,
      });
      changes.promotionsCreated.push(created);
      changes.timeline.push({
        at: now.toISOString(),
        kind: 'promotion.created',
        actor: requestedBy,
        stage: stage.name,
        freight: freight.id,
        promotionId: created.promotion.id,
        message: `Policy ${candidate.policy} requested a promotion of ${setName(
          members,
        )} to ${stage.name}.`,
        data: {
          policy: candidate.policy,
          decision: created.promotion.decision,
        },
      });
    }
  }
  return changes;
}
