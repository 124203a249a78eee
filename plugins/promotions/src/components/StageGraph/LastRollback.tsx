import { useTexts } from '../../hooks/useTexts';
import { rolledBackBy } from '../../lib/rollback';
import { Notice, StatusBadge } from '../common';
import { Message } from './Message';
import { CardPartProps } from './props';

/** Explains that the current version is the result of a rollback. */
export function LastRollback(
  props: Pick<CardPartProps, 'stage' | 'nameOf' | 'isCompact'>,
) {
  const t = useTexts();
  const { lastPromotion: last, current } = props.stage;
  const isCurrent =
    last?.phase === 'Succeeded' &&
    current.some(({ freight }) => last.freight.includes(freight));
  const from = isCurrent ? rolledBackBy(last) : [];
  if (!last || from.length === 0) {
    return null;
  }
  const key =
    last.trigger === 'policy'
      ? 'stageCard.rolledBackAutomatically'
      : 'rolledBack.done';
  return (
    <Notice tone="warning">
      <StatusBadge tone="warning" plain>
        {t(key, { freight: from.map(props.nameOf).join(', ') })}
      </StatusBadge>
      {last.reason && !props.isCompact && <Message text={last.reason} />}
    </Notice>
  );
}
