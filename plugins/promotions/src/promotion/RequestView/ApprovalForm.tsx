import { useState } from 'react';
import { Button, TextField } from '@backstage/ui';
import {
  Approval,
  ApproveRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { useAction } from '../../data/useAction';
import { useTexts } from '../../texts/useTexts';
import { ActionError, InFooter } from '../../ui';
import shared from '../../ui/shared.module.css';
import styles from './RequestView.module.css';

export interface ApprovalFormProps {
  /** Used in the accessible names of the buttons. */
  names: { freight: string; stage: string; gate: string };
  /** Gives the form a row of its own, because the request has other approvals. */
  isOneOfMany: boolean;
  approve: boolean;
  reject: boolean;
  /** The user's own decision, if there is one to withdraw. */
  mine?: Approval;
  /** Digest of the current plan. */
  plan?: string;
  onDecide(
    choice: Pick<ApproveRequest, 'decision' | 'comment' | 'plan'>,
  ): Promise<unknown>;
  onWithdraw(): Promise<unknown>;
  /** Called after each attempt. A failure can mean that the page is stale. */
  onSettled(): void;
}

/** Form to approve, reject with a comment, or withdraw a decision. */
export function ApprovalForm(props: ApprovalFormProps) {
  const t = useTexts();
  const { names, mine, onWithdraw } = props;
  const { busy, error, run } = useAction();
  const [comment, setComment] = useState('');
  const [missing, setMissing] = useState(false);
  const [pendingAction, setPendingAction] = useState<
    Approval['decision'] | 'withdraw'
  >();
  // The page refreshes automatically, so a newer plan can arrive unnoticed.
  const [viewedPlan, setViewedPlan] = useState(props.plan);

  const attempt = async (
    kind: Approval['decision'] | 'withdraw',
    action: () => Promise<unknown>,
  ) => {
    setPendingAction(kind);
    if (await run(action)) {
      setComment('');
    }
    setViewedPlan(undefined);
    props.onSettled();
  };
  const decide = (decision: Approval['decision']) => {
    const trimmedComment = comment.trim() || undefined;
    if (decision === 'reject' && !trimmedComment) {
      setMissing(true);
      return;
    }
    attempt(decision, () =>
      props.onDecide({
        decision,
        comment: trimmedComment,
        plan: viewedPlan ?? props.plan,
      }),
    );
  };
  if (!props.approve && !props.reject && !mine) {
    return null;
  }
  const withdraw = t(
    mine?.decision === 'reject'
      ? 'approvals.withdrawRejection'
      : 'approvals.withdraw',
  );
  const buttons = (
    <>
      {mine && (
        <Button
          size="small"
          variant="tertiary"
          aria-label={t('approvals.withdrawOf', {
            ...names,
            action: withdraw,
          })}
          isPending={busy && pendingAction === 'withdraw'}
          isDisabled={busy && pendingAction !== 'withdraw'}
          onPress={() => attempt('withdraw', onWithdraw)}
        >
          {withdraw}
        </Button>
      )}
      {props.reject && (
        <Button
          size="small"
          variant="secondary"
          aria-label={t('approvals.rejectOf', names)}
          isPending={busy && pendingAction === 'reject'}
          isDisabled={busy && pendingAction !== 'reject'}
          onPress={() => decide('reject')}
        >
          {t('approvals.rejectAction')}
        </Button>
      )}
      {props.approve && (
        <Button
          size="small"
          aria-label={t('approvals.approveOf', names)}
          isPending={busy && pendingAction === 'approve'}
          isDisabled={busy && pendingAction !== 'approve'}
          onPress={() => decide('approve')}
        >
          {t('approvals.approveAction')}
        </Button>
      )}
    </>
  );
  const fields = (
    <div className={styles.form} role="group" aria-label={t('approvals.yours')}>
      {props.isOneOfMany && (
        <strong>
          {names.freight} ({names.gate})
        </strong>
      )}
      {(props.approve || props.reject) && (
        <TextField
          className={styles.comment}
          aria-label={t('approvals.comment')}
          placeholder={t('approvals.comment')}
          size="small"
          value={comment}
          onChange={value => {
            setComment(value);
            setMissing(false);
          }}
          isInvalid={missing}
        />
      )}
      {props.isOneOfMany && buttons}
    </div>
  );
  return (
    <InFooter
      fields={
        <>
          {(props.isOneOfMany || props.approve || props.reject) && fields}
          {missing && (
            <p role="alert" className={shared.fieldError}>
              {t('approvals.commentNeeded')}
            </p>
          )}
          <ActionError error={error} title={t('approvals.failed')} />
        </>
      }
    >
      {!props.isOneOfMany && buttons}
    </InFooter>
  );
}
