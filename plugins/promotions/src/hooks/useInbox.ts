import { useApi } from '@backstage/core-plugin-api';
import { InboxItem } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../api';
import { Polled, usePolling } from './usePolling';

const EVERY = 10_000;
/** Maximum number of items per request. */
const MOST = 100;

export interface Inbox {
  items: InboxItem[];
  /** Whether there are more items. */
  more: boolean;
}

/** Identifies the decision that a notification links to. */
export interface LinkedDecision {
  pipeline: string;
  stage: string;
  freight: string;
}

/** Polls the approvals that are waiting for the signed-in user. */
export function useInbox(limit = MOST, only?: LinkedDecision): Polled<Inbox> {
  const api = useApi(promotionsApiRef);
  return usePolling({
    key: JSON.stringify([only]),
    revision: limit,
    load: async () => {
      if (only) {
        const { pipeline, stage, freight } = only;
        const page = await api.listInbox({ limit: MOST, pipeline });
        return {
          items: page.items.filter(
            item => item.stage === stage && item.freight.id === freight,
          ),
          more: false,
        };
      }
      const { items, nextCursor } = await api.listInbox({ limit });
      return { items, more: nextCursor !== undefined };
    },
    interval: () => EVERY,
    same: (a, b) => withoutInstants(a) === withoutInstants(b),
  });
}

/** Ignores the evaluation time, which changes with every response. */
function withoutInstants({ items, more }: Inbox): string {
  return JSON.stringify([
    more,
    items.map(item => ({ ...item, decision: { ...item.decision, at: '' } })),
  ]);
}
