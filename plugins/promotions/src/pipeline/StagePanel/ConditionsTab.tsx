import { useId, useState } from 'react';
import { Button, Link } from '@backstage/ui';
import {
  BoardStage,
  Condition,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { conditionResult, otherFreightOf } from '../../model/tones';
import {
  Hint,
  RelativeTime,
  Remaining,
  Section,
  Since,
  StatusBadge,
  useVersionIn,
} from '../../ui';
import { ConditionHistory } from './ConditionHistory';
import shared from '../../ui/shared.module.css';
import styles from './StagePanel.module.css';

/**
 * Lists the current conditions of a stage and their sources, grouped by target.
 */
export function ConditionsTab(props: {
  pipelineId: string;
  stage: BoardStage;
  freightById: ReadonlyMap<string, Freight>;
  /** Type of the condition to list first, with its history open. */
  expanded?: string;
}) {
  const t = useTexts();
  const { pipelineId, stage } = props;
  const nameOf = useVersionIn(stage, props.freightById);
  if (stage.conditions.length === 0) {
    return <Hint>{t('panel.noConditions')}</Hint>;
  }
  const isExpanded = ({ type }: Condition) => type === props.expanded;
  const conditions = [...stage.conditions].sort(
    (a, b) =>
      Number(isExpanded(b)) - Number(isExpanded(a)) ||
      // Stage-wide conditions come before those of targets.
      (a.target ?? '').localeCompare(b.target ?? ''),
  );
  const targets = [...new Set(conditions.map(({ target }) => target))];
  return (
    <>
      {targets.map(target => (
        <Section
          key={target ?? ''}
          level="h3"
          title={target ? t('panel.target', { target }) : t('panel.wholeStage')}
        >
          <ul className={shared.plainList}>
            {conditions
              .filter(condition => condition.target === target)
              .map(condition => (
                <ConditionRow
                  key={`${stage.name} ${condition.type}`}
                  pipelineId={pipelineId}
                  stage={stage}
                  condition={condition}
                  nameOf={nameOf}
                  startsOpen={isExpanded(condition)}
                />
              ))}
          </ul>
        </Section>
      ))}
    </>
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
  const { type, target, status, reason, message, url } = condition;
  const other = otherFreightOf(stage, condition);
  const [open, setOpen] = useState(props.startsOpen);
  return (
    <li className={styles.item}>
      <div className={styles.itemHead}>
        <span className={styles.itemTitle}>{type}</span>
        <StatusBadge tone={conditionResult(stage, condition).tone}>
          {status}
        </StatusBadge>
      </div>
      {other && (
        <p>{t('panel.aboutOther', { freight: props.nameOf(other) })}</p>
      )}
      {(reason || message) && (
        <p>{[reason, message].filter(Boolean).join(': ')}</p>
      )}
      <p className={styles.hint}>
        {t('panel.changed')} <RelativeTime at={condition.lastTransitionAt} />
        {' · '}
        {t('panel.observed')} <RelativeTime at={condition.observedAt} />
        {' · '}
        {t('panel.source')} {condition.source}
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
      <div>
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
