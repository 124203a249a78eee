import { useState } from 'react';
import { Button } from '@backstage/ui';
import ArrowDownwardIcon from '@material-ui/icons/ArrowDownward';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { useStatusLabel } from '../../hooks/useStatusLabel';
import { useTexts } from '../../hooks/useTexts';
import { stagesWithProblems } from '../../lib/attention';
import { stageStatus } from '../../lib/stageStatus';
import { StatusBadge } from '../common';
import styles from './Troubles.module.css';

const COLLAPSED_COUNT = 3;

/** Links to the stages that need attention, whose cards may be off screen. */
export function AttentionList(props: {
  stages: BoardStage[];
  onSelect(stage: string): void;
}) {
  const t = useTexts();
  const label = useStatusLabel();
  const [all, setAll] = useState(false);
  const troubled = stagesWithProblems(props.stages);
  if (troubled.length === 0) {
    return null;
  }
  return (
    <ul aria-label={t('graph.attention')} className={styles.troubles}>
      {(all ? troubled : troubled.slice(0, COLLAPSED_COUNT)).map(stage => {
        const state = stageStatus(stage);
        return (
          <li key={stage.name}>
            <Button
              variant="secondary"
              className={styles.trouble}
              iconEnd={<ArrowDownwardIcon aria-hidden fontSize="inherit" />}
              onPress={() => props.onSelect(stage.name)}
            >
              <StatusBadge tone={state.tone} plain>
                {t('graph.trouble', {
                  stage: stage.name,
                  status: label(state),
                })}
              </StatusBadge>
            </Button>
          </li>
        );
      })}
      {troubled.length > COLLAPSED_COUNT && (
        <li>
          <Button variant="tertiary" onPress={() => setAll(!all)}>
            {all
              ? t('graph.fewerTroubles')
              : t('graph.moreTroubles', {
                  number: String(troubled.length - COLLAPSED_COUNT),
                })}
          </Button>
        </li>
      )}
    </ul>
  );
}
