import { useTexts } from '../../texts/useTexts';
import { lastRollback, rolledBackBy } from '../../model/rollback';
import { Notice, StatusBadge } from '../../ui';
import { Message } from './Message';
import { CardPartProps } from './props';

/** Explains that the current version is the result of a rollback. */
export function LastRollback(
  props: Pick<CardPartProps, 'stage' | 'nameOf' | 'isCompact'>,
) {
  const t = useTexts();
  const last = lastRollback(props.stage);
  if (!last) {
    return null;
  }
  const from = rolledBackBy(last);
  const key =
    last.trigger === 'policy'
      ? 'stageCard.rolledBackAutomatically'
      : 'rolledBack.done';
  return (
    <Notice tone="warning">
      <StatusBadge tone="warning" plain>
        {t(key, { freight: from.map(props.nameOf).join(', ') })}
      </StatusBadge>
      {last.reason && !props.isCompact && (
        <Message text={`${t('stageCard.rollbackReason')} ${last.reason}`} />
      )}
    </Notice>
  );
}
