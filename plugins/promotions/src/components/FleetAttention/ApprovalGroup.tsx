import { useState } from 'react';
import { alertApiRef, useApi } from '@backstage/core-plugin-api';
import { useRouteRef } from '@backstage/frontend-plugin-api';
import { Button } from '@backstage/ui';
import { InboxItem } from '@promotions/backstage-plugin-promotions-common';
import { useAction } from '../../hooks/useAction';
import { useCurrentUser } from '../../hooks/useCurrentUser';
import { Inbox } from '../../hooks/useInbox';
import { useInboxItem } from '../../hooks/useInboxItem';
import { Polled } from '../../hooks/usePolling';
import { useTexts } from '../../hooks/useTexts';
import { errorMessage } from '../../lib/errorKind';
import { inboxKey, needsReview } from '../../lib/inbox';
import { approvalsRouteRef } from '../../routes';
import { ToneIcon } from '../common';
import { Group } from './Group';
import { Item } from './Item';

/** Lists the approvals that are waiting for the signed-in user. */
export function ApprovalGroup(props: { inbox: Polled<Inbox>; empty?: string }) {
  const t = useTexts();
  const href = useRouteRef(approvalsRouteRef)?.();
  const me = useCurrentUser().data?.ref;
  const { data, refresh } = props.inbox;
  return data ? (
    <Group
      title={t('inbox.title')}
      tone="waiting"
      icon={<ToneIcon tone="waiting" />}
      more={data.more}
      href={href}
      empty={props.empty}
      items={data.items.map(item => (
        <ApprovalItem
          key={inboxKey(item)}
          item={item}
          inboxHref={href}
          canApprove={me !== undefined && !needsReview(item, me)}
          onChanged={refresh}
        />
      ))}
    />
  ) : null;
}

function ApprovalItem(props: {
  item: InboxItem;
  inboxHref: string | undefined;
  canApprove: boolean;
  onChanged(): void;
}) {
  const t = useTexts();
  const alerts = useApi(alertApiRef);
  const { busy, run } = useAction();
  const { item, inboxHref } = props;
  const { pipeline, stage, freight, gates, decision } = item;
  const { component, version, subject, decide } = useInboxItem(item);
  // A plan that changes while the list is open must be reviewed on its page.
  const [plan] = useState(decision.plan);
  const names = { freight: subject, stage };
  const approve = async () => {
    try {
      await decide({ gate: gates[0], decision: 'approve', plan });
      const message = t('inbox.approved', names);
      alerts.post({ message, severity: 'info', display: 'transient' });
    } catch (error) {
      const message = `${t('approvals.failed')}: ${errorMessage(error)}`;
      alerts.post({ message, severity: 'error' });
    }
    props.onChanged();
  };
  const search = new URLSearchParams({
    pipeline: pipeline.id,
    stage,
    freight: freight.id,
  });
  return (
    <Item
      component={component}
      stage={stage}
      detail={version}
      href={inboxHref && `${inboxHref}?${search}`}
      action={
        props.canApprove &&
        plan === decision.plan && (
          <Button
            size="small"
            aria-label={t('approvals.approveOf', { ...names, gate: gates[0] })}
            isPending={busy}
            onPress={() => run(approve)}
          >
            {t('approvals.approveAction')}
          </Button>
        )
      }
    />
  );
}
