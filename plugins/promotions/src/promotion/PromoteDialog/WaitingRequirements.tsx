import { Alert } from '@backstage/ui';
import {
  Decision,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { isOpen } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { jointRequirements } from '../../model/freightSets';
import { RequirementMessage } from '../Decision/RequirementMessage';
import { DecisionTimes, WhoList } from '../Decision';
import { requirementTitle } from '../Decision/requirementName';
import shared from '../../ui/shared.module.css';
import styles from './PromoteDialog.module.css';

/** Lists what a promotion request would wait for and who would be notified. */
export function WaitingRequirements(props: {
  decision: Decision;
  /** Present if the request asks for an override. */
  overriders?: string[];
}) {
  const t = useTexts();
  const { overriders } = props;
  const waiting = jointRequirements(props.decision).filter(isOpen);
  const isUnattainable = waiting.some(it => it.approval?.unattainable);
  const notice = isUnattainable ? 'unattainableNotice' : 'requestNotice';
  return (
    <section aria-label={t('dialog.waitsFor')} className={shared.tightStack}>
      <Alert
        status={isUnattainable ? 'warning' : 'info'}
        icon
        title={t(`dialog.${overriders ? 'overrideNotice' : notice}`)}
        description={overriders?.length === 0 && t('dialog.noOverriders')}
      />
      {overriders && overriders.length > 0 && (
        <WhoList label={t('dialog.told')} who={overriders} />
      )}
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

function NotifiedApprovers(props: { requirement: Requirement }) {
  const t = useTexts();
  const { kind, who, status, approval } = props.requirement;
  const canApprove = status === 'Waiting' && !approval?.unattainable;
  return kind === 'approval' && canApprove && who && who.length > 0 ? (
    <WhoList label={t('dialog.told')} who={who} />
  ) : null;
}
