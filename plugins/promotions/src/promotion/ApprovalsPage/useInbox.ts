import { useApi } from '@backstage/core-plugin-api';
import {
  InboxItem,
  apiLimits,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { Polled, usePolling } from '../../data/usePolling';
import { isRollback, groupTrains } from './inbox';

const POLL_INTERVAL_MS = 10_000;

export interface Inbox {
  items: InboxItem[];
  /** Whether there are more items. */
  more: boolean;
}

/** Polls the approvals that are waiting for the signed-in user, rollbacks first. A train is one item, unless `byMember` is set. */
export function useInbox({ byMember = false } = {}): Polled<Inbox> {
  const api = useApi(promotionsApiRef);
  return usePolling({
    key: 'inbox',
    load: async () => {
      const { items: all, nextCursor } = await api.listInbox({
        limit: apiLimits.pageSize,
      });
      const items = byMember ? all : groupTrains(all);
      return {
        items: [
          ...items.filter(isRollback),
          ...items.filter(it => !isRollback(it)),
        ],
        more: nextCursor !== undefined,
      };
    },
    interval: POLL_INTERVAL_MS,
    same: (a, b) => withoutTimestamps(a) === withoutTimestamps(b),
  });
}

/** Ignores the evaluation time, which changes with every response. */
function withoutTimestamps({ items, more }: Inbox): string {
  return JSON.stringify([
    more,
    items.map(item => ({ ...item, decision: { ...item.decision, at: '' } })),
  ]);
}
