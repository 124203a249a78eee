import { Button } from '@backstage/ui';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { rolledBackBy } from '../../model/rollback';
import { useOpenRequest } from '../../navigation/useOpenRequest';
import {
  RequestBadge,
  Requester,
  useRequestMessage,
} from '../../promotion/Requests';
import { useTexts } from '../../texts/useTexts';
import { Hint, Section, Sentence } from '../../ui';
import { queuedVerdict } from '../board/waiting';
import shared from '../../ui/shared.module.css';
import styles from './StagePanel.module.css';

/** Lists the requests of a stage. Each opens its request view. */
export function QueueLines(props: {
  stage: BoardStage;
  nameOf(freight: string): string;
}) {
  const t = useTexts();
  const openRequest = useOpenRequest();
  const messageOf = useRequestMessage();
  const { stage, nameOf } = props;
  return stage.queue.length > 0 ? (
    <Section title={t('panel.requests')} level="h3">
      <ul className={shared.plainList}>
        {stage.queue.map(promotion => {
          const freight = promotion.freight.map(nameOf).join(', ');
          const from = rolledBackBy(promotion).map(nameOf).join(', ');
          const message = messageOf(promotion, stage.suggestion);
          return (
            <li key={promotion.id} className={styles.item}>
              <div className={styles.itemHead}>
                <span className={styles.itemTitle}>
                  {freight}
                  {from && ` ${t('rolledBack.pending', { freight: from })}`}
                </span>
                <RequestBadge
                  promotion={promotion}
                  verdict={queuedVerdict(stage, promotion)}
                />
                <Button
                  size="small"
                  variant="tertiary"
                  aria-label={t('request.detailsOf', {
                    freight,
                    stage: stage.name,
                  })}
                  onPress={() => openRequest(stage.name, promotion.freight)}
                >
                  {t('request.details')}
                </Button>
              </div>
              {message && (
                <p>
                  <Sentence text={message} />
                </p>
              )}
              <Hint>
                <Requester promotion={promotion} />
              </Hint>
            </li>
          );
        })}
      </ul>
    </Section>
  ) : null;
}
