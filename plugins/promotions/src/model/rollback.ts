import {
  BoardStage,
  compareFreight,
  Freight,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findEffect,
  hasReturned,
  isLiveRequest,
  isRollbackPromotion,
  moveOf,
  objectionsInStatus,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { isOlder } from './artifactChanges';
import { isDecisionFor } from './freightSets';

export {
  isRollbackPromotion,
  moveOf,
  rolledBackBy,
} from '@promotions/backstage-plugin-promotions-common/engine';

/** Returns the pending request that Roll back would repeat. */
export function requestedRollback({ queue, rollback }: BoardStage) {
  return queue
    .filter(isLiveRequest)
    .filter(isRollbackPromotion)
    .find(it => rollback && isDecisionFor(rollback, it.freight));
}

/**
 * Returns how far a stage has been rolled back from the freight. `attempted`:
 * the rollback has changed nothing. `rollingBack`: the freight still runs there.
 */
export function rollbackStateIn({ status }: FreightWithStatus, stage: string) {
  const mark = status.rolledBackFrom![stage];
  if (mark.ineffective) {
    return 'attempted';
  }
  return mark.promotionId &&
    status.currentlyIn[stage] &&
    !hasReturned(status, stage)
    ? 'rollingBack'
    : 'rolledBack';
}

/** Returns the stages whose rollback from the freight has a state. Defaults to any but `attempted`. */
export function rolledBackIn(
  freight: FreightWithStatus,
  state?: ReturnType<typeof rollbackStateIn>,
): string[] {
  return Object.keys(freight.status.rolledBackFrom ?? {}).filter(stage =>
    state
      ? rollbackStateIn(freight, stage) === state
      : rollbackStateIn(freight, stage) !== 'attempted',
  );
}

/** Returns the newest version with an objection, if the stage has no other one to move on to. */
export function skippedVersion(
  stage: BoardStage,
  freightById: ReadonlyMap<string, FreightWithStatus>,
): FreightWithStatus | undefined {
  const { suggestion, current, requests, controlFlow } = stage;
  if (
    controlFlow ||
    (suggestion &&
      !current.some(({ freight }) => freight === suggestion.freight))
  ) {
    return undefined;
  }
  return [...freightById.values()]
    .filter(freight => {
      if (
        !findEffect(
          objectionsInStatus({ name: stage.name }, freight),
          'suggest',
          'no',
        )
      ) {
        return false;
      }
      const running = currentOf(stage, freight, freightById);
      return running
        ? isOlder(running, freight)
        : requests.some(({ origin }) => origin === freight.origin);
    })
    .sort(compareFreight)[0];
}

/**
 * Returns the `rollback` field of a request to promote the freight. It is
 * undefined for a step down and for a set that moves in both directions: the
 * backend then marks only the members that return.
 */
export function rollbackIntent(
  stage: BoardStage,
  ids: string[],
  freightById: ReadonlyMap<string, FreightWithStatus>,
): boolean | undefined {
  const moves = ids
    .filter(id => !stage.current.some(({ freight }) => freight === id))
    .filter(id => freightById.has(id))
    .map(id => moveOf(stage, id, freightById));
  if (moves.every(move => move === 'forward')) {
    return false;
  }
  return moves.every(move => move === 'return') || undefined;
}

/** Returns the stage's current freight of the same origin. */
export function currentOf(
  stage: BoardStage,
  { origin }: Freight,
  freightById: ReadonlyMap<string, FreightWithStatus>,
): FreightWithStatus | undefined {
  const entry = stage.current.find(current => current.origin === origin);
  return entry && freightById.get(entry.freight);
}
