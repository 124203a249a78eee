import { Alert } from '@backstage/ui';
import { Requirement } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { RequirementMessage } from '../Decision/RequirementMessage';
import styles from './PromoteDialog.module.css';

export function NonOverridableRequirements(props: {
  availability: Requirement[];
}) {
  const t = useTexts();
  return (
    <Alert
      role="alert"
      status="warning"
      icon
      title={t('dialog.availabilityTitle')}
      description={
        <>
          <p className={styles.hint}>{t('dialog.availability')}</p>
          <ul className={styles.waits}>
            {props.availability.map(requirement => (
              <li key={requirement.id}>
                <RequirementMessage requirement={requirement} />
              </li>
            ))}
          </ul>
        </>
      }
    />
  );
}
