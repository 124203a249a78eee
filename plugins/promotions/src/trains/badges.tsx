import {
  Train,
  TrainMember,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../texts/useTexts';
import { StatusBadge } from '../ui';

const TONES = {
  waiting: 'waiting',
  needsApproval: 'waiting',
  ready: 'neutral',
  running: 'info',
  rollingBack: 'info',
  stopped: 'danger',
  failed: 'danger',
  incomplete: 'danger',
  unconfirmed: 'warning',
  released: 'success',
  withdrawn: 'neutral',
  leftOut: 'neutral',
  rolledBack: 'neutral',
} as const;

/**
 * A train that undoes another one releases earlier versions, so it is labeled
 * as a rollback.
 */
const IN_UNDO = { running: 'rollingBack', released: 'rolledBack' } as const;

function inUndo<S extends string>(state: S, isUndo: boolean) {
  return isUndo && (state === 'running' || state === 'released')
    ? IN_UNDO[state as keyof typeof IN_UNDO]
    : state;
}

export function TrainBadges({ train }: { train: Train }) {
  const t = useTexts();
  const isUndo = train.undoOf !== undefined;
  const isIncomplete =
    isUndo &&
    train.state === 'released' &&
    train.members.some(it => it.state === 'failed');
  const state = isIncomplete ? 'incomplete' : inUndo(train.state, isUndo);
  return (
    <>
      <StatusBadge tone={TONES[isIncomplete ? state : train.state]}>
        {t(`train.state.${state}`)}
      </StatusBadge>
      {train.isPartlyReleased && !isUndo && (
        <StatusBadge tone={train.state === 'running' ? 'neutral' : 'warning'}>
          {t('train.state.partly')}
        </StatusBadge>
      )}
    </>
  );
}

export function toneOfMember({ state }: TrainMember) {
  return TONES[state];
}

export function MemberBadge({
  member,
  isUndo,
}: {
  member: TrainMember;
  isUndo: boolean;
}) {
  const t = useTexts();
  return (
    <StatusBadge tone={toneOfMember(member)}>
      {t(`train.memberState.${inUndo(member.state, isUndo)}`)}
    </StatusBadge>
  );
}
