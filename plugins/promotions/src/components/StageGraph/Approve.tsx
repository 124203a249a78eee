import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Button, ButtonLink } from '@backstage/ui';
import {
  Decision,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isStepApprovalId,
  memberDecisions,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../hooks/useAction';
import { useActionAnalytics } from '../../hooks/useActionAnalytics';
import { useRunHref } from '../../hooks/useRunHref';
import { useTexts } from '../../hooks/useTexts';
import { ownDecision } from '../../lib/approvals';
import { approvableMembers } from '../../lib/cardApprovals';
import { requirementName } from '../../lib/requirementName';
import { CardPartProps } from './props';
import styles from './RequirementChecklist.module.css';

interface ApprovalProps extends CardPartProps {
  decision: Decision;
  requirement: Requirement;
}

/**
 * Approves a requirement for every version of a decision that waits for the
 * user. The error outlives the button, which a refresh may remove.
 */
export function useApproval(props: ApprovalProps) {
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const { busy, error, run } = useAction();
  const { board, stage, decision, requirement, me } = props;
  const pipelineId = board.pipeline.id;
  const members =
    me && requirement.kind === 'approval'
      ? approvableMembers({ stage, decision, id: requirement.id, me })
      : [];
  const approve = async () => {
    await run(async () => {
      for (const { freight, plan } of members) {
        await api.approve(pipelineId, {
          stage: stage.name,
          freight,
          gate: requirement.id,
          decision: 'approve',
          plan,
        });
      }
      track('approve', { pipelineId, stage: stage.name });
    });
    props.onChanged();
  };
  return { members, busy, error, approve };
}

export function ApproveButton(
  props: ApprovalProps & { approval: ReturnType<typeof useApproval> },
) {
  const t = useTexts();
  const { members, busy, approve } = props.approval;
  const { decision, requirement, me } = props;
  // The card does not show the plan, so a change would go unnoticed.
  const plans = memberDecisions(decision)
    .map(({ plan }) => plan)
    .join();
  const [viewedPlans] = useState(plans);
  const isStale = me && ownDecision(requirement.approval, me.ref)?.stale;
  // A running step keeps its plan.
  const needsReview =
    (plans !== viewedPlans || isStale) && !isStepApprovalId(requirement.id);
  const names = {
    freight: members.map(({ freight }) => props.nameOf(freight)).join(', '),
    stage: props.stage.name,
  };
  const { promotion } = props.stage;
  const runHref = useRunHref();
  // Only the promotion page shows how the running plan differs.
  const reviewHref =
    requirement.runningPlanChanges && promotion && runHref(promotion.id);
  if (reviewHref) {
    return (
      <ButtonLink
        size="small"
        variant="secondary"
        className={styles.approve}
        aria-label={t('stageCard.reviewOf', names)}
        href={reviewHref}
      >
        {t('stageCard.review')}
      </ButtonLink>
    );
  }
  return needsReview ? (
    <Button
      size="small"
      variant="secondary"
      className={styles.approve}
      aria-label={t('stageCard.reviewOf', names)}
      onPress={() => props.onOpen(names.stage, 'approvals')}
    >
      {t('stageCard.review')}
    </Button>
  ) : (
    <Button
      size="small"
      className={styles.approve}
      aria-label={t('approvals.approveOf', {
        ...names,
        gate: requirementName(requirement),
      })}
      isPending={busy}
      onPress={approve}
    >
      {t('approvals.approveAction')}
    </Button>
  );
}
