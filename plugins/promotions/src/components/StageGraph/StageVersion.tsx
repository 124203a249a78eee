import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { failedToArrive } from '../../lib/arrival';
import { FreightName, RelativeTime, Since, useVersionIn } from '../common';
import styles from './StageCard.module.css';

/** Shows the current freight of each origin and when it arrived. */
export function StageVersion(props: {
  stage: BoardStage;
  freightById: ReadonlyMap<string, Freight>;
}) {
  const t = useTexts();
  const { stage, freightById } = props;
  const nameOf = useVersionIn(stage, freightById);
  if (stage.current.length === 0) {
    return stage.controlFlow ? null : (
      <p className={styles.secondary}>{t('graph.empty')}</p>
    );
  }
  return (
    <div className={styles.lines}>
      {stage.current.map(current => (
        <div key={current.origin}>
          <FreightName
            freight={freightById.get(current.freight)}
            name={nameOf(current.freight)}
          />
          <div className={styles.secondary}>
            {stage.current.length > 1 && `${current.origin}, `}
            {failedToArrive(stage).includes(current.freight) ? (
              <>
                {t('arrival.promoted')} <RelativeTime at={current.since} />
              </>
            ) : (
              <>
                {t('graph.here')} <Since at={current.since} />
              </>
            )}
          </div>
        </div>
      ))}
    </div>
  );
}
