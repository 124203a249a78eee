import { Checkbox } from '@backstage/ui';
import {
  DEFAULT_ROLLBACK_TRIGGERS,
  ROLLBACK_TRIGGERS,
  RollbackTrigger,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { Group } from '../Form';
import { Field } from '../Form/field';
import styles from './RollbackTriggers.module.css';

/** Selects the kinds of failure that start an automatic rollback. */
export function RollbackTriggers(props: {
  field: Field<RollbackTrigger[] | undefined>;
  /** Whether the stored policy has the key. If not, selecting the default omits it. */
  isStored: boolean;
}) {
  const t = useTexts();
  const { field, isStored } = props;
  const selected: readonly RollbackTrigger[] =
    field.value ?? DEFAULT_ROLLBACK_TRIGGERS;
  const select = (trigger: RollbackTrigger, isSelected: boolean) => {
    const next = ROLLBACK_TRIGGERS.filter(it =>
      it === trigger ? isSelected : selected.includes(it),
    );
    const isDefault =
      !isStored && next.join() === DEFAULT_ROLLBACK_TRIGGERS.join();
    field.set(isDefault ? undefined : next);
  };
  return (
    <Group
      path={field.path}
      label={t('policyForm.rollbackOn')}
      problem={selected.length > 0 ? undefined : t('policyForm.rollbackOnNone')}
    >
      {ROLLBACK_TRIGGERS.map(trigger => (
        <Checkbox
          key={trigger}
          isSelected={selected.includes(trigger)}
          onChange={isSelected => select(trigger, isSelected)}
        >
          <span>
            {t(`policyForm.trigger.${trigger}`)}{' '}
            <span className={styles.help}>
              {t(`policyForm.triggerHelp.${trigger}`)}
            </span>
          </span>
        </Checkbox>
      ))}
    </Group>
  );
}
