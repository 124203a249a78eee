import { Decision } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { checklistOf } from '../../promotion/Decision/checklist';
import { memberIds } from '../../model/freightSets';
import { CardPartProps } from './props';
import { RequirementItem } from './RequirementItem';
import cardStyles from './StageCard.module.css';
import styles from './RequirementChecklist.module.css';

/** Lists the requirements of a decision, one line each. */
export function RequirementChecklist(
  props: CardPartProps & {
    decision: Decision;
    awaitsUpstream?: boolean;
    isBrief?: boolean;
  },
) {
  const t = useTexts();
  const { stage, decision } = props;
  const { rows, hidden } = checklistOf(stage, decision, props);
  const freight = memberIds(decision).map(props.nameOf).join(', ');
  return rows.length > 0 ? (
    <ul
      className={styles.list}
      aria-label={t('checklist.of', { freight, stage: stage.name })}
    >
      {rows.map(requirement => (
        <RequirementItem
          key={`${freight} ${requirement.id}`}
          {...props}
          requirement={requirement}
        />
      ))}
      {hidden > 0 && (
        <li className={styles.more}>
          <button
            type="button"
            className={cardStyles.textButton}
            onClick={() => props.onOpen(stage.name, 'why')}
          >
            {t('checklist.more', { number: String(hidden) })}
          </button>
        </li>
      )}
    </ul>
  ) : null;
}
