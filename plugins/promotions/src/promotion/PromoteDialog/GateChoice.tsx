import { Checkbox, CheckboxGroup } from '@backstage/ui';
import { Requirement } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { requirementName, requirementTitle } from '../Decision/requirementName';
import { RequirementMessage } from '../Decision/RequirementMessage';
import shared from '../../ui/shared.module.css';
import styles from './PromoteDialog.module.css';

/** Selects the gates and freezes to override. */
export function GateChoice(props: {
  choices: Requirement[];
  chosen: string[];
  /** Whether the form was submitted with nothing selected. */
  missing: boolean;
  /** Unselected requirements that would still block the promotion. */
  unmet: Requirement[];
  onChange(ids: string[]): void;
}) {
  const t = useTexts();
  return (
    <div className={shared.tightStack}>
      <CheckboxGroup
        label={t('dialog.passOver')}
        value={props.chosen}
        onChange={props.onChange}
      >
        {props.choices.map(requirement => (
          <Checkbox key={requirement.id} value={requirement.id}>
            <span className={styles.choice}>
              <strong>{requirementTitle(t, requirement)}</strong>
              <span className={styles.choiceReason}>
                {requirement.status === 'NotEvaluated' ? (
                  t('dialog.notAsked')
                ) : (
                  <RequirementMessage requirement={requirement} />
                )}
              </span>
            </span>
          </Checkbox>
        ))}
      </CheckboxGroup>
      {props.unmet.length > 0 && (
        <p role="status" className={styles.hint}>
          {t('dialog.selectBlocking', {
            rules: props.unmet.map(requirementName).join(', '),
          })}
        </p>
      )}
      {props.missing && (
        <p role="alert" className={shared.fieldError}>
          {t('dialog.passOverNone')}
        </p>
      )}
    </div>
  );
}
