import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/engine';
import { useTexts } from '../../texts/useTexts';
import { StatusBadge } from '../../ui';
import { PendingPromotion } from './PendingPromotion';
import styles from './QueueLines.module.css';

export function QueueLines(props: {
  stage: BoardStage;
  nameOf(freight: string): string;
}) {
  const t = useTexts();
  const { queue } = props.stage;
  const text = queue.every(isRollbackPromotion) ? 'rollbackQueue' : 'queue';
  return queue.length > 0 ? (
    <div className={styles.waiting}>
      <StatusBadge tone="waiting" plain>
        {t(`graph.${text}`, { count: queue.length })}
      </StatusBadge>
      <ul className={styles.queue}>
        {queue.map(promotion => (
          <PendingPromotion
            key={promotion.id}
            {...props}
            promotion={promotion}
          />
        ))}
      </ul>
    </div>
  ) : null;
}
