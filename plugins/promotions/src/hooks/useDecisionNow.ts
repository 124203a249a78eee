import { useApi } from '@backstage/core-plugin-api';
import {
  Decision,
  PromotionDetails,
} from '@promotions/backstage-plugin-promotions-common';
import { memberDecisions } from '@promotions/backstage-plugin-promotions-common/engine';
import { promotionsApiRef } from '../api';
import { askTogether } from '../lib/together';
import { Polled, usePolling } from './usePolling';
import { useSignalledRefresh } from './useSignalledRefresh';

const EVERY = 3000;

/** Polls the current decision of a pending promotion. */
export function useDecisionNow(
  promotion: PromotionDetails,
): Polled<{ decision: Decision | undefined }> {
  const api = useApi(promotionsApiRef);
  const { pipeline, stage } = promotion;
  const polled = usePolling({
    key: `${pipeline.id} ${stage} ${promotion.freight.join()}`,
    load: async () => ({
      decision: await askTogether(api, pipeline.id, promotion),
    }),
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
