import {
  BoardStage,
  compareFreight,
  Freight,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findEffect,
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
export function requestedRollback({ queue, rollback, obsolete }: BoardStage) {
  return queue
    .filter(isLiveRequest)
    .filter(it => isRollbackPromotion(it) && !obsolete?.includes(it.id))
    .find(it => rollback && isDecisionFor(rollback, it.freight));
}

export function rolledBackIn({ status }: FreightWithStatus): string[] {
  const marks = status.rolledBackFrom ?? {};
  return Object.keys(marks).filter(stage => !marks[stage].ineffective);
}

/** Returns the stages that still run the freight after an attempted rollback. */
export function rollbackAttemptedIn({ status }: FreightWithStatus): string[] {
  const marks = status.rolledBackFrom ?? {};
  return Object.keys(marks).filter(stage => marks[stage].ineffective);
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
