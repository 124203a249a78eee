import { VisuallyHidden } from '@backstage/ui';
import { Investigation } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { Fold, Section, Sentence } from '../../ui';
import { REQUIREMENT_ICONS } from '../StageGraph/RequirementItem';
import checklist from '../StageGraph/RequirementChecklist.module.css';
import styles from './Now.module.css';

/** Shows whether a rollback is justified, as a checklist. Collapsed if all of it is met. */
export function RollbackAnswers({ answers }: Pick<Investigation, 'answers'>) {
  const t = useTexts();
  const title = t('investigation.justified');
  const open = (['Unmet', 'Waiting'] as const).find(status =>
    answers.some(it => it.status === status),
  );
  const verdict = t(`investigation.verdict.${open ?? 'Met'}`);
  const list = (
    <ul className={checklist.list}>
      {answers.map(({ question, status, message }) => {
        const Icon = REQUIREMENT_ICONS[status];
        return (
          <li key={question} className={checklist.item} data-status={status}>
            <Icon aria-hidden fontSize="inherit" className={checklist.icon} />
            <span className={checklist.title}>
              <VisuallyHidden>{t(`requirement.${status}`)}: </VisuallyHidden>
              {t(`investigation.question.${question}`)}
            </span>{' '}
            <div className={checklist.reason}>
              <span className={styles.secondary}>
                <Sentence text={message} hasShortTimes />
              </span>
            </div>
          </li>
        );
      })}
    </ul>
  );
  return open ? (
    <Section title={title} note={verdict} level="h3">
      {list}
    </Section>
  ) : (
    <Fold
      title={title}
      note={<span className={styles.secondary}>{verdict}</span>}
    >
      {list}
    </Fold>
  );
}
