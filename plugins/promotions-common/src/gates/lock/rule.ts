import { freightVersion } from '../../freight';
import { HeldLock, LockGate } from '../../model';
import { givesWay } from '../../steps/superseding';
import { entityName } from '../../support/sentences';
import { comingWith } from '../comingWith';
import { GateQuestion, GateRule } from '../GateRule';

/**
 * Met while no other promotion in any pipeline holds the lock. Ignores this
 * freight's own promotion to the stage, and promotions that yield to it.
 */
export const lockRule: GateRule<LockGate> = {
  class: 'locks',
  evaluate({ lock }, question) {
    const holder = holderBeside(lock, question);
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
        question,
      )}.`,
      since: holder.since,
      who: [holder.entityRef],
      details: { lock, holder: { ...holder } },
    };
  },
};

/** The holder of the lock, other than the promotion under evaluation. */
function holderBeside(
  lock: string,
  question: GateQuestion,
): HeldLock | undefined {
  const { index, stage, freight } = question;
  const members = [freight, ...comingWith(question)];
  const mine = [
    ...index.inFlight(stage.name, freight.id),
    ...index
      .promotions(stage.name)
      .filter(running => givesWay(index.snapshot, running, ...members)),
  ];
  return index
    .holders(lock)
    .find(({ promotionId }) => !mine.some(({ id }) => id === promotionId));
}

function holderName(holder: HeldLock, { index }: GateQuestion): string {
  const { snapshot } = index;
  if (holder.pipelineId !== snapshot.pipelineId) {
    return `a promotion of ${entityName(holder.entityRef)} to ${holder.stage}`;
  }
  const freight = index
    .promotions(holder.stage)
    .find(({ id }) => id === holder.promotionId)?.freight[0];
  const known = freight && index.freight(freight);
  return known
    ? `the promotion of ${freightVersion(known)} to ${holder.stage}`
    : `a promotion to ${holder.stage}`;
}
