import { useState } from 'react';
import { Button } from '@backstage/ui';
import ArrowDownwardIcon from '@material-ui/icons/ArrowDownward';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { useTexts } from '../../texts/useTexts';
import { CurrentUser } from '../../model/approvals';
import { urgentFindings } from '../board/attention';
import { awaitsApprovalBy } from './cardApprovals';
import { StatusBadge } from '../../ui';
import styles from './AttentionList.module.css';

const COLLAPSED_COUNT = 3;

/** Links to the stages that need attention, whose cards may be off screen. */
export function AttentionList(props: {
  stages: BoardStage[];
  me: CurrentUser | undefined;
  onSelect(stage: string): void;
}) {
  const t = useTexts();
  const label = useFindingLabel();
  const [all, setAll] = useState(false);
  const { stages, me } = props;
  const items = [
    ...urgentFindings(stages).map(({ stage, finding }) => ({
      stage,
      tone: finding.tone,
      status: label(finding),
    })),
    ...stages
      .filter(stage => me && awaitsApprovalBy(stage, me))
      .map(({ name }) => ({
        stage: name,
        tone: 'waiting' as const,
        status: t('stageCard.needsApproval'),
      })),
  ];
  if (items.length === 0) {
    return null;
  }
  return (
    <ul aria-label={t('graph.attention')} className={styles.list}>
      {(all ? items : items.slice(0, COLLAPSED_COUNT)).map(
        ({ stage, tone, status }) => (
          <li key={`${stage} ${status}`}>
            <Button
              variant="secondary"
              className={styles.item}
              iconEnd={<ArrowDownwardIcon aria-hidden fontSize="inherit" />}
              onPress={() => props.onSelect(stage)}
            >
              <StatusBadge tone={tone} plain>
                {t('graph.trouble', { stage, status })}
              </StatusBadge>
            </Button>
          </li>
        ),
      )}
      {items.length > COLLAPSED_COUNT && (
        <li>
          <Button variant="tertiary" onPress={() => setAll(!all)}>
            {all
              ? t('graph.fewerTroubles')
              : t('graph.moreTroubles', {
                  number: String(items.length - COLLAPSED_COUNT),
                })}
          </Button>
        </li>
      )}
    </ul>
  );
}
