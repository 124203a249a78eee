import { useState } from 'react';
import { Alert, Button, ButtonLink } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import {
  Approval,
  Decision,
  InboxItem,
} from '@promotions/backstage-plugin-promotions-common';
import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/engine';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { useInboxItem } from './useInboxItem';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import { missingApprovals } from '../../model/approvals';
import { ActionError } from '../../ui';

/** The user's latest approval, rejection or override, with the resulting decision. */
export interface Decided {
  item: InboxItem;
  gate: string;
  choice: Approval['decision'] | 'override' | 'decline';
  decision: Decision;
}

const TITLES = {
  approve: 'inbox.approved',
  reject: 'inbox.rejected',
  override: 'tab.passedOver',
  decline: 'inbox.declined',
} as const;

/** Confirms a decision, and offers to withdraw an approval or rejection. */
export function DecidedLine(props: {
  decided: Decided;
  onChanged(): void;
  onDismiss(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { busy, error, run } = useAction();
  const [withdrawn, setWithdrawn] = useState(false);
  const { item, gate, choice, decision } = props.decided;
  const names = { freight: useInboxItem(item).subject, stage: item.stage };
  const missing = missingApprovals(decision);
  // Another approver may have decided a moment earlier.
  const { status, message } =
    decision.requirements.find(({ id }) => id === gate) ?? {};
  const stillMissing =
    missing > 0 ? t('inbox.waitsFor', { count: missing }) : undefined;
  const consequence =
    status === 'Unmet' ? message : choice === 'approve' && stillMissing;
  const withdraw = async () => {
    const done = await run(() =>
      api.withdrawApproval(item.pipeline.id, {
        stage: item.stage,
        freight: item.freight.id,
        gate,
      }),
    );
    setWithdrawn(done);
    props.onChanged();
  };
  const href = useRunHref()(item.promotion?.id ?? '');
  const texts = isRollbackPromotion(item.promotion) ? 'tab.rollback' : 'tab';
  return (
    <>
      <Alert
        role="status"
        status="info"
        icon
        title={t(withdrawn ? 'inbox.takenBack' : TITLES[choice], names)}
        description={withdrawn ? undefined : consequence}
        customActions={
          <>
            {choice === 'override' && href && (
              <ButtonLink size="small" variant="secondary" href={href}>
                {t(`${texts}.followRun`)}
              </ButtonLink>
            )}
            {gate && !withdrawn && (
              <Button
                size="small"
                variant="secondary"
                isPending={busy}
                aria-label={t('inbox.takeBackOf', names)}
                onPress={withdraw}
              >
                {t('inbox.takeBack')}
              </Button>
            )}
            <Button size="small" variant="tertiary" onPress={props.onDismiss}>
              {t('tab.dismiss')}
            </Button>
          </>
        }
      />
      <ActionError error={error} title={t('approvals.failed')} />
    </>
  );
}
