import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { lastRollback, RollbackOutcome } from '../../model/rollback';
import { ROLLBACK_TONES } from '../../model/tones';
import { RelativeTime, StatusBadge } from '../../ui';

/** The state of an automatic rollback. */
export function RollbackBadge(props: {
  stage: BoardStage;
  outcome: RollbackOutcome;
  nameOf(freight: string): string;
}) {
  const t = useTexts();
  const { kind, from, at } = props.outcome;
  const isRestored = lastRollback(props.stage)?.freight.some(id => id === from);
  const text = kind === 'refused' && isRestored ? 'failedAgain' : kind;
  return (
    <StatusBadge tone={ROLLBACK_TONES[kind]} plain>
      {t(`rolledBack.${text}`, { freight: from ? props.nameOf(from) : '' })}
      {kind === 'done' && (
        <>
          , <RelativeTime at={at} />
        </>
      )}
    </StatusBadge>
  );
}
