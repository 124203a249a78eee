import { useApi } from '@backstage/core-plugin-api';
import {
  Decision,
  jointDecision,
  memberDecisions,
  PromotionDetails,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../api';
import { Polled, usePolling } from './usePolling';
import { useSignalledRefresh } from './useSignalledRefresh';

const EVERY = 3000;

/** How it stands now with a promotion that has not started. */
export function useDecisionNow(
  promotion: PromotionDetails,
): Polled<{ decision: Decision | undefined }> {
  const api = useApi(promotionsApiRef);
  const { pipeline, stage } = promotion;
  const polled = usePolling({
    key: `${pipeline.id} ${stage} ${promotion.freight.join()}`,
    load: async () => {
      const answers = await Promise.all(
        promotion.freight.map(freight =>
          api.getDecisions(pipeline.id, { stage, freight }),
        ),
      );
      const found = answers.flatMap(
        ({ items }) => items.find(item => item.stage === stage) ?? [],
      );
      return { decision: found.length > 0 ? jointDecision(found) : undefined };
    },
    interval: () => EVERY,
    same: (a, b) => withoutInstant(a) === withoutInstant(b),
  });
  useSignalledRefresh(pipeline.id, polled.refresh);
  return polled;
}

function withoutInstant({ decision }: { decision: Decision | undefined }) {
  return JSON.stringify(
    decision && memberDecisions(decision).map(own => ({ ...own, at: '' })),
  );
}
