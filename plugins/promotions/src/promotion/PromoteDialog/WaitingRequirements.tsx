import {
  Decision,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { jointRequirements } from '../../model/freightSets';
import { RequirementMessage } from '../Decision/RequirementMessage';
import { DecisionTimes, WhoList } from '../Decision';
import { requirementTitle } from '../Decision/requirementName';
import shared from '../../ui/shared.module.css';
import styles from './PromoteDialog.module.css';

/** Lists what a promotion request would wait for and who would be notified. */
export function WaitingRequirements(props: { decision: Decision }) {
  const t = useTexts();
  const waiting = jointRequirements(props.decision).filter(
    ({ status }) => status === 'Waiting',
  );
  return (
    <section aria-label={t('dialog.waitsFor')} className={shared.tightStack}>
      <h3 className={styles.title}>{t('dialog.waitsFor')}</h3>
      <ul className={styles.waits}>
        {waiting.map(requirement => (
          <li key={requirement.id}>
            <strong>{requirementTitle(t, requirement)}</strong>
            <div>
              <RequirementMessage requirement={requirement} />
            </div>
            <NotifiedApprovers requirement={requirement} />
          </li>
        ))}
      </ul>
      <DecisionTimes decision={props.decision} />
    </section>
  );
}

/** Only approval gates send notifications. */
function NotifiedApprovers(props: { requirement: Requirement }) {
  const t = useTexts();
  const { kind, who } = props.requirement;
  return kind === 'approval' && who && who.length > 0 ? (
    <WhoList label={t('dialog.told')} who={who} />
  ) : null;
}
