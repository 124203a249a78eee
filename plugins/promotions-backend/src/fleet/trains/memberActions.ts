import { TrainMember } from '@promotions/backstage-plugin-promotions-common';
import { hasPromotionEnded } from '../../planner/pass/state/work';
import { MemberRecord, TrainRecord } from './readTrain';

export type MemberAction = Exclude<TrainMember['actions'][number], 'approve'>;

/** Lists the actions that a member's state allows, regardless of the caller's permissions. */
export function listPossibleActions(
  { train, members, assessment }: TrainRecord,
  member: MemberRecord,
): MemberAction[] {
  const index = members.indexOf(member);
  const { state } = assessment.members[index];
  const { promotion, doubt, leftOut } = member;
  if (train.closed || leftOut || state === 'released') {
    return [];
  }
  const isUndo = train.undoOf !== undefined;
  const hasLaterWave = members.some(
    it => it.wave > train.openWave && !it.leftOut,
  );
  // Retrying a pending request helps only if its plan is outdated. A rejected one
  // would stay rejected, because only the approver can withdraw the rejection.
  const isRetryable =
    promotion?.phase !== 'Pending' || promotion.request?.outdatedBy === 'plan';
  const possible = {
    retry:
      !isUndo && isRetryable && (state === 'failed' || state === 'rolledBack'),
    replace: !isUndo,
    goOn: isUndo
      ? hasLaterWave &&
        promotion !== undefined &&
        assessment.waitsFor.includes(index)
      : state === 'unconfirmed' && doubt?.kind !== 'unhealthy',
    leaveOut: state !== 'running',
  };
  return (Object.keys(possible) as MemberAction[]).filter(it => possible[it]);
}

/** Whether an action lets other members start, and so needs the permission to promote them. */
export function releasesOthers(action: MemberAction): boolean {
  return action === 'goOn' || action === 'leaveOut';
}

/** Lists the members that may still start. */
export function listUnstarted({ train, members }: TrainRecord): MemberRecord[] {
  return members.filter(
    it => !train.closed && !it.leftOut && !it.promotion?.startedAt,
  );
}

/** Lists the members that a rollback of the train withdraws or aborts. */
export function listUnfinished(record: TrainRecord): MemberRecord[] {
  const unstarted = listUnstarted(record);
  return record.members.filter(
    it => unstarted.includes(it) || !it.attempts.every(hasPromotionEnded),
  );
}
