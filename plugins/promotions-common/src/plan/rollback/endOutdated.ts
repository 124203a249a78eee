import { versionIn } from '../../freight';
import { ENGINE_ACTOR } from '../context';
import { lastOutcome, outcome } from './outcome';
import { Stay } from './Stay';

/**
 * A way back that has not begun leads nowhere once the stage runs something
 * else; the condition speaks of it no more once nobody holds the stage.
 */
export function endOutdated(stay: Stay) {
  const { context, stage, entry, changes } = stay;
  const { snapshot } = context;
  const at = context.now.toISOString();
  const originOf = (id: string) =>
    snapshot.freight.find(freight => freight.id === id)?.origin;
  for (const promotion of snapshot.promotions) {
    const place =
      promotion.phase === 'Pending'
        ? promotion.freight.map(originOf).indexOf(entry.origin)
        : -1;
    // Of a set, `rollbackOf` names the first member only.
    const isReplaced =
      place === 0
        ? promotion.rollbackOf !== entry.freight
        : place > 0 && entry.since > promotion.createdAt;
    if (
      isReplaced &&
      promotion.stage === stage.name &&
      promotion.rollbackOf !== undefined &&
      !changes.promotionsUpdated.some(({ id }) => id === promotion.id)
    ) {
      const message =
        place > 0
          ? `${stage.name} has another version of ${entry.origin} now, so the set is not rolled back.`
          : `${versionIn(
              snapshot,
              promotion.rollbackOf,
            )} is no longer current in ${
              stage.name
            }, so there is nothing to roll back.`;
      changes.promotionsUpdated.push({
        id: promotion.id,
        phase: 'Aborted',
        finishedAt: at,
        message,
      });
      changes.timeline.push({
        at,
        kind: 'promotion.aborted',
        actor: ENGINE_ACTOR,
        stage: stage.name,
        freight: promotion.freight[0],
        promotionId: promotion.id,
        message,
      });
    }
  }
  const told = lastOutcome(stay);
  const held = snapshot.holds.some(
    hold => hold.stage === stage.name && hold.origin === entry.origin,
  );
  if (
    told?.freight !== undefined &&
    told.freight !== entry.freight &&
    told.reason !== 'Over' &&
    !held
  ) {
    changes.conditions.push({
      ...outcome(stay, 'False', 'Over', ''),
      freight: told.freight,
    });
  }
}
