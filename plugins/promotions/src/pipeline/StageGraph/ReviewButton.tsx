import { Button } from '@backstage/ui';
import {
  Decision,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { useOpenRequest } from '../../navigation/useOpenRequest';
import { useTexts } from '../../texts/useTexts';
import { approvableMembers } from './cardApprovals';
import { requirementName } from '../../promotion/Decision/requirementName';
import { CardPartProps } from './props';
import styles from './RequirementChecklist.module.css';

/** Opens the request view for an approver. The card has no room for the changes. */
export function ReviewButton(
  props: CardPartProps & { decision: Decision; requirement: Requirement },
) {
  const t = useTexts();
  const openRequest = useOpenRequest();
  const { stage, decision, requirement, me } = props;
  const members =
    me && requirement.kind === 'approval'
      ? approvableMembers({ stage, decision, id: requirement.id, me })
      : [];
  if (members.length === 0) {
    return null;
  }
  const ids = members.map(({ freight }) => freight);
  return (
    <Button
      size="small"
      className={styles.approve}
      aria-label={t('approvals.reviewOf', {
        freight: ids.map(props.nameOf).join(', '),
        stage: stage.name,
        gate: requirementName(requirement),
      })}
      onPress={() => openRequest(stage.name, ids)}
    >
      {t('approvals.review')}
    </Button>
  );
}
