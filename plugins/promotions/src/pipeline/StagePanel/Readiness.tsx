import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Button } from '@backstage/ui';
import {
  BoardStage,
  StageReadiness,
} from '@promotions/backstage-plugin-promotions-common';
import {
  awaitsFirstPromotion,
  READINESS_TITLES,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { errorKind } from '../../data/errorKind';
import { usePolling } from '../../data/usePolling';
import { NotLoaded } from '../../promotion/Changes';
import { useTexts } from '../../texts/useTexts';
import { Loading, Section, Sentence, ToneIcon } from '../../ui';
import checklist from '../StageGraph/RequirementChecklist.module.css';
import styles from './Now.module.css';

const TONES = { ok: 'success', open: 'warning', unchecked: 'neutral' } as const;

/** Lists what a stage needs for its first promotion, until one has succeeded. */
export function Readiness(props: { pipelineId: string; stage: BoardStage }) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { pipelineId, stage } = props;
  const [round, setRound] = useState(0);
  const enabled = awaitsFirstPromotion(stage);
  const { data, error } = usePolling({
    key: `${pipelineId} ${stage.name} ${round}`,
    enabled,
    load: () => api.getStageReadiness(pipelineId, stage.name),
  });
  const checkAgain = () => setRound(round + 1);
  // The route is only for users who can read all stages.
  const isHidden =
    error && ['notFound', 'notAllowed'].includes(errorKind(error));
  if (!enabled || isHidden) {
    return null;
  }
  const count = data?.items.filter(it => it.status === 'open').length;
  return (
    <Section
      title={t('readiness.title')}
      level="h3"
      note={
        count !== undefined &&
        (count > 0 ? t('readiness.open', { count }) : t('readiness.ready'))
      }
      actions={
        data && (
          <Button size="small" variant="tertiary" onPress={checkAgain}>
            {t('readiness.again')}
          </Button>
        )
      }
    >
      {data && <Items items={data.items} />}
      {error && (
        <NotLoaded
          error={error}
          title={t('readiness.failed')}
          onRetry={checkAgain}
        />
      )}
      {!data && !error && <Loading heights={[24, 24, 24]} />}
    </Section>
  );
}

function Items({ items }: Pick<StageReadiness, 'items'>) {
  const t = useTexts();
  return (
    <ul className={checklist.list}>
      {items.map(({ check, status, message }) => (
        <li
          key={check}
          className={checklist.item}
          data-status={status === 'open' ? 'Unmet' : undefined}
        >
          <span className={checklist.icon}>
            <ToneIcon tone={TONES[status]} />
          </span>
          <span className={checklist.line}>
            <span className={checklist.title}>
              {READINESS_TITLES[check] ?? check}
            </span>
            <span className={styles.secondary}>
              {t(`readiness.status.${status}`)}
            </span>
          </span>
          <div className={checklist.reason}>
            <span className={status === 'open' ? undefined : styles.secondary}>
              <Sentence text={message} />
            </span>
          </div>
        </li>
      ))}
    </ul>
  );
}
