import { ConflictError } from '@backstage/errors';
import {
  Rollback,
  TrainName,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findMembership,
  isSameFreight,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ResolvedSubmission } from './submission';

/**
 * Returns the train that a new promotion belongs to. If a caller requests or retries the version
 * that a train has for the stage, the promotion joins that train and waits for its wave.
 *
 * @throws ConflictError for another version, unless it is confirmed or a rollback
 */
export function findTrainOfRequest(
  { before, stage, members, intent }: ResolvedSubmission,
  rollback: Rollback | undefined,
): TrainName | undefined {
  const membership = findMembership(before, stage.name);
  if (intent.memberOf && intent.memberOf !== membership?.trainId) {
    throw new ConflictError(`${stage.name} is no longer in the train.`);
  }
  if (rollback?.undo && intent.goal.kind === 'retry') {
    const { trainId = '', trainTitle = '' } = intent.goal.failed;
    return { id: trainId, title: trainTitle };
  }
  if (rollback || intent.goal.kind === 'rollBack' || !membership) {
    return intent.undo;
  }
  const { trainId: id, title, freight, isUndo } = membership;
  if (
    !isUndo &&
    isSameFreight(
      freight,
      members.map(it => it.id),
    )
  ) {
    return { id, title };
  }
  if (!intent.outsideTrain) {
    throw new ConflictError(
      `${stage.name} is in the train “${title}”, with another version. To promote this one anyway, confirm it in the promote dialog, add --force, or set outsideTrain to true.`,
    );
  }
  return undefined;
}
