import { Alert } from '@backstage/ui';
import {
  Decision,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { Promote } from './usePromote';
import { useTexts } from '../../texts/useTexts';
import { withOpenRequirements } from '../../model/freightSets';
import { isListed } from '../Decision/checklist';
import { Fold, Sentence } from '../../ui';
import { MemberRequirements, Verdict } from '../Decision';
import { WaitingRequirements } from './WaitingRequirements';
import shared from '../../ui/shared.module.css';
import styles from './PromoteDialog.module.css';

/** Shows what blocks a promotion, or a summary if nothing does. */
export function DecisionPart(props: {
  promote: Pick<Promote, 'offer' | 'effect' | 'overriders' | 'changed'>;
  decision: Decision;
  knownFreight: readonly Freight[];
}) {
  const t = useTexts();
  const { decision } = props;
  const { offer, effect, overriders, changed } = props.promote;
  const isBlocked =
    offer === 'refused' &&
    effect?.kind !== 'none' &&
    decision.verdict === 'Blocked';
  return (
    <section aria-label={t('dialog.decision')} className={shared.tightStack}>
      {(isBlocked || changed) && (
        <Alert
          role="alert"
          status="warning"
          icon
          title={t(
            isBlocked ? 'dialog.refusedTitle' : 'dialog.requirementsChanged',
          )}
        />
      )}
      {effect && !isBlocked && offer !== 'request' && (
        <Alert
          role="status"
          status={effect.kind === 'refuse' ? 'warning' : 'info'}
          icon
          title={<Sentence text={effect.message} />}
        />
      )}
      {offer === 'request' && (
        <WaitingRequirements decision={decision} overriders={overriders} />
      )}
      {isBlocked && (
        <MemberRequirements
          knownFreight={props.knownFreight}
          decision={withOpenRequirements(decision)}
        />
      )}
      {offer === 'go' && (
        <Fold
          title={t('dialog.decision')}
          note={
            <>
              <Verdict verdict={decision.verdict} />
              {decision.requirements.every(
                ({ status }) => status === 'Met',
              ) && (
                <span className={styles.hint}>
                  {t('dialog.requirementsMet', {
                    count: decision.requirements.filter(isListed).length,
                  })}
                </span>
              )}
            </>
          }
        >
          <MemberRequirements
            knownFreight={props.knownFreight}
            decision={decision}
          />
        </Fold>
      )}
    </section>
  );
}
