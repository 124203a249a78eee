import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { useStatusLabel } from '../../hooks/useStatusLabel';
import { useTexts } from '../../hooks/useTexts';
import { rollbackOutcomes } from '../../lib/rollback';
import { stageStatus, unhealthyCondition } from '../../lib/stageStatus';
import { Hint, Sentence, StatusBadge, useVersionIn } from '../common';
import { ArrivalLines } from './ArrivalLines';
import { QueueLine } from './QueueLine';
import { RollbackBadge } from './RollbackBadge';
import { RunningPromotion } from './RunningPromotion';
import styles from './StageCard.module.css';

/** Shows the status of a stage with its reason, followed by the queue. */
export function StageStateLines(props: {
  stage: BoardStage;
  freightById: ReadonlyMap<string, Freight>;
}) {
  const t = useTexts();
  const { stage, freightById } = props;
  const nameOf = useVersionIn(stage, freightById);
  const { status, tone, message } = stageStatus(stage);
  const label = useStatusLabel();
  return (
    <>
      {stage.promotion && (
        <RunningPromotion promotion={stage.promotion} nameOf={nameOf} />
      )}
      {!stage.promotion && status !== 'empty' && (
        <div className={styles.state}>
          <StatusBadge tone={tone}>{label(stage, nameOf)}</StatusBadge>
          {message && (
            <Hint>
              <span className={styles.clamped} title={message}>
                <Sentence text={message} />
              </span>
            </Hint>
          )}
          <ArrivalLines stage={stage} freightById={freightById} />
          {status === 'promotionFailed' && unhealthyCondition(stage) && (
            <StatusBadge tone="danger" plain>
              {t('stageStatus.unhealthy')}
            </StatusBadge>
          )}
          {rollbackOutcomes(stage.conditions)
            .filter(({ kind }) => kind !== 'done')
            .map(outcome => (
              <RollbackBadge
                key={outcome.from}
                outcome={outcome}
                nameOf={nameOf}
              />
            ))}
        </div>
      )}
      <QueueLine stage={stage} nameOf={nameOf} />
    </>
  );
}
