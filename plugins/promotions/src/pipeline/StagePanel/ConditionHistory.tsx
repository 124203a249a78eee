import { useState } from 'react';
import { Button } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import {
  BoardStage,
  Condition,
  ConditionTransition,
  apiLimits,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { stageConditionTone } from '../../model/tones';
import { Hint, LoadState, Problem, RelativeTime, ToneIcon } from '../../ui';
import {
  ConditionReason,
  ConditionSource,
  describeStatus,
} from './ConditionTexts';
import styles from './ConditionHistory.module.css';

const POLL_INTERVAL_MS = 10_000;
const PAGE_SIZE = 10;

/** Lists the status transitions of a condition, newest first. */
export function ConditionHistory(props: {
  pipelineId: string;
  stage: BoardStage;
  condition: Condition;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { pipelineId, stage, condition } = props;
  const { type, target } = condition;
  const [limit, setLimit] = useState(PAGE_SIZE);
  const transitions = usePolling({
    key: `${type} ${target}`,
    // Reload immediately when the board reports a transition.
    revision: `${limit} ${condition.lastTransitionAt}`,
    load: () =>
      api.listConditionTransitions(pipelineId, stage.name, type, {
        target,
        limit,
      }),
    interval: POLL_INTERVAL_MS,
  });
  const { data, error, refresh } = transitions;
  if (!data) {
    return <LoadState of={transitions} heights={[36, 36]} />;
  }
  if (data.items.length === 0) {
    return <Hint>{t('panel.noHistory')}</Hint>;
  }
  return (
    <>
      <ol
        className={styles.timeline}
        aria-label={t('panel.historyOf', { type })}
      >
        {data.items.map(transition => (
          <Transition
            key={transition.id}
            stage={stage}
            type={type}
            transition={transition}
          />
        ))}
      </ol>
      {error && <Problem error={error} onRetry={refresh} />}
      {data.nextCursor && limit < apiLimits.pageSize && (
        <Button
          size="small"
          variant="tertiary"
          onPress={() =>
            setLimit(previous =>
              Math.min(apiLimits.pageSize, previous + PAGE_SIZE * 3),
            )
          }
        >
          {t('panel.olderHistory')}
        </Button>
      )}
    </>
  );
}

function Transition(props: {
  stage: BoardStage;
  type: string;
  transition: ConditionTransition;
}) {
  const t = useTexts();
  const { at, from, to, reason, source } = props.transition;
  const status = describeStatus(t, to, reason);
  const tone = stageConditionTone(props.stage, {
    type: props.type,
    status: to,
    reason,
  });
  return (
    <li className={styles.transition}>
      <ToneIcon tone={tone} />
      <div className={styles.body}>
        <span className={styles.title}>
          {from === undefined
            ? t('panel.firstReport', { to: status })
            : t('panel.transition', {
                from: describeStatus(t, from),
                to: status,
              })}
        </span>
        <ConditionReason {...props.transition} />
        <span className={styles.note}>
          <RelativeTime at={at} />
          {' · '}
          <ConditionSource source={source} />
        </span>
      </div>
    </li>
  );
}
