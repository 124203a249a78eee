import { promotionPhrase } from '../../versions/rollbackPromotion';
import { displayVersion } from '../../versions';
import { HeldLock, LockGate } from '../../model';
import {
  findSuperseders,
  isCoveredBy,
  yieldsToRollback,
} from '../../execution/steps/superseding';
import { entityName } from '../../lib/sentences';
import { otherSetMembers } from './otherSetMembers';
import { GateContext, GateRule } from './GateRule';

/**
 * Met while no other promotion in any pipeline holds the lock. Ignores this
 * freight's own promotion to the stage, and promotions that yield to it.
 */
export const lockRule: GateRule<LockGate> = {
  class: 'locks',
  evaluate({ lock }, context) {
    const holder = otherHolder(lock, context);
    if (!holder) {
      return {
        status: 'Met',
        message: `Lock ${lock} is available.`,
        details: { lock },
      };
    }
    return {
      status: 'Waiting',
      message: `Waiting for lock ${lock}, held by ${holderName(
        holder,
        context,
      )}.`,
      since: holder.since,
      who: [holder.entityRef],
      details: { lock, holder: { ...holder } },
    };
  },
};

/** The holder of the lock, other than the promotion under evaluation. */
function otherHolder(lock: string, context: GateContext): HeldLock | undefined {
  const { index, stage, freight } = context;
  const { snapshot } = index;
  const members = [freight, ...otherSetMembers(context)];
  const ignored = [
    ...index.inFlight(stage.name, freight.id),
    ...index
      .promotions(stage.name)
      .filter(
        running =>
          yieldsToRollback(snapshot, running, ...members) ||
          (findSuperseders(snapshot, running).length > 0 &&
            isCoveredBy(snapshot, running, members)),
      ),
  ];
  return index
    .holders(lock)
    .find(({ promotionId }) => !ignored.some(({ id }) => id === promotionId));
}

function holderName(holder: HeldLock, { index }: GateContext): string {
  const { snapshot } = index;
  if (holder.pipelineId !== snapshot.pipelineId) {
    return `a promotion of ${entityName(holder.entityRef)} to ${holder.stage}`;
  }
  const promotion = index
    .promotions(holder.stage)
    .find(({ id }) => id === holder.promotionId);
  const found = promotion && index.freight(promotion.freight[0]);
  return found
    ? `the ${promotionPhrase(promotion, displayVersion(found), holder.stage)}`
    : `a promotion to ${holder.stage}`;
}
