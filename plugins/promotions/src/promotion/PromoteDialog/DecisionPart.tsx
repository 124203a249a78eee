import { Alert } from '@backstage/ui';
import {
  Decision,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { withOpenRequirements } from '../../model/freightSets';
import { isListed } from '../Decision/checklist';
import { Fold, Sentence } from '../../ui';
import { MemberRequirements, Verdict } from '../Decision';
import { PromoteDialogState } from './promoteDialogState';
import { WaitingRequirements } from './WaitingRequirements';
import shared from '../../ui/shared.module.css';
import styles from './PromoteDialog.module.css';

interface DecisionPartProps {
  state: Exclude<PromoteDialogState, { kind: 'loading' }>;
  /** Whether the last submission was refused because the decision changed. */
  changed: boolean;
  knownFreight: readonly Freight[];
}

/** Shows what blocks a promotion, or a summary if nothing does. */
export function DecisionPart(props: DecisionPartProps) {
  const t = useTexts();
  const isBlocked = props.state.kind === 'blocked';
  return (
    <section aria-label={t('dialog.decision')} className={shared.tightStack}>
      {(isBlocked || props.changed) && (
        <Alert
          role="alert"
          status="warning"
          icon
          title={t(
            isBlocked ? 'dialog.refusedTitle' : 'dialog.requirementsChanged',
          )}
        />
      )}
      <StateDetails {...props} />
    </section>
  );
}

function StateDetails({ state, knownFreight }: DecisionPartProps) {
  const { decision } = state;
  switch (state.kind) {
    case 'ready':
      return (
        <>
          {state.message && <EffectAlert status="info" text={state.message} />}
          <MetRequirements decision={decision} knownFreight={knownFreight} />
        </>
      );
    case 'request':
      return (
        <WaitingRequirements
          decision={decision}
          overriders={state.overriders}
        />
      );
    case 'blocked':
      return (
        <MemberRequirements
          knownFreight={knownFreight}
          decision={withOpenRequirements(decision)}
        />
      );
    case 'refused':
      return <EffectAlert status="warning" text={state.message} />;
    default:
      return <EffectAlert status="info" text={state.message} />;
  }
}

function EffectAlert(props: { status: 'info' | 'warning'; text: string }) {
  return (
    <Alert
      role="status"
      status={props.status}
      icon
      title={<Sentence text={props.text} />}
    />
  );
}

function MetRequirements(props: {
  decision: Decision;
  knownFreight: readonly Freight[];
}) {
  const t = useTexts();
  const { verdict, requirements } = props.decision;
  return (
    <Fold
      title={t('dialog.decision')}
      note={
        <>
          <Verdict verdict={verdict} />
          {requirements.every(({ status }) => status === 'Met') && (
            <span className={styles.hint}>
              {t('dialog.requirementsMet', {
                count: requirements.filter(isListed).length,
              })}
            </span>
          )}
        </>
      }
    >
      <MemberRequirements {...props} />
    </Fold>
  );
}
