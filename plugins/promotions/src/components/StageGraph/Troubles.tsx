import { useState } from 'react';
import { Button } from '@backstage/ui';
import ArrowDownwardIcon from '@material-ui/icons/ArrowDownward';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { troubledStages } from '../../lib/attention';
import { stageStatus } from '../../lib/stageStatus';
import { StatusBadge } from '../common';
import styles from './Troubles.module.css';

const MOST = 3;

/** Links to the stages that need attention, whose cards may be off screen. */
export function Troubles(props: {
  stages: BoardStage[];
  onGo(stage: string): void;
}) {
  const t = useTexts();
  const [all, setAll] = useState(false);
  const troubled = troubledStages(props.stages);
  if (troubled.length === 0) {
    return null;
  }
  return (
    <ul aria-label={t('graph.attention')} className={styles.troubles}>
      {(all ? troubled : troubled.slice(0, MOST)).map(stage => {
        const { status, tone } = stageStatus(stage);
        return (
          <li key={stage.name}>
            <Button
              variant="secondary"
              className={styles.trouble}
              iconEnd={<ArrowDownwardIcon aria-hidden fontSize="inherit" />}
              onPress={() => props.onGo(stage.name)}
            >
              <StatusBadge tone={tone} plain>
                {t('graph.trouble', {
                  stage: stage.name,
                  status: t(`stageStatus.${status}`),
                })}
              </StatusBadge>
            </Button>
          </li>
        );
      })}
      {troubled.length > MOST && (
        <li>
          <Button variant="tertiary" onPress={() => setAll(!all)}>
            {all
              ? t('graph.fewerTroubles')
              : t('graph.moreTroubles', {
                  number: String(troubled.length - MOST),
                })}
          </Button>
        </li>
      )}
    </ul>
  );
}
