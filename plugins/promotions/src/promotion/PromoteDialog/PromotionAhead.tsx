import { useState } from 'react';
import { Alert } from '@backstage/ui';
import {
  HeldLock,
  isOpen,
  isReleasingRolledBack,
  memberDecisions,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { useVersion } from '../../ui';
import { AbortButton } from '../Requests';
import { DryRunAnswer } from './promoteDialogState';
import { DraftDialogProps } from './props';

/** Offers to abort the running promotion, if a rollback from its version would queue behind it. */
export function PromotionAhead(
  props: Pick<DraftDialogProps, 'stage' | 'freightById'> & {
    answer: DryRunAnswer | undefined;
    /** IDs of the freight that the dialog rolls back from. */
    marked: readonly string[];
  },
) {
  const t = useTexts();
  const version = useVersion();
  // The board shows the abort only after its next poll.
  const [abortedId, setAbortedId] = useState<string>();
  const { stage, freightById, answer = {}, marked } = props;
  const running = stage.promotion;
  if (
    !isReleasingRolledBack(running, answer.effect?.marks ?? marked) ||
    running.id === abortedId ||
    !waitsOnlyFor(running.id, answer)
  ) {
    return null;
  }
  const names = running.freight.map(id => version(freightById.get(id), id));
  return (
    <Alert
      role="status"
      status="warning"
      icon
      title={t('dialog.behindPromotion', { freight: names.join(', ') })}
      customActions={
        stage.permissions.abort && (
          <AbortButton
            size="small"
            promotion={{ id: running.id, phase: 'Running' }}
            onDone={() => setAbortedId(running.id)}
          />
        )
      }
    />
  );
}

/** Whether the request would wait for nothing but the promotion and its locks. */
function waitsOnlyFor(promotionId: string, { decision, effect }: DryRunAnswer) {
  return (
    decision !== undefined &&
    effect?.state === 'waiting' &&
    !effect.supersedes &&
    memberDecisions(decision)
      .flatMap(({ requirements }) => requirements.filter(isOpen))
      .map(({ details }) => details?.holder as HeldLock | undefined)
      .every(lock => lock?.promotionId === promotionId)
  );
}
