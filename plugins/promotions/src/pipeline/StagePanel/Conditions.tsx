import { useId, useState } from 'react';
import { Button, Link } from '@backstage/ui';
import {
  BoardStage,
  Condition,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  quotesCondition,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { conditionResult, otherFreightOf } from '../../model/tones';
import { RelativeTime, Remaining, Since, StatusBadge } from '../../ui';
import { ConditionHistory } from './ConditionHistory';
import {
  ConditionReason,
  ConditionSource,
  describeStatus,
} from './ConditionTexts';
import shared from '../../ui/shared.module.css';
import styles from './StagePanel.module.css';

/** Lists the current conditions of a stage and of its targets. */
export function Conditions(props: {
  pipelineId: string;
  stage: BoardStage;
  nameOf(freight: string): string;
  /** Type of the condition to list first, with its history open. */
  expanded?: string;
}) {
  const isExpanded = ({ type }: Condition) => type === props.expanded;
  const conditions = [...props.stage.conditions].sort(
    (a, b) =>
      Number(isExpanded(b)) - Number(isExpanded(a)) ||
      // Stage-wide conditions come before those of targets.
      (a.target ?? '').localeCompare(b.target ?? ''),
  );
  return (
    <ul className={shared.plainList}>
      {conditions.map(condition => (
        <ConditionRow
          key={`${condition.type} ${condition.target}`}
          {...props}
          condition={condition}
          startsOpen={isExpanded(condition)}
        />
      ))}
    </ul>
  );
}

function ConditionRow(props: {
  pipelineId: string;
  stage: BoardStage;
  condition: Condition;
  nameOf(freight: string): string;
  startsOpen: boolean;
}) {
  const t = useTexts();
  const historyId = useId();
  const { stage, condition } = props;
  const { type, target, status, url } = condition;
  const other = otherFreightOf(stage, condition);
  const [open, setOpen] = useState(props.startsOpen);
  return (
    <li className={styles.item}>
      <div className={styles.itemHead}>
        <span className={styles.itemTitle}>
          {target ? t('panel.conditionIn', { type, target }) : type}
        </span>
        <StatusBadge tone={conditionResult(stage, condition).tone}>
          {describeStatus(t, status, condition.reason)}
        </StatusBadge>
        <Button
          size="small"
          variant="tertiary"
          aria-expanded={open}
          aria-controls={open ? historyId : undefined}
          aria-label={
            target
              ? t('panel.historyOfIn', { type, target })
              : t('panel.historyOf', { type })
          }
          onPress={() => setOpen(!open)}
        >
          {t('panel.history')}
        </Button>
      </div>
      {other && (
        <p>{t('panel.aboutOther', { freight: props.nameOf(other) })}</p>
      )}
      <ConditionReason
        reason={condition.reason}
        message={
          findingsOf(stage).some(it => quotesCondition(it, condition))
            ? undefined
            : condition.message
        }
      />
      <p className={styles.hint}>
        {t('panel.changed')} <RelativeTime at={condition.lastTransitionAt} />
        {' · '}
        {t('panel.observed')} <RelativeTime at={condition.observedAt} />
        {' · '}
        <ConditionSource source={condition.source} />
      </p>
      <Expiry condition={condition} />
      {url && (
        <Link
          href={url}
          target="_blank"
          variant="body-small"
          aria-label={t('panel.linkOf', { type })}
        >
          {t('panel.link')}
        </Link>
      )}
      {open && (
        <div id={historyId}>
          <ConditionHistory
            pipelineId={props.pipelineId}
            stage={stage}
            condition={condition}
          />
        </div>
      )}
    </li>
  );
}

/** Shows when a condition expires unless it is reported again. */
function Expiry(props: { condition: Condition }) {
  const t = useTexts();
  const { expiresAt } = props.condition;
  if (!expiresAt) {
    return null;
  }
  const over = Date.parse(expiresAt) <= Date.now();
  return (
    <p className={styles.hint}>
      {t(over ? 'panel.expired' : 'panel.expires')}{' '}
      {over ? <Since at={expiresAt} /> : <Remaining at={expiresAt} />}
    </p>
  );
}
