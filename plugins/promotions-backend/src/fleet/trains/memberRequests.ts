import { TrainMembership } from '@promotions/backstage-plugin-promotions-common/internal';
import { memberId, StoredMember, StoredTrain } from '../../database/types';
import {
  PromotionIntent,
  toIntent,
} from '../../engine/commands/promotions/intent';

type Train = Pick<
  StoredTrain,
  'id' | 'title' | 'reason' | 'undoOf' | 'members'
>;

/** Returns what a member's pipeline must store about the train. */
export function toMembership(
  train: Train,
  member: StoredMember,
  hasTurn = false,
): TrainMembership {
  const expects = train.members
    .filter(
      it =>
        member.requires.includes(memberId(it)) &&
        it.wave < member.wave &&
        !it.leftOut,
    )
    .map(({ pipelineId, stage, versions }) => ({
      pipelineId,
      stage,
      versions,
    }));
  return {
    stage: member.stage,
    trainId: train.id,
    title: train.title,
    freight: member.freight,
    hasTurn,
    ...(train.undoOf && { isUndo: true }),
    ...(expects.length > 0 && { expects }),
  };
}

/** Returns the ordinary request of a member: one that may wait, and that only goes forward unless it is an undo's. */
export function toMemberIntent(
  { id, title, reason, undoOf }: Omit<Train, 'members'>,
  {
    stage,
    freight: [freight, ...others],
    marks = false,
  }: Pick<StoredMember, 'stage' | 'freight' | 'marks'>,
): PromotionIntent {
  const request = {
    stage,
    freight,
    with: others.length > 0 ? others : undefined,
    reason,
    request: true,
  };
  return undoOf
    ? {
        ...toIntent({
          ...request,
          rollback: true,
          requestOverride: true,
        }),
        undo: { id, title, marks },
      }
    : toIntent({ ...request, rollback: false });
}
