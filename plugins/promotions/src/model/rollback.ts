import {
  BoardStage,
  compareFreight,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  classifyPromotion,
  findEffect,
  findingsOf,
  hasReturned,
  isInGroup,
  isLiveRequest,
  isRollbackPromotion,
  objectionsInStatus,
  PromotionClass,
  promotedVersion,
  toGoal,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { isOlder } from './artifactChanges';
import { isDecisionFor } from './freightSets';
import { takesPromotions } from './stageRole';

export {
  isRollbackPromotion,
  rolledBackBy,
} from '@promotions/backstage-plugin-promotions-common/pages';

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
  const { suggestion, current, requests } = stage;
  if (
    !takesPromotions(stage) ||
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
      const running = promotedVersion(stage, freight, freightById);
      return running
        ? isOlder(running, freight)
        : requests.some(({ origin }) => origin === freight.origin);
    })
    .sort(compareFreight)[0];
}

/**
 * Applies the backend's rule for rollbacks to a stage of the board.
 *
 * @param rollback - that field of the request
 */
export function classifyOnBoard(
  stage: BoardStage,
  ids: string[],
  freightById: ReadonlyMap<string, FreightWithStatus>,
  rollback?: boolean,
): PromotionClass {
  const members = ids.flatMap(id => freightById.get(id) ?? []);
  const unfinished = findingsOf(stage)
    .filter(it => isInGroup(it, 'partway') && it.kind !== 'rollbackFailed')
    .flatMap(it => it.freight);
  const goal = toGoal({ rollback });
  return classifyPromotion(
    { ...stage, unfinished },
    members,
    goal,
    freightById,
  );
}
