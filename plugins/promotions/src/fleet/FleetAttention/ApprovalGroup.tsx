import { useRouteRef } from '@backstage/frontend-plugin-api';
import { ButtonLink } from '@backstage/ui';
import { InboxItem } from '@promotions/backstage-plugin-promotions-common';
import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/engine';
import { Inbox } from '../../promotion/ApprovalsPage/useInbox';
import { useInboxItem } from '../../promotion/ApprovalsPage/useInboxItem';
import { Polled } from '../../data/usePolling';
import { useReviewHref } from '../../navigation/useReviewHref';
import { useTexts } from '../../texts/useTexts';
import { inboxKey } from '../../promotion/ApprovalsPage/inbox';
import { approvalsRouteRef } from '../../routes';
import { ToneIcon } from '../../ui';
import { Group } from './Group';
import { Item } from './Item';

/** Lists the approvals that are waiting for the signed-in user. */
export function ApprovalGroup(props: { inbox: Polled<Inbox>; empty?: string }) {
  const t = useTexts();
  const href = useRouteRef(approvalsRouteRef)?.();
  const { data } = props.inbox;
  return data ? (
    <Group
      title={t('inbox.title')}
      tone="waiting"
      icon={<ToneIcon tone="waiting" />}
      more={data.more}
      href={href}
      empty={props.empty}
      items={data.items.map(item => (
        <ApprovalItem key={inboxKey(item)} item={item} />
      ))}
    />
  ) : null;
}

function ApprovalItem({ item }: { item: InboxItem }) {
  const t = useTexts();
  const { pipeline, stage, freight, gates, overridable = [] } = item;
  const { component, version, subject } = useInboxItem(item);
  const href = useReviewHref()(pipeline.id, stage, freight.id);
  const names = {
    freight: subject,
    stage,
    gate: [...gates, ...overridable].join(', '),
  };
  return (
    <Item
      component={component}
      stage={stage}
      detail={
        isRollbackPromotion(item.promotion)
          ? t('action.rollback', { freight: version })
          : version
      }
      href={href}
      action={
        <ButtonLink
          size="small"
          aria-label={t('approvals.reviewOf', names)}
          href={href}
        >
          {t('approvals.review')}
        </ButtonLink>
      }
    />
  );
}
